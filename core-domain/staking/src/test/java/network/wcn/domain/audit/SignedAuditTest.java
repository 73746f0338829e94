package network.wcn.domain.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import network.wcn.domain.Bytes;
import network.wcn.domain.audit.AuditScope.Kind;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.ContractMigration;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.SlotMask;
import network.wcn.domain.membership.ViewFixture;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.StorageResponse;
import org.junit.jupiter.api.Test;

class SignedAuditTest {
  private static final long NOW = 1_800_000_000;
  private static final Operation.Set SIGNED =
      writeIn(Namespace.verifiedOfKey(Bytes.wrap(new byte[32])));
  private static final Operation.Set UNSIGNED = writeIn(Namespace.SHARED);
  private static final Set<Integer> OTHERS = Set.of(1, 2, 3, 4);

  /** All shards move from slot 0 to slot 5. */
  private static final ClusterView DURING = ViewFixture.verifiedInMigration();

  private static final ClusterView AFTER = ended(1, 0);

  private static Operation.Set writeIn(Namespace namespace) {
    return new Operation.Set(
        namespace,
        Bytes.utf8("key"),
        Bytes.utf8("value"),
        new Expiration(NOW + 300_000),
        new RecordVersion(NOW * 1_000_000));
  }

  private static Audit auditOf(Operation.Set write, Set<Integer> others) {
    return new Audit(write, NOW + 60, 0, OptionalInt.empty(), others);
  }

  private static ClusterView ended(long keyspaceVersion, long abortedAt) {
    ContractView old = DURING.contract();
    return ViewFixture.view(
        new ContractView(
            old.owner(),
            old.settings(),
            old.operatorSlots(),
            old.keyspaces(),
            keyspaceVersion,
            new ContractMigration(1, 10, abortedAt, SlotMask.EMPTY),
            old.maintenance(),
            old.version()));
  }

  @Test
  void neitherALaterVersionNorAgeExcusesAMissingRecord() {
    var header = StoredRecord.tombstone(new RecordVersion(NOW * 1_000_001)).header();
    var deleted =
        new StorageResponse.Succeeded(
            new Answer.Found(Optional.empty()),
            Optional.of(new ReplicaMetadata.OfRecord(Optional.of(header), Optional.empty())));

    assertThat(auditOf(SIGNED, OTHERS).check(deleted, Set.of(), NOW + 200_000))
        .contains(new Audit.Failure(Audit.Fault.MISSING, Set.of()));
  }

  @Test
  void theJoinerTakesOverOnlyWhenTheMigrationHasCompleted() {
    Audit audit = auditOf(SIGNED, OTHERS).carriedInto(DURING, 0, NOW).orElseThrow();

    assertThat(audit.successor(DURING, AFTER, 0)).contains(5);
    assertThat(audit.carriedInto(AFTER, 5, NOW)).contains(audit);
    assertThat(audit.successor(DURING, AFTER, 1)).isEmpty();
    assertThat(audit.successor(DURING, DURING, 0)).isEmpty();
    assertThat(audit.successor(DURING, ended(0, 11), 0)).as("aborted").isEmpty();
    assertThat(audit.successor(AFTER, DURING, 5)).as("reorganised").isEmpty();
  }

  @Test
  void aJoinerOwesNoUnsignedRecordAndNoneFromDuringItsMigration() {
    assertThat(auditOf(UNSIGNED, OTHERS).successor(DURING, AFTER, 0)).isEmpty();
    assertThat(auditOf(SIGNED, Set.of(1, 2, 3, 4, 5)).successor(DURING, AFTER, 0)).isEmpty();
  }

  @Test
  void aWriteNeedsAClientsQuorumInBothReplicaSets() {
    var scope = new AuditScope(DURING, /* isOpen= */ true);

    assertThat(scope.isDurable(SIGNED, Set.of(0, 1, 2, 3))).isFalse();
    assertThat(scope.isDurable(SIGNED, OTHERS)).isTrue();
    assertThat(scope.isDurable(UNSIGNED, Set.of(0, 1, 2))).isFalse();
    assertThat(scope.isDurable(UNSIGNED, Set.of(1, 2, 3))).isTrue();
  }

  @Test
  void anOpenNetworkGetsSignedAuditsEvenBeforeItIsFinalized() {
    var open = new AuditScope(DURING, /* isOpen= */ true);

    assertThat(open.kinds()).containsExactly(Kind.VERIFIED);
    assertThat(open.includesMaps(Kind.VERIFIED)).isFalse();
    assertThat(new AuditScope(DURING, /* isOpen= */ false).kinds()).containsExactly(Kind.GRANTED);
    assertThat(new AuditScope(ViewFixture.finalized(), /* isOpen= */ true).kinds())
        .containsExactly(Kind.GRANTED, Kind.PRIVATE);
  }
}
