package network.wcn.app.node.service.transfer;

import static network.wcn.app.node.service.TestNetwork.NAMESPACE;
import static network.wcn.harness.Waiting.await;

import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.harness.Extended;
import network.wcn.wire.storage.ClientRequest;
import org.junit.jupiter.api.Test;

/** The provider of operator 0 hides a whole migration, which takes all shards from it. */
@Extended
class OutdatedViewIT extends InProcessNetwork {
  private static final Bytes BEFORE = Bytes.utf8("before");
  private static final Bytes AFTER = Bytes.utf8("after");

  @Test
  void aNodeThatHasMissedAMigrationStopsAnsweringNearestReadsAlone() {
    placeOnThree();
    IntStream.range(0, OPERATORS).forEach(this::startDatabase);
    ContractView outdated = cluster.ledger().view();
    startNode(0, new StuckProvider(outdated, outdated::version));
    IntStream.range(1, OPERATORS).forEach(this::startNode);
    await().until(() -> write(BEFORE));
    await().until(() -> readNearest().equals(Optional.of(BEFORE)) && hasAnsweredAlone());

    startMigrationTo(1, 2, 3);
    await().until(() -> !cluster.ledger().view().migration().isRunning());
    await().until(() -> write(AFTER));

    await().until(() -> !readNearest().equals(Optional.of(BEFORE)));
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
}
