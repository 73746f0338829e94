package network.wcn.app.node.service.transfer;

import static network.wcn.app.node.service.TestNetwork.NAMESPACE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import network.wcn.app.db.store.FinalizedRelease;
import network.wcn.app.db.store.GcFile;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.release.Release;
import network.wcn.domain.repair.GcClock;
import network.wcn.domain.repair.GcState;
import network.wcn.domain.repair.RepairHistory;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.harness.Extended;
import network.wcn.port.storage.Merge;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Operator 1 returns after eight days, in which release 0.8.0 has purged a tombstone without it.
 */
@Extended
class GivenUpReplicaIT extends InProcessNetwork {
  private static final RecordKey DELETED = new RecordKey.Single(NAMESPACE, Bytes.utf8("deleted"));
  private static final Release OLD = new Release(0, 8, 0);
  private static final long DAY_SECONDS = 86_400;

  private void prepare(int slot, long roundSeconds, Map<Integer, Integer> missedRounds) {
    SortedMap<Integer, RepairHistory.Peer> peers = new TreeMap<>();
    missedRounds.forEach(
        (peer, missed) -> peers.put(peer, new RepairHistory.Peer(1, 0, 0, 0, missed, false)));
    RepairHistory history = new RepairHistory(1, false, peers, roundSeconds, 1, 0);
    GcFile.save(
        directoryOf(slot),
        new GcState(GcClock.at(roundSeconds), roundSeconds, roundSeconds, Optional.of(history)));
    withStoppedDatabase(slot, store -> new FinalizedRelease(store.manifest(), OLD).adopt(OLD));
  }

  private StorageResponse readInDatabase(int slot) throws InterruptedException {
    return ask(databaseKey(slot), databasePort(slot), Api.DATABASE, new Operation.Get(DELETED));
  }

  @ParameterizedTest(name = "the whole network was off for {0} days")
  @ValueSource(ints = {0, 7})
  void itServesNothingUntilItIsRebuiltWithoutTheDeletedValue(int daysOff)
      throws InterruptedException {
    finalizeRelease(OLD);
    placeOnThree();
    long now = clock.unixSeconds();
    long stopped = now - daysOff * DAY_SECONDS;
    long left = stopped - 8 * DAY_SECONDS;
    StoredRecord stale =
        StoredRecord.value(
            Bytes.utf8("stale"),
            new Expiration(now + DAY_SECONDS),
            new RecordVersion(left * 1_000_000));
    withStoppedDatabase(
        1,
        store -> {
          var _ = store.apply(List.of(new Merge(DELETED, stale)));
        });
    prepare(0, stopped, Map.of(1, 16, 2, 0));
    prepare(1, left, Map.of(0, 0, 2, 0));
    prepare(2, stopped, Map.of(0, 0, 1, 16));

    IntStream.range(0, 3).forEach(this::startDatabase);
    assertThat(readInDatabase(1)).isEqualTo(StorageResponse.of(Refusal.refilling()));
    IntStream.range(0, 3).forEach(this::startNode);
    awaitReady();

    for (int slot = 0; slot < 3; slot++) {
      assertThat(readInDatabase(slot))
          .isEqualTo(StorageResponse.of(new Answer.Found(Optional.empty())));
    }
  }

  @Test
  void aRunningDatabaseStopsServingOnceItsLastRoundIsSixDaysOld() {
    placeOnThree();
    prepare(1, clock.unixSeconds() - 6 * DAY_SECONDS + 8, Map.of(0, 0, 2, 0));

    startDatabase(1);

    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> readInDatabase(1).equals(StorageResponse.of(Refusal.refilling())));
  }
}
