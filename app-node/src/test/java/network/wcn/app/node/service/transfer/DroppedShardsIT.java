package network.wcn.app.node.service.transfer;

import static network.wcn.app.node.service.TestNetwork.NAMESPACE;
import static network.wcn.harness.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import network.wcn.app.node.service.membership.ClusterLinks;
import network.wcn.domain.api.Api;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replica.ShardChange;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.harness.Extended;
import network.wcn.port.cluster.ChainException;
import network.wcn.port.rpc.RpcLink;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Operator 0 has replaced operator 3 long ago, and holds a record together with 1 and 2. */
@Extended
class DroppedShardsIT extends InProcessNetwork {
  private final List<ContractView> migrations = new ArrayList<>();

  @BeforeEach
  void storeARecord() throws InterruptedException {
    migrateTo(1, 2, 3);
    migrateTo(0, 1, 2);
    aheadMicros.addAndGet(TimeUnit.DAYS.toMicros(40));
    Operation set =
        new Operation.Set(
            new RecordKey.Single(NAMESPACE, NAME),
            NAME,
            new Expiration(clock.unixSeconds() + 3_600),
            new RecordVersion(clock.unixMicros()));
    for (int slot = 0; slot < 3; slot++) {
      startDatabase(slot);
      tell(
          slot,
          shards -> {
            var _ =
                shards.syncMissingShards(
                    shards
                        .syncMissingShards(MissingShards.NONE)
                        .orElseThrow()
                        .without(ShardSet.ALL));
          });
      assertInstanceOf(StorageResponse.Succeeded.class, askDatabase(slot, set));
    }
  }

  private void migrateTo(int... slots) {
    startMigrationTo(slots);
    migrations.add(cluster.ledger().view());
    completeMigration(migrations.size(), slots);
  }

  private void tell(int slot, Consumer<OwnShards> calls) {
    try (var transport = rpc.transport(key(CLIENT).peerId());
        RpcLink link =
            transport.dial(
                target(databaseKey(slot), databasePort(slot), Api.DATABASE), ClusterLinks.BULK)) {
      calls.accept(new OwnShards(link, ticker));
    }
  }

  private StorageResponse askDatabase(int slot, Operation operation) throws InterruptedException {
    return ask(databaseKey(slot), databasePort(slot), Api.DATABASE, operation);
  }

  private boolean hasRecord() throws InterruptedException {
    return askDatabase(0, GET) instanceof StorageResponse.Succeeded(Answer.Found(var record), var _)
        && record.isPresent();
  }

  @Test
  void aProviderThatIsStuckInAnOldMigrationDeletesNothing() throws InterruptedException {
    AtomicInteger questions = new AtomicInteger();
    StuckProvider provider =
        new StuckProvider(
            migrations.getLast(),
            () -> {
              questions.incrementAndGet();
              throw new ChainException("the newest block is 40 days old");
            });

    startNode(0, provider);
    await().until(() -> !hasRecord() || questions.get() >= 5);

    assertTrue(hasRecord());
  }

  @Test
  void aProviderThatPassesOffAnOldMigrationAsCurrentDeletesNothing() throws InterruptedException {
    AtomicInteger questions = new AtomicInteger();
    ContractView old = migrations.getLast();
    StuckProvider provider =
        new StuckProvider(
            old,
            () -> {
              questions.incrementAndGet();
              return old.version();
            });

    startNode(0, provider);
    await().until(() -> !hasRecord() || questions.get() >= 4);

    assertTrue(hasRecord());
  }

  @Test
  void aShardThatWasDroppedByMistakeIsRefusedUntilItIsRebuilt() throws InterruptedException {
    ShardSet shard = ShardSet.ALL.filter(ShardId.of(NAME)::equals);
    tell(0, shards -> shards.dropShards(new ShardChange(ShardChange.Kind.GIVEN_UP, shard)));
    stopDatabase(0);
    startDatabase(0);
    assertEquals(StorageResponse.of(Refusal.refilling()), askDatabase(0, GET));

    IntStream.range(0, 3).forEach(this::startNode);

    await().until(this::hasRecord);
  }
}
