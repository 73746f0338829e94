package network.wcn.domain.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.StorageResponse;
import org.junit.jupiter.api.Test;

class AuditTest {
  private static final long WRITTEN = 1_800_000_000;
  private static final Operation.Set WRITE =
      new Operation.Set(
          Namespace.SHARED,
          Bytes.utf8("key"),
          Bytes.utf8("value"),
          new Expiration(WRITTEN + 200_000),
          new RecordVersion(WRITTEN * 1_000_000));
  private static final Audit AUDIT =
      new Audit(WRITE, WRITTEN + 60, 7, OptionalInt.empty(), Set.of(1, 2));

  private static Audit.Failure missingAt(long ageSeconds) {
    var nothing =
        new StorageResponse.Succeeded(
            new Answer.Found(Optional.empty()),
            Optional.of(new ReplicaMetadata.OfRecord(Optional.empty(), Optional.empty())));
    return AUDIT.check(nothing, Set.of(), WRITTEN + ageSeconds).orElseThrow();
  }

  @Test
  void anAuditWaitsAnHourForItsOperator() {
    assertFalse(AUDIT.isVoid(7, AUDIT.dueAt() + 3_600));
    assertTrue(AUDIT.isVoid(7, AUDIT.dueAt() + 3_601));
  }

  @Test
  void otherReplicasAreSuspectsOnceTheRecordIsOld() {
    assertEquals(Set.of(), missingAt(23 * 3_600 - 1).suspects());
    assertEquals(Set.of(1, 2), missingAt(23 * 3_600).suspects());
  }

  @Test
  void aFailureTellsWhenItsRecordWasWritten() {
    AuditTally tally = AuditTally.of(AUDIT, missingAt(60), 60, WRITTEN + 60);

    assertEquals(WRITTEN, tally.examples().getFirst().writtenAt());
  }
}
