package network.wcn.domain.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.instance.NetworkId;
import network.wcn.domain.instance.OwnershipCheck;
import network.wcn.domain.keyspace.Keyspace;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.ClusterViewReader;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.DataMark;
import network.wcn.domain.membership.Genesis;
import network.wcn.domain.membership.KeyspaceSpec;
import network.wcn.domain.membership.Ledger;
import network.wcn.domain.membership.LedgerOutcome;
import network.wcn.domain.membership.OperatorEntry;
import network.wcn.domain.membership.ViewFixture;
import network.wcn.domain.repair.RepairReply;
import network.wcn.domain.replica.Loss;
import network.wcn.domain.replica.Replica;
import network.wcn.domain.replica.ReplicaEvent;
import network.wcn.domain.replica.ReplicaPhase;
import network.wcn.domain.replica.ShardChange;
import network.wcn.domain.transfer.MigrationStatus.Phase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks what an operator copies and forgets when the network changes or its data is lost. Operator
 * 5 joins a network of operators 0 to 4; events take 5 s, clocks differ by 0.5 s.
 */
class MigrationDriverTest {
  private static final long SECOND = 1_000_000_000L;
  private static final OperatorId OWNER = ViewFixture.id(0xaa);
  private static final int JOINER = 5;

  /** A sixteenth of the shards, since planning for all takes most of a second. */
  private static final ShardSet SCOPE = ShardSet.ALL.filter(shard -> shard.index() < 4_096);

  private static final PeerId NODE = ViewFixture.peer(JOINER, 0);
  private static final PeerId OTHER_NODE = ViewFixture.peer(JOINER, 1);
  private static final KeyspaceSpec SIX = ViewFixture.spec(List.of(0, 1, 2, 3, 4, 5));

  private ClusterViewReader reader = ViewFixture.reader();
  private final List<String> log = new ArrayList<>();
  private final List<MigrationEffect.Copy> copies = new ArrayList<>();
  private Ledger ledger = newLedger();
  private Optional<TransferRecord> disk = Optional.empty();
  private MissingShards missing = MissingShards.NONE;
  private Supplier<ViewEvidence> evidence = () -> new ViewEvidence.FromChain(ledger.view());

  /** The state of operator 0, whose database has accepted its node. */
  private Replica replica =
      Replica.ofStartingNode()
          .on(
              new ReplicaEvent.OwnershipAnswered(
                  OwnershipCheck.readOnly(new NetworkId(OWNER, 1), Optional.empty()),
                  Optional.empty(),
                  true));

  private final FirstWrites firstWrites =
      new FirstWrites(SCOPE, event -> replica = replica.on(event));
  private boolean isDatabaseUp = true;
  private boolean isSaving = true;
  private boolean isSavingInTime = true;
  private boolean isRecordForgotten;
  private long forgettingNanos;
  private long readingNanos;
  private boolean mayBeNewNetwork;
  private TransferSchedule.Finding finding = TransferSchedule.Finding.HOLDS_DATA;
  private final Map<Integer, TransferSchedule.FailureKind> probeMisses = new HashMap<>();
  private int slotWithoutStatus = -1;
  private int copied;
  private int mostCopies = Integer.MAX_VALUE;
  private long now = 1_000 * SECOND;

  private static Ledger newLedger() {
    List<OperatorEntry> all = IntStream.range(0, 6).mapToObj(ViewFixture::entry).toList();
    Genesis five = new Genesis(OWNER, ViewFixture.settings(5_000, 500), all.subList(0, 5));
    Ledger deployed = changed(Ledger.initialize(five));
    return changed(deployed.apply(OWNER, new ContractCall.AddNodeOperator(all.get(JOINER)), 1));
  }

  private static Ledger changed(LedgerOutcome outcome) {
    return assertInstanceOf(LedgerOutcome.Changed.class, outcome).next();
  }

  private void call(OperatorId caller, ContractCall call) {
    ledger = changed(ledger.apply(caller, call, now / SECOND));
  }

  private void startMigration(KeyspaceSpec target) {
    call(OWNER, new ContractCall.StartMigration(target));
  }

  /** Lets every operator that copies complete, but for some. */
  private void completeAllBut(Integer... slots) {
    for (int slot : ledger.view().migration().pulling().slots()) {
      if (!List.of(slots).contains(slot)) {
        call(
            ViewFixture.id(slot + 1),
            new ContractCall.CompleteMigration(ledger.view().migration().id()));
      }
    }
  }

  private static MigrationDriver driver(int slot, PeerId node) {
    return new MigrationDriver(node, true, view -> view.slotOf(ViewFixture.id(slot + 1)), SCOPE);
  }

  /** Runs a driver, whose effects all succeed at once, and returns what it did since. */
  private List<String> run(MigrationDriver driver, int seconds) {
    log.clear();
    for (long end = now + seconds * SECOND; now < end; now += SECOND) {
      driver.follow(reader.read(ledger.view()).orElseThrow());
      for (List<MigrationEffect> next = driver.next(now);
          !next.isEmpty() && now < end;
          next = driver.next(now)) {
        next.forEach(effect -> carryOut(driver, effect));
        driver.follow(reader.read(ledger.view()).orElseThrow());
      }
      firstWrites.nextProbes(now).forEach(this::answerFirstWrites);
    }
    return List.copyOf(log);
  }

  private void answerFirstWrites(TransferSchedule.Probe probe) {
    TransferSchedule.FailureKind miss = probeMisses.get(probe.source());
    if (miss != null) {
      firstWrites.probeFailed(probe, "not now", miss, now);
    } else {
      firstWrites.probeSucceeded(probe, finding);
    }
  }

  private void carryOut(MigrationDriver driver, MigrationEffect effect) {
    if (!isDatabaseUp
        && !(effect instanceof MigrationEffect.Copy
            || effect instanceof MigrationEffect.ConfirmView)) {
      log.add("fail");
      driver.stepFailed("the database is down", now);
      return;
    }
    switch (effect) {
      case MigrationEffect.Check(MissingShards known) -> {
        missing = missing.merge(known);
        now += readingNanos;
        driver.missingShardsChecked(missing, now);
        firstWrites.onMissingShards(missing, reader.read(ledger.view()).orElseThrow(), 0);
      }
      case MigrationEffect.Load _ -> {
        log.add("load");
        now += readingNanos;
        driver.recordLoaded(disk, now);
      }
      case MigrationEffect.Save(TransferRecord record) -> {
        log.add("save");
        disk = isSaving ? Optional.of(record) : disk;
        if (isSaving && isSavingInTime) {
          driver.recordSaved(now);
        } else {
          driver.stepFailed("the database is slow", now);
        }
      }
      case MigrationEffect.ConfirmView _ -> driver.viewChecked(evidence.get(), now);
      case MigrationEffect.Announce _ -> driver.announced();
      case MigrationEffect.DropShards(ShardChange(var _, ShardSet shards)) -> {
        log.add("forget " + shards.count());
        now += forgettingNanos;
        disk = disk.filter(_ -> !isRecordForgotten);
        driver.shardsDropped(now);
      }
      case MigrationEffect.Complete(long migration, var _) -> {
        log.add("complete " + migration);
        completeAllBut(0, 1, 2, 3, 4);
        driver.completionAccepted(now);
      }
      case MigrationEffect.Probe probe -> {
        mayBeNewNetwork = probe.mayBeNewNetwork();
        TransferSchedule.FailureKind miss = probeMisses.get(probe.probe().source());
        if (miss != null) {
          driver.probeFailed(probe, "not now", miss, now);
        } else {
          driver.probeSucceeded(probe, finding);
        }
      }
      case MigrationEffect.Poll poll
          when poll.poll().source().equals(OptionalInt.of(slotWithoutStatus)) ->
          driver.pollEnded(poll, new RepairReply.Unsupported());
      case MigrationEffect.Poll poll -> {
        boolean isEmpty = poll.poll().source().stream().allMatch(probeMisses::containsKey);
        driver.pollEnded(
            poll,
            TransferScheduleTest.statusWith(
                Optional.of(new Loss(Loss.Cause.EMPTY, 0)).filter(_ -> isEmpty)));
      }
      case MigrationEffect.Copy copy -> {
        copies.add(copy);
        if (copied < mostCopies) {
          copied += copy.attempt().shards().count();
          driver.copySucceeded(copy);
        }
      }
    }
  }

  private static int newShards() {
    Keyspace six = Keyspace.of(List.of(0, 1, 2, 3, 4, 5));
    return SCOPE.filter(shard -> six.replicas(shard).contains(JOINER)).count();
  }

  @Tag("rebalancing")
  @Test
  void aJoinerForgetsWhatItHadThenCopiesWhenEveryWriteReachesIt() {
    startMigration(SIX);
    MigrationDriver driver = driver(JOINER, NODE);

    assertEquals(List.of("load", "save", "load", "forget " + newShards(), "save"), run(driver, 7));
    assertEquals(0, copied);
    assertEquals(Phase.PREPARING, driver.status(now).phase());

    assertEquals(List.of(), run(driver, 1).stream().filter("complete 1"::equals).toList());
    assertEquals("complete 1", run(driver, 1).getLast());
    assertEquals(newShards(), copied);
    assertEquals(Phase.DONE, driver.status(now).phase());
  }

  @Test
  void whoGetsNoNewShardsCompletesAtTheSameTime() {
    startMigration(SIX);
    MigrationDriver driver = driver(2, ViewFixture.peer(2, 0));

    assertEquals(List.of("load", "save", "load"), run(driver, 5));
    assertTrue(run(driver, 10).contains("complete 1"));
    assertEquals(0, copied);
  }

  @Tag("migration-resumes")
  @Test
  void aNodeThatStartsAnewGoesOnWhereItWas() {
    startMigration(SIX);
    mostCopies = 1_000;
    run(driver(JOINER, NODE), 20);
    int before = disk.orElseThrow().copied().count();
    assertTrue(before >= 1_000, "1,000 were fetched, saved are " + before);
    mostCopies = Integer.MAX_VALUE;
    copied = 0;

    List<String> steps = run(driver(JOINER, NODE), 5);

    assertEquals(newShards() - before, copied);
    assertFalse(steps.stream().anyMatch(step -> step.startsWith("forget")), steps::toString);
    assertTrue(steps.contains("complete 1"), steps::toString);
  }

  @Test
  void aCopyThatHasRestedForAWeekStartsOver() {
    startMigration(SIX);
    mostCopies = 1_000;
    run(driver(JOINER, NODE), 20);
    mostCopies = Integer.MAX_VALUE;
    copied = 0;
    now += 7 * 86_400 * SECOND;

    List<String> steps = run(driver(JOINER, NODE), 20);

    assertTrue(steps.containsAll(List.of("forget " + newShards(), "complete 1")), steps::toString);
    assertEquals(newShards(), copied);
  }

  @Test
  void anotherNodeOfTheOperatorTakesOverFromOneThatIsSilent() {
    startMigration(SIX);
    mostCopies = 1_000;
    run(driver(JOINER, NODE), 20);
    mostCopies = Integer.MAX_VALUE;
    MigrationDriver other = driver(JOINER, OTHER_NODE);

    run(other, 10);
    assertEquals(Phase.STANDING_BY, other.status(now).phase());
    assertEquals(Optional.of(NODE), other.status(now).otherDriver());

    assertTrue(run(other, 60).contains("complete 1"));
  }

  @Test
  void ofTwoNodesThatClaimAMigrationAtOnceOneStandsBack() {
    startMigration(SIX);
    MigrationDriver first = driver(JOINER, NODE);
    MigrationDriver second = driver(JOINER, OTHER_NODE);
    ClusterView view = reader.read(ledger.view()).orElseThrow();
    for (MigrationDriver driver : List.of(first, second)) {
      driver.follow(view);
      while (!log.remove("load")) {
        driver.next(now).forEach(effect -> carryOut(driver, effect));
      }
    }
    for (MigrationDriver driver : List.of(first, second)) {
      driver.next(now).forEach(claim -> carryOut(driver, claim));
    }
    now += 3 * SECOND;

    assertFalse(run(first, 1).contains("forget " + newShards()));
    assertEquals(Optional.of(OTHER_NODE), first.status(now).otherDriver());
    assertTrue(run(second, 1).contains("forget " + newShards()));
  }

  @Test
  void whatAnotherNodeHasForgottenSinceIsCopiedAgain() {
    startMigration(SIX);
    MigrationDriver driver = driver(JOINER, NODE);
    run(driver, 1);
    isSaving = false;
    mostCopies = 500;
    run(driver, 40);
    assertTrue(copied >= mostCopies, "pulled " + copied);
    isSaving = true;
    copied = 0;
    assertTrue(run(driver(JOINER, OTHER_NODE), 6).contains("forget " + newShards()));

    run(driver, 20);
    assertEquals(Phase.STANDING_BY, driver.status(now).phase());
    mostCopies = Integer.MAX_VALUE;

    assertTrue(run(driver, 30).contains("complete 1"));
    assertEquals(newShards(), copied);
  }

  @Test
  void anAbortEndsTheCopiesAndTheNextMigrationBeginsAnew() {
    startMigration(SIX);
    mostCopies = 1_000;
    MigrationDriver driver = driver(JOINER, NODE);
    run(driver, 20);
    call(OWNER, new ContractCall.AbortMigration(1));
    mostCopies = Integer.MAX_VALUE;
    copied = 0;
    run(driver, 20);
    assertEquals(0, copied);
    assertEquals(Phase.IDLE, driver.status(now).phase());

    startMigration(SIX);
    List<String> steps = run(driver, 30);

    assertTrue(steps.contains("forget " + newShards()), steps::toString);
    assertTrue(steps.contains("complete 2"), steps::toString);
    assertEquals(newShards(), copied);
  }

  @Test
  void anOperatorKeepsWhatItHasCopiedIfTheChainTakesTheEndOfTheMigrationBack() {
    startMigration(SIX);
    completeAllBut(JOINER);
    Ledger before = ledger;
    MigrationDriver driver = driver(JOINER, NODE);
    run(driver, 30);
    assertEquals(Phase.IDLE, driver.status(now).phase());
    copied = 0;

    ledger = before;
    List<String> steps = run(driver, 30);

    assertFalse(steps.stream().anyMatch(step -> step.startsWith("forget")), steps::toString);
    assertEquals(0, copied);
    assertTrue(steps.contains("complete 1"), steps::toString);
  }

  @Test
  void anOperatorCopiesAnewIfTheChainTakesAnAbortBack() {
    startMigration(SIX);
    MigrationDriver driver = driver(JOINER, NODE);
    mostCopies = 1_000;
    run(driver, 20);
    Ledger before = ledger;
    call(OWNER, new ContractCall.AbortMigration(1));
    run(driver, 20);
    mostCopies = Integer.MAX_VALUE;
    copied = 0;

    ledger = before;

    assertTrue(run(driver, 30).contains("complete 1"));
    assertEquals(newShards(), copied);
  }

  @Test
  void whatWasGivenUpIsForgottenAnHourLater() {
    startMigration(ViewFixture.spec(List.of(1, 2, 3, 4, 5)));
    MigrationDriver leaver = driver(0, ViewFixture.peer(0, 0));
    run(leaver, 10);
    completeAllBut();

    assertEquals(List.of("load", "save", "load"), run(leaver, 3_590));
    assertEquals(List.of("load", "forget " + SCOPE.count(), "save"), run(leaver, 60));
    assertEquals(List.of(), run(leaver, 60));
  }

  @Test
  void anOperatorThatHasAllOfItsShardsForgetsNoneWhileOthersStillCopy() {
    startMigration(SIX);
    assertTrue(run(driver(JOINER, NODE), 30).contains("complete 1"));
    assertTrue(ledger.view().migration().pulling().count() > 0);
    disk = Optional.empty();

    List<String> steps = run(driver(JOINER, NODE), 60);

    assertTrue(steps.stream().noneMatch(step -> step.startsWith("forget")), steps::toString);
  }

  @Test
  void aNodeThatHasNotHeardOfTheEndOfAMigrationForgetsNothing() {
    startMigration(SIX);
    ClusterView old = reader.read(ledger.view()).orElseThrow();
    run(driver(JOINER, NODE), 30);
    completeAllBut();
    run(driver(JOINER, NODE), 10);
    log.clear();

    MigrationDriver late = driver(JOINER, OTHER_NODE);
    late.follow(old);
    for (int i = 0; i < 60; i++, now += SECOND) {
      late.next(now).forEach(effect -> carryOut(late, effect));
    }

    assertEquals(Set.of("load"), Set.copyOf(log));
  }

  @Test
  void aNodeThatRefillsKeepsWhatAnotherOneNotedOfALaterMigration() {
    missing = MissingShards.all(now);
    mostCopies = 100;
    MigrationDriver late = driver(2, ViewFixture.peer(2, 0));
    run(late, 10);
    Optional<TransferRecord> later =
        Optional.of(
            new TransferRecord(
                ViewFixture.peer(2, 1),
                now,
                new TransferRecord.Stage(1, true),
                true,
                now,
                ShardSet.EMPTY));
    disk = later;

    run(late, 60);

    assertEquals(later, disk);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aDatabaseThatTakesLongToForgetDoesSoOnceEvenIfTheRecordIsAmongIt(boolean isRecordAmongIt) {
    startMigration(SIX);
    run(driver(JOINER, NODE), 1);
    isRecordForgotten = isRecordAmongIt;
    forgettingNanos = 2 * SECOND;

    List<String> steps = run(driver(JOINER, NODE), 30);

    assertEquals(
        1, steps.stream().filter(step -> step.startsWith("forget")).count(), steps::toString);
    assertTrue(steps.contains("complete 1"), steps::toString);
  }

  @Test
  void copiesGoOnIfTheDatabaseAnswersTooLateThatItHasSavedTheRecord() {
    startMigration(SIX);
    mostCopies = 0;
    MigrationDriver driver = driver(JOINER, NODE);
    run(driver, 20);
    MigrationEffect.Copy inFlight = copies.getLast();

    isSavingInTime = false;
    run(driver, 20);
    isSavingInTime = true;
    run(driver, 20);

    assertTrue(driver.awaits(inFlight));
  }

  @Test
  void aCopyOfAnAbortedMigrationDoesNotCountForTheNextOne() {
    startMigration(SIX);
    mostCopies = 0;
    MigrationDriver driver = driver(JOINER, NODE);
    run(driver, 20);
    MigrationEffect.Copy old = copies.getFirst();
    call(OWNER, new ContractCall.AbortMigration(1));
    run(driver, 20);
    startMigration(SIX);
    run(driver, 30);

    driver.copySucceeded(old);

    assertEquals(Phase.PULLING, driver.status(now).phase());
    assertEquals(0, driver.status(now).copied());
  }

  @Test
  void aDatabaseThatTakesLongToAnswerIsRefilled() {
    missing = MissingShards.all(now);
    readingNanos = 1_200_000_000L;
    run(driver(2, ViewFixture.peer(2, 0)), 60);
    assertEquals(ShardSet.EMPTY, missing.shards());
  }

  @Test
  void aNodeWithoutTheSigningKeyForgetsNothing() {
    startMigration(ViewFixture.spec(List.of(1, 2, 3, 4, 5)));
    run(driver(0, ViewFixture.peer(0, 0)), 10);
    completeAllBut();
    MigrationDriver other =
        new MigrationDriver(
            ViewFixture.peer(0, 1), false, view -> view.slotOf(ViewFixture.id(1)), SCOPE);

    assertEquals(List.of("load", "save", "load"), run(other, 3_700));
  }

  @Test
  void everythingMayBeMissingUntilTheNetworkIsKnown() {
    assertEquals(ShardId.COUNT, driver(0, NODE).status(now).missing());
  }

  @Test
  void aDatabaseThatIsNewToTheDriverLosesNothing() {
    MigrationDriver driver = driver(JOINER, NODE);
    List<String> steps = run(driver, 10_000);
    assertFalse(steps.stream().anyMatch(step -> step.startsWith("forget")), steps::toString);
  }

  @Test
  void aDatabaseThatLostItsDataCopiesWhatItHasToHold() {
    MigrationDriver driver = driver(2, ViewFixture.peer(2, 0));
    run(driver, 20);
    assertEquals(Phase.IDLE, driver.status(now).phase());

    missing = MissingShards.all(now);
    mostCopies = 1_000;
    run(driver, 20);
    assertEquals(Phase.REFILLING, driver.status(now).phase());
    assertEquals(missing.shards().count(), driver.status(now).missing());

    mostCopies = Integer.MAX_VALUE;
    run(driver(2, ViewFixture.peer(2, 0)), 10);
    assertEquals(ShardSet.EMPTY, missing.shards());
  }

  @ParameterizedTest
  @CsvSource({"0,false", ViewFixture.ONE_NODE + ",true"})
  void aRebuildWaitsForRivalClaimsOnlyIfTheOperatorHasAnotherNode(int nodes, boolean startsAtOnce) {
    call(
        ViewFixture.id(1),
        new ContractCall.UpdateNodeOperatorData(ViewFixture.id(1), Bytes.of((byte) nodes)));
    missing = MissingShards.all(7);

    run(driver(0, ViewFixture.peer(nodes, 0)), 1);

    assertEquals(startsAtOnce, copied > 0);
  }

  @Test
  void aNodeWhoseClockIsWrongCopiesNothingButAsksWhatTheDatabaseHasLost() {
    missing = MissingShards.all(7);
    MigrationDriver driver = driver(0, ViewFixture.peer(0, 0));
    driver.onClockChecked(true);

    assertEquals(List.of(), run(driver, 60));
    assertEquals(Phase.REFILLING, driver.status(now).phase());

    driver.onClockChecked(false);
    run(driver, 60);
    assertEquals(ShardSet.EMPTY, missing.shards());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aRecordSavedWhileTheClocksWereAheadDoesNotHoldUpARebuild(int nextNode) {
    long year = 365 * 86_400 * SECOND;
    MigrationDriver first = driver(0, ViewFixture.peer(0, 0));
    now += year;
    run(first, 10);
    now -= year;
    missing = MissingShards.all(7);

    run(nextNode == 0 ? first : driver(0, ViewFixture.peer(0, 1)), 20);

    assertEquals(ShardSet.EMPTY, missing.shards());
    assertTrue(disk.orElseThrow().savedAt() <= now && disk.orElseThrow().since() <= now);
  }

  @Test
  void aDatabaseThatComesBackEmptyAfterLongIsAskedSoon() {
    MigrationDriver driver = driver(2, ViewFixture.peer(2, 0));
    run(driver, 20);
    isDatabaseUp = false;
    run(driver, 550);
    isDatabaseUp = true;
    missing = MissingShards.all(now);
    mostCopies = 0;

    run(driver, 15);

    assertEquals(Phase.REFILLING, driver.status(now).phase());
  }

  /** Who asks earlier is refused, and would take that for the answer of the reference's nodes. */
  @Test
  void afterAnAbortShardsAreCopiedOnceTheOthersKnowOfIt() {
    missing = MissingShards.all(now);
    startMigration(SIX);
    MigrationDriver driver = driver(2, ViewFixture.peer(2, 0));
    run(driver, 5);
    call(OWNER, new ContractCall.AbortMigration(1));

    run(driver, 4);
    assertEquals(0, copied);

    run(driver, 20);
    assertEquals(ShardSet.EMPTY, missing.shards());
  }

  @Test
  void aDatabaseMayBeEmptyBeforeItsOperatorJoins() {
    missing = MissingShards.all(now);
    run(driver(JOINER, NODE), 5);
    assertEquals(ShardSet.EMPTY, missing.shards());
    assertEquals(0, copied);
  }

  @Test
  void aJoinerWhoseDatabaseIsLostOnTheWayCopiesItsShardsAnew() {
    startMigration(SIX);
    mostCopies = 1_000;
    MigrationDriver driver = driver(JOINER, NODE);
    run(driver, 20);
    disk = Optional.empty();
    missing = MissingShards.all(now);
    copied = 0;
    mostCopies = Integer.MAX_VALUE;

    assertTrue(run(driver, 30).contains("complete 1"));
    assertEquals(newShards(), copied);
  }

  @Tag("signer-migrates")
  @Test
  void aNodeWithoutTheSigningKeyRefillsTheDatabaseButTakesNoPartInMigrations() {
    missing = MissingShards.all(now);
    MigrationDriver driver =
        new MigrationDriver(
            ViewFixture.peer(2, 1), false, view -> view.slotOf(ViewFixture.id(3)), SCOPE);
    run(driver, 10);
    assertEquals(ShardSet.EMPTY, missing.shards());

    startMigration(SIX);
    assertFalse(run(driver, 60).contains("complete 1"));
  }

  @Test
  void aStepThatFailsIsRepeatedAfterLongerAndLongerPauses() {
    MigrationDriver driver = driver(JOINER, NODE);
    run(driver, 11);
    startMigration(SIX);
    isDatabaseUp = false;
    assertEquals(4, run(driver, 8).size(), "after 0, 1, 3 and 7 s");
    assertEquals(Optional.of("the database is down"), driver.status(now).problem());

    isDatabaseUp = true;
    assertTrue(run(driver, 60).contains("complete 1"));
    assertEquals(Optional.empty(), driver.status(now).problem());
  }

  @Test
  void anOperatorMayLeaveWhileItsDatabaseIsAsked() {
    MigrationDriver driver = driver(JOINER, NODE);
    driver.follow(reader.read(ledger.view()).orElseThrow());
    List<MigrationEffect> asked = driver.next(now);
    call(OWNER, new ContractCall.RemoveNodeOperator(ViewFixture.id(JOINER + 1)));
    driver.follow(reader.read(ledger.view()).orElseThrow());

    asked.forEach(effect -> carryOut(driver, effect));

    assertEquals(List.of(), driver.next(now));
  }

  @Test
  void whoIsNoOperatorDoesNothing() {
    startMigration(SIX);
    assertEquals(List.of(), run(driver(98, NODE), 20));
  }

  @Test
  void aNetworkThatHasHadAMigrationIsNeverTakenForANewOne() {
    missing = MissingShards.all(now);
    run(driver(2, ViewFixture.peer(2, 0)), 10);
    assertTrue(mayBeNewNetwork);

    startMigration(SIX);
    completeAllBut();
    missing = MissingShards.all(now);
    run(driver(2, ViewFixture.peer(2, 0)), 10);
    assertFalse(mayBeNewNetwork);
  }

  @Test
  void inNativeModeAReplicaThatSendsNoStatusDoesNotCountAsComplete() {
    reader = ViewFixture.nativeReader();
    slotWithoutStatus = 1;
    MigrationDriver driver = driverOfNewNetwork();

    run(driver, 60);

    assertEquals(Set.of(1), driver.status(now).awaited());
  }

  private MigrationDriver driverOfNewNetwork() {
    missing = MissingShards.all(now);
    finding = TransferSchedule.Finding.EMPTY;
    List.of(1, 2, 3, 4)
        .forEach(slot -> probeMisses.put(slot, TransferSchedule.FailureKind.HAS_NOTHING));
    return driver(0, ViewFixture.peer(0, 0));
  }

  @Test
  void aNewNetworkTakesWritesOnlyWhenTheLastDatabaseIsComplete() {
    MigrationDriver driver = driverOfNewNetwork();
    List.of(1, 2, 3).forEach(probeMisses::remove);
    run(driver, 60);
    assertEquals(ShardSet.EMPTY, missing.shards());
    assertEquals(ReplicaPhase.BOOTSTRAPPING, replica.phase(0));

    probeMisses.clear();
    run(driver, 2);

    assertTrue(replica.acceptsClientWrites());
  }

  @Test
  void emptyDatabasesAreNoNewNetworkIfOneOfTheirOperatorsHasHadData() {
    MigrationDriver driver = driverOfNewNetwork();
    OperatorEntry entry = ViewFixture.entry(3);
    call(
        entry.id(),
        new ContractCall.UpdateNodeOperatorData(entry.id(), entry.data().concat(DataMark.BYTES)));

    run(driver, 60);

    assertEquals(SCOPE, missing.shards().and(SCOPE));
    assertEquals(Set.of(3), driver.status(now).lost());
    assertEquals(Phase.UNFILLED, driver.status(now).phase());
    assertFalse(replica.acceptsClientWrites());
  }

  @Test
  void aMigrationThatWaitsForARebuildGoesOnAfterARelease() {
    startMigration(SIX);
    missing = MissingShards.all(now / 1_000 + 1);
    mostCopies = 0;
    MigrationDriver driver = driver(2, ViewFixture.peer(2, 0));
    run(driver, 20);

    missing = missing.without(ShardSet.ALL);

    assertTrue(run(driver, 5).contains("complete 1"));
  }

  @Test
  void aNewNetworkThatLacksAMachineTakesNoWritesAndNamesIt() {
    MigrationDriver driver = driverOfNewNetwork();
    probeMisses.put(4, TransferSchedule.FailureKind.FAILED);

    run(driver, 600);

    assertFalse(replica.acceptsClientWrites());
    assertEquals(Set.of(4), driver.status(now).awaited());
    assertEquals(Phase.UNFILLED, driver.status(now).phase());
  }

  @Test
  void aMachineThatFailsOnceTheOthersAreCompleteHoldsNoWritesBack() {
    MigrationDriver driver = driverOfNewNetwork();
    run(driver, 10);
    probeMisses.clear();
    probeMisses.put(4, TransferSchedule.FailureKind.FAILED);

    run(driver, 15);

    assertTrue(replica.acceptsClientWrites());
  }

  @Test
  void anEmptyDatabaseOfANetworkWithDataTakesWritesWhileItIsRefilled() {
    missing = MissingShards.all(now);
    mostCopies = 0;
    MigrationDriver driver = driver(0, ViewFixture.peer(0, 0));
    assertEquals(ReplicaPhase.CHECKING, replica.phase(0));

    run(driver, 1);

    assertTrue(replica.acceptsClientWrites());
  }

  private MigrationDriver joinerWithCopiesInFlight() {
    startMigration(SIX);
    mostCopies = 0;
    MigrationDriver driver = driver(JOINER, NODE);
    run(driver, 10);
    return driver;
  }

  @Test
  void asManyCopiesRunAsTheNetworkAllows() {
    MigrationDriver _ = joinerWithCopiesInFlight();

    assertEquals(10, copies.size());
  }

  @Test
  void copiesThatFailedOrWerePostponedAreMadeAgain() {
    MigrationDriver driver = joinerWithCopiesInFlight();
    MigrationEffect.Copy failed = copies.removeFirst();

    driver.copyFailed(
        failed,
        failed.attempt().sources().getFirst(),
        "away",
        TransferSchedule.FailureKind.FAILED,
        now);
    copies.forEach(driver::copyPostponed);
    mostCopies = Integer.MAX_VALUE;

    assertTrue(run(driver, 5).contains("complete 1"));
  }

  @Test
  void theStatusCountsWhatWasCopiedBeforeARestart() {
    startMigration(SIX);
    mostCopies = 1_000;
    run(driver(JOINER, NODE), 20);
    MigrationDriver restarted = driver(JOINER, NODE);
    mostCopies = 2_000;

    run(restarted, 5);

    assertEquals(newShards(), restarted.status(now).shards());
    assertEquals(copied, restarted.status(now).copied());
  }

  @Test
  void aRefillCanBeAskedFor() {
    MigrationDriver driver = driver(0, ViewFixture.peer(0, 0));

    assertFalse(replica.acceptsClientWrites());

    driver.requestRebuild(new MissingShards(now, SCOPE));
    run(driver, 10);

    assertEquals(SCOPE.count(), copied);
  }

  @Test
  void noCopyIsAwaitedAfterAnAbort() {
    MigrationDriver driver = joinerWithCopiesInFlight();
    assertTrue(driver.awaits(copies.getFirst()));

    call(OWNER, new ContractCall.AbortMigration(1));
    run(driver, 1);

    assertFalse(driver.awaits(copies.getFirst()));
  }

  @Test
  void aNodeThatStandsByReadsTheOthersRecordOnlyNowAndThen() {
    startMigration(SIX);
    mostCopies = 1_000;
    run(driver(JOINER, NODE), 20);

    List<String> steps = run(driver(JOINER, OTHER_NODE), 12);

    assertEquals(List.of("load", "load", "load"), steps);
  }

  private boolean dropsShards(MigrationDriver driver, int seconds) {
    return run(driver, seconds).stream().anyMatch(step -> step.startsWith("forget"));
  }

  @Test
  void aViewFromTheMiddleOfAFinishedMigrationDropsNoShards() {
    startMigration(SIX);
    Ledger stale = ledger;
    completeAllBut();
    ContractView current = ledger.view();
    ledger = stale;
    MigrationDriver driver = driver(JOINER, NODE);

    evidence = () -> new ViewEvidence.FromChain(current);
    assertFalse(dropsShards(driver, 100));
    evidence = () -> new ViewEvidence.FromOperators(Collections.nCopies(5, current));
    assertFalse(dropsShards(driver, 100));
    assertTrue(driver.status(now).problem().orElseThrow().contains("RPC_PROVIDER_URL"));
  }

  @Test
  void withoutACurrentBlockItTakesThreeOfFiveOtherOperatorsToDropShards() {
    startMigration(SIX);
    MigrationDriver driver = driver(JOINER, NODE);

    evidence = () -> new ViewEvidence.FromOperators(Collections.nCopies(2, ledger.view()));
    assertFalse(dropsShards(driver, 100));
    evidence = () -> new ViewEvidence.FromOperators(Collections.nCopies(3, ledger.view()));
    assertTrue(dropsShards(driver, 100));
  }

  private ViewEvidence ofOneProvider(ContractView current, int othersCount, ContractView ofOthers) {
    return new ViewEvidence.FromProvider(
        current, Collections.nCopies(othersCount, ofOthers), Optional.of(current));
  }

  @Test
  void oneProviderNeedsThreeOfFiveOtherOperatorsToDropShards() {
    ContractView before = ledger.view();
    startMigration(SIX);
    MigrationDriver driver = driver(JOINER, NODE);

    evidence = () -> ofOneProvider(ledger.view(), 5, before);
    assertFalse(dropsShards(driver, 100));
    evidence = () -> ofOneProvider(before, 5, ledger.view());
    assertFalse(dropsShards(driver, 100));
    evidence = () -> ofOneProvider(ledger.view(), 2, ledger.view());
    assertFalse(dropsShards(driver, 100));
    evidence = () -> ofOneProvider(ledger.view(), 3, ledger.view());
    assertTrue(dropsShards(driver, 100));
  }

  @Test
  void oneProviderAloneCannotMakeAnOperatorReportItsCompletion() {
    ContractView before = ledger.view();
    startMigration(SIX);
    completeAllBut(JOINER);
    evidence = () -> new ViewEvidence.FromChain(ledger.view(), Optional.of(before));
    MigrationDriver driver = driver(JOINER, NODE);
    run(driver, 100);

    evidence = () -> ofOneProvider(ledger.view(), 5, before);
    run(driver, 100);
    assertTrue(ledger.view().migration().isRunning());

    evidence = () -> ofOneProvider(ledger.view(), 5, ledger.view());
    run(driver, 40);
    assertFalse(ledger.view().migration().isRunning());
  }

  @Test
  void shardsThatWereGivenUpAreKeptUntilTheViewIsConfirmed() {
    startMigration(SIX);
    run(driver(2, ViewFixture.peer(2, 0)), 5);
    completeAllBut();
    MigrationDriver driver = driver(2, ViewFixture.peer(2, 0));

    evidence = () -> new ViewEvidence.FromOperators(List.of());
    assertFalse(dropsShards(driver, 3_700));
    evidence = () -> new ViewEvidence.FromChain(ledger.view());
    assertTrue(dropsShards(driver, 100));
  }

  @Test
  void aViewFromBeforeTheOperatorJoinedDoesNotMakeItsEmptyDatabaseComplete() {
    Ledger stale = ledger;
    startMigration(SIX);
    completeAllBut();
    Ledger current = ledger;
    evidence = () -> new ViewEvidence.FromChain(current.view());
    missing = MissingShards.all(now);
    MigrationDriver driver = driver(JOINER, NODE);

    ledger = stale;
    run(driver, 30);
    assertEquals(ShardSet.ALL, missing.shards());

    ledger = current;
    run(driver, 30);
    assertEquals(newShards(), copied);
    assertEquals(ShardSet.EMPTY, missing.shards());
  }

  /**
   * Completes a migration in which operator 2 gives shards up, while the safe block still shows it
   * running.
   */
  private MigrationDriver afterAMigrationThatIsNotSafe() {
    startMigration(SIX);
    MigrationDriver driver = driver(2, ViewFixture.peer(2, 0));
    run(driver, 5);
    ContractView safe = ledger.view();
    completeAllBut();
    evidence = () -> new ViewEvidence.FromChain(ledger.view(), Optional.of(safe));
    return driver;
  }

  @Test
  void shardsAreKeptUntilTheEndOfTheirMigrationIsInASafeBlock() {
    MigrationDriver driver = afterAMigrationThatIsNotSafe();
    assertFalse(dropsShards(driver, 3_700));
    assertTrue(driver.status(now).awaitsSafeBlock());

    evidence = () -> new ViewEvidence.FromOperators(Collections.nCopies(5, ledger.view()));
    assertFalse(dropsShards(driver, 100));

    evidence = () -> new ViewEvidence.FromChain(ledger.view());
    assertTrue(dropsShards(driver, 100));
  }

  @Test
  void aMigrationDoesNotEndWhileAReorganisationCouldUndoItsStart() {
    ContractView before = ledger.view();
    startMigration(SIX);
    completeAllBut(JOINER);
    evidence = () -> new ViewEvidence.FromChain(ledger.view(), Optional.of(before));
    MigrationDriver driver = driver(JOINER, NODE);

    run(driver, 100);
    assertTrue(copied > 0);
    assertTrue(ledger.view().migration().isRunning());
    assertTrue(driver.status(now).awaitsSafeBlock());

    evidence = () -> new ViewEvidence.FromChain(ledger.view());
    run(driver, 40);
    assertFalse(ledger.view().migration().isRunning());
  }

  @Test
  void anIdleChainNeedsAFinalViewAndTheOtherOperators() {
    MigrationDriver driver = afterAMigrationThatIsNotSafe();
    ContractView ended = ledger.view();

    evidence = () -> new ViewEvidence.FromOperators(List.of(), Optional.of(ended));
    assertFalse(dropsShards(driver, 3_700));
    evidence =
        () -> new ViewEvidence.FromOperators(Collections.nCopies(5, ended), Optional.of(ended));
    assertTrue(dropsShards(driver, 100));
  }

  @Test
  void theNextMigrationDoesNotClearShardsThatAReorganisationCouldGiveBack() {
    MigrationDriver driver = afterAMigrationThatIsNotSafe();
    ContractView ended = ledger.view();
    startMigration(ViewFixture.spec(List.of(0, 1, 2, 3, 4)));
    assertFalse(dropsShards(driver, 100));

    evidence = () -> new ViewEvidence.FromChain(ledger.view(), Optional.of(ended));
    assertTrue(dropsShards(driver, 100));
  }

  @Test
  void theNextMigrationWaitsWhileNoFinalizedViewIsKnown() {
    MigrationDriver driver = afterAMigrationThatIsNotSafe();
    startMigration(ViewFixture.spec(List.of(0, 1, 2, 3, 4)));

    evidence = () -> new ViewEvidence.FromChain(ledger.view(), Optional.empty());
    assertFalse(dropsShards(driver, 100));
    evidence = () -> new ViewEvidence.FromOperators(Collections.nCopies(5, ledger.view()));
    assertFalse(dropsShards(driver, 100));
    assertTrue(driver.status(now).awaitsSafeBlock());

    evidence = () -> new ViewEvidence.FromChain(ledger.view());
    assertTrue(dropsShards(driver, 100));
  }

  @Test
  void aFinalizedViewFromBeforeAnOperatorJoinedDoesNotLetItClearShards() {
    ContractView safe = ledger.view();
    startMigration(SIX);
    completeAllBut();
    startMigration(ViewFixture.spec(List.of(0, 1, 2, 3, 4)));
    completeAllBut();
    startMigration(SIX);
    evidence = () -> new ViewEvidence.FromChain(ledger.view(), Optional.of(safe));

    assertFalse(dropsShards(driver(JOINER, NODE), 100));
  }

  @ParameterizedTest
  @CsvSource({"0, 6, false", "6, 0, true"})
  void onlyANewcomerClearsShardsInANewSlotWithoutWaiting(int joiner, int other, boolean clears) {
    startMigration(ViewFixture.spec(List.of(1, 2, 3, 4, 5)));
    ContractView safe = ledger.view();
    completeAllBut();
    call(OWNER, new ContractCall.RemoveNodeOperator(ViewFixture.entry(0).id()));
    call(OWNER, new ContractCall.AddNodeOperator(ViewFixture.entry(other)));
    call(OWNER, new ContractCall.AddNodeOperator(ViewFixture.entry(joiner)));
    startMigration(ViewFixture.spec(List.of(1, 2, 3, 4, 5, 6)));
    evidence = () -> new ViewEvidence.FromChain(ledger.view(), Optional.of(safe));
    mostCopies = 0;

    assertEquals(clears, dropsShards(driver(joiner, ViewFixture.peer(joiner, 0)), 100));
  }

  @Test
  void aRebuildDoesNotWaitForASafeBlock() {
    MigrationDriver driver = afterAMigrationThatIsNotSafe();
    run(driver, 3_700);
    missing = MissingShards.all(now);

    assertFalse(dropsShards(driver, 100));
    assertEquals(ShardSet.EMPTY, missing.shards());
  }

  @Test
  void aNodeThatWasDownDuringAReorganisationReportsItsCompletionAgain() {
    startMigration(SIX);
    completeAllBut(JOINER);
    Ledger running = ledger;
    run(driver(JOINER, NODE), 60);
    assertFalse(ledger.view().migration().isRunning());

    ledger = running;

    assertFalse(dropsShards(driver(JOINER, NODE), 700));
    assertFalse(ledger.view().migration().isRunning());
  }
}
