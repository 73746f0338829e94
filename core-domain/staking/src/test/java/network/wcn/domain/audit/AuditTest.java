package network.wcn.domain.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.ContractMigration;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.KeyspaceSpec;
import network.wcn.domain.membership.ViewFixture;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.Retention;
import network.wcn.domain.record.StoredRecord;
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

  private static final ClusterView AT_REST = ViewFixture.view(ViewFixture.sixOperators());

  private static Audit unshared(long migrationId) {
    return new Audit(WRITE, WRITTEN + 60, migrationId, OptionalInt.empty(), Set.of());
  }

  private static Audit.Failure missingAt(long ageSeconds) {
    var nothing =
        new StorageResponse.Succeeded(
            new Answer.Found(Optional.empty()),
            Optional.of(new ReplicaMetadata.OfRecord(Optional.empty(), Optional.empty())));
    return AUDIT.check(nothing, Set.of(), WRITTEN + ageSeconds).orElseThrow();
  }

  @Test
  void anAuditWaitsAnHourForItsOperator() {
    Audit audit = unshared(0);

    assertEquals(Optional.of(audit), audit.carriedInto(AT_REST, 0, audit.dueAt() + 3_600));
    assertEquals(Optional.empty(), audit.carriedInto(AT_REST, 0, audit.dueAt() + 3_601));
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

  @Test
  void anAuditOutlastsAMigrationAndSuspectsWhoCopiesItsShard() {
    ClusterView migrating = ViewFixture.verifiedInMigration();

    Audit carried = unshared(0).carriedInto(migrating, 0, WRITTEN).orElseThrow();

    assertEquals(Set.of(1, 2, 3, 4, 5), carried.otherReplicas());
    assertEquals(Optional.of(carried), carried.carriedInto(migrating, 0, WRITTEN));
  }

  @Test
  void aMigrationRevealsARecordEvenIfItsShardStays() {
    ContractView contract = ViewFixture.sixOperators();
    KeyspaceSpec same = contract.keyspaces().getFirst();
    ClusterView migrating =
        ViewFixture.view(
            new ContractView(
                contract.owner(),
                contract.settings(),
                contract.operatorSlots(),
                List.of(same, same),
                1,
                new ContractMigration(1, 10, 0, same.operators()),
                contract.maintenance(),
                contract.version()));
    var nothing =
        new StorageResponse.Succeeded(new Answer.Found(Optional.empty()), Optional.empty());
    Set<Integer> others = Set.of(1, 2, 3, 4, 5);

    Audit carried = unshared(0).carriedInto(migrating, 0, WRITTEN).orElseThrow();

    assertEquals(
        Set.of(), unshared(0).check(nothing, Set.of(), others, WRITTEN).orElseThrow().suspects());
    assertEquals(
        others, carried.check(nothing, Set.of(), others, WRITTEN).orElseThrow().suspects());
  }

  @Test
  void anAuditEndsWithItsOperatorsShardOrAfterAMigrationThatWasNotSeen() {
    assertEquals(Optional.empty(), unshared(0).carriedInto(AT_REST, 5, WRITTEN));
    assertEquals(Optional.empty(), unshared(-1).carriedInto(AT_REST, 0, WRITTEN));
    assertEquals(
        Optional.empty(), unshared(-1).carriedInto(ViewFixture.verifiedInMigration(), 0, WRITTEN));
  }

  @Test
  void noWritesOfAnotherOperatorAndNoCleanUpsMakeAnAuditFail() {
    long now = WRITTEN + 600;
    for (int seed = 0; seed < 2_000; seed++) {
      Random random = new Random(seed);
      StoredRecord held = WRITE.incoming().orElseThrow();
      for (int step = 0; step < 8; step++) {
        held = held.merge(anyWrite(random).incoming().orElseThrow());
        if (Retention.STANDARD.verdictOn(held.header(), now) == Retention.Verdict.DROP_PAYLOAD) {
          held = new StoredRecord(Retention.withoutPayload(held.header()), Bytes.empty());
        }
        var answer =
            new StorageResponse.Succeeded(
                new Answer.Found(LiveRecord.of(held, now)),
                Optional.of(
                    new ReplicaMetadata.OfRecord(Optional.of(held.header()), Optional.empty())));
        assertEquals(Optional.empty(), AUDIT.check(answer, Set.of(), now), "seed " + seed);
      }
    }
  }

  private static Operation.Write anyWrite(Random random) {
    RecordVersion version = new RecordVersion(WRITE.version().micros() + random.nextInt(-1, 3));
    Expiration expiration = random.nextBoolean() ? new Expiration(1) : WRITE.expiration();
    return switch (random.nextInt(6)) {
      case 0 -> new Operation.Del(WRITE.recordKey(), version);
      case 1, 2 ->
          new Operation.Set(
              WRITE.recordKey(), Bytes.of((byte) random.nextInt()), expiration, version);
      default -> new Operation.SetExp(WRITE.recordKey(), expiration, version);
    };
  }
}
