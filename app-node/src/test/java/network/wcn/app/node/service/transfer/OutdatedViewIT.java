package network.wcn.app.node.service.transfer;

import static network.wcn.app.node.service.TestNetwork.NAMESPACE;
import static network.wcn.harness.Waiting.await;

import java.math.BigInteger;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import network.wcn.app.node.service.TestNetwork;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.keyspace.Labels;
import network.wcn.domain.keyspace.Placement;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.harness.Extended;
import network.wcn.port.cluster.CallReceipt;
import network.wcn.port.cluster.ChainException;
import network.wcn.port.cluster.ClusterContract;
import network.wcn.wire.onchain.KeyspaceCalls;
import network.wcn.wire.storage.ClientRequest;
import org.junit.jupiter.api.Test;

/** The provider of operator 0 hides a whole migration, which takes all shards from it. */
@Extended
class OutdatedViewIT extends InProcessNetwork {
  private static final Bytes BEFORE = Bytes.utf8("before");
  private static final Bytes AFTER = Bytes.utf8("after");

  @Test
  void aNodeThatHasMissedAMigrationStopsAnsweringNearestReadsAlone() {
    startMigrationTo(0, 1, 2);
    aheadMicros.addAndGet(TimeUnit.MINUTES.toMicros(1));
    IntStream.range(0, 3)
        .forEach(slot ->
            cluster.apply(TestNetwork.operator(slot), new ContractCall.CompleteMigration(1)));
    IntStream.range(0, OPERATORS).forEach(this::startDatabase);
    startNode(0, new OutdatedProvider(cluster.ledger().view()));
    IntStream.range(1, OPERATORS).forEach(this::startNode);
    await().until(() -> write(BEFORE));
    await().until(() -> readNearest().equals(Optional.of(BEFORE)) && hasAnsweredAlone());

    startMigrationTo(1, 2, 3);
    await().until(() -> !cluster.ledger().view().migration().isRunning());
    await().until(() -> write(AFTER));

    await().until(() -> !readNearest().equals(Optional.of(BEFORE)));
  }

  private void startMigrationTo(int... slots) {
    List<Placement.Member> members =
        IntStream.of(slots).mapToObj(slot -> new Placement.Member(slot, Labels.NONE, 100)).toList();
    KeyspaceCalls.toPlace(cluster.ledger().view(), new Placement(3, members))
        .forEach(call -> cluster.apply(TestNetwork.OWNER, call));
  }

  private boolean write(Bytes value) throws InterruptedException {
    Operation set =
        new Operation.Set(
            new RecordKey.Single(NAMESPACE, NAME),
            value,
            new Expiration(clock.unixSeconds() + 3_600),
            new RecordVersion(clock.unixMicros()));
    return ask(key(2), nodePort(1), Api.COORDINATOR, set) instanceof StorageResponse.Succeeded;
  }

  /** Returns the value that operator 0 finds, or empty if the read fails. */
  private Optional<Bytes> readNearest() throws InterruptedException {
    ClientRequest request = new ClientRequest(GET, /* isNearest= */ true);
    return ask(key(1), nodePort(0), Api.COORDINATOR, request)
            instanceof StorageResponse.Succeeded(Answer.Found(var record), _)
        ? record.map(LiveRecord::value)
        : Optional.empty();
  }

  private boolean hasAnsweredAlone() {
    return Objects.requireNonNull(nodeMetrics.get(0))
        .text()
        .lines()
        .anyMatch(line -> line.matches("wcn_node_nearest_reads\\{route=\"local\"} [1-9].*"));
  }

  /** Claims that its view is current. */
  private record OutdatedProvider(ContractView view) implements ClusterContract {
    @Override
    public BigInteger version() {
      return view.version();
    }

    @Override
    public Subscription subscribe(EventListener listener) {
      return () -> {};
    }

    @Override
    public Optional<OperatorId> signer() {
      return Optional.of(TestNetwork.operator(0));
    }

    @Override
    public CallReceipt submit(ContractCall call) {
      throw new ChainException("the provider is syncing");
    }

    @Override
    public void close() {}
  }
}
