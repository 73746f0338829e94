package network.wcn.domain.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.Genesis;
import network.wcn.domain.membership.Ledger;
import network.wcn.domain.membership.LedgerOutcome;
import network.wcn.domain.membership.OperatorEntry;
import network.wcn.domain.membership.ViewFixture;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.repair.RepairReply;
import network.wcn.domain.replica.Replica;
import network.wcn.domain.replica.ReplicaEvent;
import network.wcn.domain.transfer.TransferSchedule.Attempt;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Follows one shard through a migration in which operators 5 and 6 replace 0 and 1. The driver is
 * that of operator 5. Writes reach the new replicas 5 s after the start.
 */
class JoinerScenarioTest {
  private static final long SECOND = 1_000_000_000L;
  private static final OperatorId OWNER = ViewFixture.id(0xaa);
  private static final int JOINER = 5;
  private static final RecordKey KEY = new RecordKey.Single(Namespace.SHARED, Bytes.utf8("key"));
  private static final ShardId SHARD = ShardId.of(KEY.key());
  private static final ShardSet SCOPE =
      ShardSet.EMPTY.with(List.of(new ShardSet.Range(SHARD, SHARD)));

  private final MigrationDriver driver =
      new MigrationDriver(
          ViewFixture.peer(JOINER, 0), true, view -> view.slotOf(id(JOINER)), SCOPE);

  /** The copies that the driver has begun; none ends. */
  private final List<Attempt> attempts = new ArrayList<>();

  private Ledger ledger = fiveOperators();
  private Optional<TransferRecord> disk = Optional.empty();
  private Replica database = Replica.lacking(MissingShards.NONE);
  private long nowSeconds = 1_800_000_000;

  @BeforeEach
  void startMigration() {
    call(OWNER, new ContractCall.AddNodeOperator(ViewFixture.entry(5)));
    call(OWNER, new ContractCall.AddNodeOperator(ViewFixture.entry(6)));
    call(OWNER, new ContractCall.StartMigration(ViewFixture.spec(List.of(2, 3, 4, 5, 6))));
  }

  @Test
  void aJoinerThatCleansUpInTimeCopiesOneOperator() {
    run(30);

    assertEquals(1, attempts.getFirst().sources().size());
  }

  /**
   * Operator 6 has copied the shard already. Then 5 acknowledges a write that both leavers miss,
   * and erases it with its stale data.
   */
  @Test
  void aJoinerGetsBackWhatItAcknowledgedBeforeItRemovedStaleData() {
    nowSeconds += 20;
    run(30);

    assertTrue(isCopied(Duration.ofSeconds(40), List.of(2, 3, 4)));
  }

  /** In compatible mode, operator 2 may have missed a delete that the others have forgotten. */
  @Test
  void aLateJoinerDoesNotCopyAnOldValueThatOneReplicaHas() {
    nowSeconds += 20;
    run(30);

    assertFalse(isCopied(Duration.ofDays(3), List.of(2)));
    assertTrue(isCopied(Duration.ofDays(3), List.of(2, 3, 4)));
  }

  /** The operator's report is on its way to the contract when the disk is lost. */
  @Test
  void aDiskLostAtTheEndOfAMigrationStillLacksTheNewShardsAfterIt() {
    nowSeconds += 60;
    database = database.on(new ReplicaEvent.Lost(nowSeconds * 1_000_000));
    run(5);

    for (int slot : ledger.view().migration().pulling().slots()) {
      call(id(slot), new ContractCall.CompleteMigration(1));
    }
    run(30);

    assertEquals(SCOPE, database.missing().shards());
  }

  /** Returns whether the first copy stores a value of this age that only these replicas have. */
  private boolean isCopied(Duration age, List<Integer> holders) {
    RecordVersion version = new RecordVersion((nowSeconds - age.toSeconds()) * 1_000_000);
    StoredRecord value =
        StoredRecord.value(Bytes.utf8("value"), new Expiration(nowSeconds + 3_600), version);
    RepairReply status = TransferScheduleTest.statusWith(Optional.empty());
    ShardCopy copy =
        new ShardCopy(attempts.getFirst(), status, _ -> status, /* isNative= */ false, nowSeconds);
    return copy.passes().stream()
        .filter(pass -> holders.contains(pass.source().orElse(JOINER)))
        .anyMatch(pass -> copy.toStore(pass, KEY, value).isPresent());
  }

  private void run(int seconds) {
    driver.follow(ViewFixture.view(ledger.view()));
    for (long end = nowSeconds + seconds; nowSeconds < end; nowSeconds++) {
      long now = nowSeconds * SECOND;
      for (var effects = driver.next(now); !effects.isEmpty(); effects = driver.next(now)) {
        effects.forEach(effect -> carryOut(effect, now));
      }
    }
  }

  private void carryOut(MigrationEffect effect, long now) {
    switch (effect) {
      case MigrationEffect.Poll _ -> {}
      case MigrationEffect.Check(MissingShards known) -> {
        database = database.on(new ReplicaEvent.RebuildReported(known));
        driver.missingShardsChecked(database.missing(), now);
      }
      case MigrationEffect.Load _ -> driver.recordLoaded(disk, now);
      case MigrationEffect.Save(TransferRecord record) -> {
        disk = Optional.of(record);
        driver.recordSaved(now);
      }
      case MigrationEffect.ConfirmView _ ->
          driver.viewChecked(new ViewEvidence.FromChain(ledger.view()), now);
      case MigrationEffect.Announce _ -> driver.announced();
      case MigrationEffect.DropShards _ -> driver.shardsDropped(now);
      case MigrationEffect.Copy copy -> attempts.add(copy.attempt());
      case MigrationEffect.Probe _ -> {}
      case MigrationEffect.Complete _ -> throw new AssertionError("no copy has ended");
    }
  }

  private void call(OperatorId caller, ContractCall call) {
    ledger = changed(ledger.apply(caller, call, nowSeconds));
  }

  private static Ledger fiveOperators() {
    List<OperatorEntry> five = IntStream.range(0, 5).mapToObj(ViewFixture::entry).toList();
    return changed(Ledger.initialize(new Genesis(OWNER, ViewFixture.settings(5_000, 500), five)));
  }

  private static Ledger changed(LedgerOutcome outcome) {
    return assertInstanceOf(LedgerOutcome.Changed.class, outcome).next();
  }

  private static OperatorId id(int slot) {
    return ViewFixture.entry(slot).id();
  }
}
