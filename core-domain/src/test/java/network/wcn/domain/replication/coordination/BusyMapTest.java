package network.wcn.domain.replication.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.draft.MapDraft;
import network.wcn.domain.operation.Turn;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapHeader;
import network.wcn.domain.record.MapState;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.paxos.KeyLog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Steps that scan a large map finish although a writer outbids every scan. */
class BusyMapTest {
  private static final RecordKey LOG = KeyLog.stateKey(ReplicatedMap.KEY);

  private final ReplicatedMap hash = new ReplicatedMap();
  private final VotingReplicas replicas = hash.replicas;

  @BeforeEach
  void fill() {
    hash.fill(2_100, Expiration.ofDefault(replicas.now + 2_000));
    replicas.now += 1_000;
  }

  @AfterEach
  void noTurnIsLeft() {
    assertThat(turn()).isEmpty();
  }

  private Optional<StoredRecord> stored(RecordKey key) {
    return Optional.ofNullable(replicas.stores.getFirst().get(key));
  }

  private Optional<Turn> turn() {
    return KeyLog.of(ReplicatedMap.KEY, stored(LOG), replicas.now).flatMap(KeyLog::turn);
  }

  /** Opens a higher ballot during each slow request, unless a writer would wait for a turn. */
  private void startWriter() {
    replicas.isLost =
        ask -> {
          boolean isSlow =
              ask.request() instanceof ReplicaRequest.ScanFields
                  || ask.request() instanceof ReplicaRequest.Read
                  || (ask.request() instanceof ReplicaRequest.PrepareKey prepare
                      && !prepare.selection().fields().isEmpty()
                      && ask.replica() == 2);
          if (isSlow
              && turn().filter(held -> held.precedes(new Turn(hash.clientTime(), 0))).isEmpty()) {
            var ballot =
                new RecordVersion(stored(LOG).orElseThrow().header().version().micros() + 2);
            replicas.store(LOG, StoredRecord.bareExpiration(hash.in(3_600), ballot), 0, 1, 3, 4);
          }
          return false;
        };
  }

  @Test
  void aDelete() {
    startWriter();

    hash.update(MapDraft::delete);

    assertThat(hash.hcard()).isZero();
  }

  @Test
  void aTtlChangeThatRewritesAllFields() {
    startWriter();

    hash.update(map -> map.expire(hash.in(9_000)));

    replicas.now += 2_000;
    assertThat(hash.hcard()).isEqualTo(2_100);
  }

  @Test
  void aPurge() {
    hash.update(MapDraft::delete);
    startWriter();

    hash.purge();

    assertThat(MapState.of(stored(MapHeader.keyOf(ReplicatedMap.KEY))).purge())
        .isEqualTo(MapState.Purge.DONE);
  }

  @Test
  void aReadPastManyDeletedFields() {
    hash.update(MapDraft::delete);
    // The replicas differ, so the read needs a ballot.
    for (int replica = 0; replica < 5; replica++) {
      replicas.store(
          ReplicatedMap.field("the last field"),
          StoredRecord.value(Bytes.empty(), Expiration.NEVER, hash.clientTime()),
          replica);
    }
    startWriter();

    assertThat(hash.read(MapDraft::names)).hasSize(1);
  }
}
