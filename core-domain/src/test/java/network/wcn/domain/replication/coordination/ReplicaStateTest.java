package network.wcn.domain.replication.coordination;

import static network.wcn.domain.replication.coordination.ReplicaGroup.NOW;
import static network.wcn.domain.replication.coordination.ReplicaGroup.expired;
import static network.wcn.domain.replication.coordination.ReplicaGroup.twoDaysOld;
import static network.wcn.domain.replication.coordination.ReplicaGroup.value;
import static network.wcn.domain.replication.coordination.ReplicaGroup.version;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.Retention;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.release.NetworkReleases;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.quorum.MajorityQuorum;
import org.junit.jupiter.api.Test;

class ReplicaStateTest {
  private static final Optional<StoredRecord> VALUE = Optional.of(value("v", 5));
  private static final Optional<StoredRecord> DELETION =
      Optional.of(StoredRecord.tombstone(version(6)));
  private static final MajorityQuorum FIVE = new MajorityQuorum(List.of(0, 1, 2, 3, 4));

  private static ReplicaState ours(StoredRecord record) {
    return new ReplicaState(Optional.of(record), true);
  }

  private static ReplicaState ofReference(String text) {
    return new ReplicaState(Optional.of(value(text, 5)), false);
  }

  @Test
  void aReplicaOfTheReferenceNeedsNoRepairIfClientsSeeTheSame() {
    ReplicaState empty = new ReplicaState(Optional.empty(), false);

    assertTrue(ofReference("v").holds(VALUE, NOW));
    assertFalse(ofReference("v").holds(DELETION, NOW));
    assertFalse(ofReference("v").holds(Optional.empty(), NOW));
    assertTrue(empty.holds(DELETION, NOW));
    assertFalse(empty.holds(VALUE, NOW));
  }

  @Test
  void anExpiredValueIsNotSentToAReplicaThatHasDroppedIt() {
    StoredRecord gone = expired(Bytes.utf8("v"), 5);

    assertTrue(
        ours(new StoredRecord(Retention.withoutPayload(gone.header()), Bytes.empty()))
            .holds(Optional.of(gone), NOW));
  }

  @Test
  void anAnswerHasTheVersionOfItsHeader() {
    assertFalse(
        ReplicaState.isConsistent(value("v", 6).header(), LiveRecord.of(value("v", 5), NOW), NOW));
  }

  @Test
  void aValueOfVersionZeroIsNone() {
    LiveRecord unversioned =
        new LiveRecord(Bytes.utf8("v"), new Expiration(NOW + 9), RecordVersion.NONE);

    assertEquals(
        Optional.empty(),
        ReplicaState.of(Optional.of(unversioned), Optional.empty(), NOW, NOW)
            .orElseThrow()
            .record());
  }

  @Test
  void valuesOfOneVersionAreLeftToTheMergeOnceNoneCanHaveAMajority() {
    Map<Integer, ReplicaState> heard =
        Map.of(0, ofReference("a"), 1, ofReference("b"), 2, ofReference("c"), 3, ofReference("d"));

    assertEquals(
        Optional.of(heard),
        ReferenceValueVote.applyMajority(heard, FIVE, NOW, NetworkReleases.NONE));
  }

  @Test
  void theReplicasThatPausedFirstDecideOnAnOldValue() {
    StoredRecord old = twoDaysOld("old");
    PausedReplicas paused = new PausedReplicas(NOW, NetworkReleases.NONE);
    var nothing = new ReplicaMetadata.OfRecord(Optional.empty(), Optional.empty());
    var _ =
        paused.unwrap(
            3,
            Optional.of(new ReplicaMetadata.Paused(nothing, old.header().version().unixSeconds())));

    assertEquals(
        Optional.of(old),
        paused
            .resolve(
                Map.of(
                    0, ours(old), 1, ours(old), 2, ReplicaState.NOTHING, 3, ReplicaState.NOTHING),
                FIVE)
            .orElseThrow()
            .record());
    assertEquals(
        Optional.of(old),
        paused
            .resolve(Map.of(0, ours(old), 1, ours(old), 2, ours(old)), FIVE)
            .orElseThrow()
            .record());
  }
}
