package network.wcn.domain.replication.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.draft.KeyDraft;
import network.wcn.domain.draft.Wanted;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Only a bare majority has a field, and an atomic update extends its TTL. The others can store the
 * new TTL without the value.
 */
class OldValueRenewalTest {
  private static final long HOUR = 3_600;
  private static final long TTL_SECONDS = 600;

  private final ReplicatedMap hash = new ReplicatedMap();
  private final VotingReplicas replicas = hash.replicas;

  private KeyDraft renewal(int replicaCount, long ageHours) {
    replicas.replicaCount = replicaCount;
    replicas.store(
        ReplicatedMap.field("f"),
        StoredRecord.value(
            Bytes.utf8("v"),
            new Expiration(replicas.now + TTL_SECONDS),
            new RecordVersion((replicas.now - ageHours * HOUR) * 1_000_000)),
        IntStream.rangeClosed(0, replicaCount / 2).toArray());
    return hash.draft(Wanted.NOTHING, map -> map.field("f").expire(hash.in(100 * HOUR)));
  }

  private void assertOutlivesItsFirstTtl() {
    replicas.now += 2 * TTL_SECONDS;
    replicas.stop();
    assertThat(hash.hget("f")).isPresent();
  }

  private void failFirstReplicaAfterItsPromise() {
    int[] callsToFirst = {0};
    replicas.isLost = ask -> ask.replica() == 0 && callsToFirst[0]++ > 0;
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void itIsNotAcknowledgedIfOnlyAMinorityHasBoth(int replicaCount) {
    KeyDraft renewal = renewal(replicaCount, 30);
    failFirstReplicaAfterItsPromise();

    assertThat(hash.store(renewal)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"3, 2", "5, 2", "3, 22", "5, 22"})
  void aYoungerValueSurvivesThatFailure(int replicaCount, long ageHours) {
    KeyDraft renewal = renewal(replicaCount, ageHours);
    failFirstReplicaAfterItsPromise();

    assertThat(hash.store(renewal)).isTrue();

    replicas.now += 2 * HOUR;
    assertOutlivesItsFirstTtl();
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void itIsAcknowledgedIfAllHoldersStoreIt(int replicaCount) {
    assertThat(hash.store(renewal(replicaCount, 30))).isTrue();

    assertOutlivesItsFirstTtl();
  }
}
