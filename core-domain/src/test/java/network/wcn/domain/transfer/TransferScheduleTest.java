package network.wcn.domain.transfer;

import static java.util.stream.Collectors.toMap;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.wcn.domain.keyspace.Keyspace;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.repair.DatabaseGc;
import network.wcn.domain.repair.GcClock;
import network.wcn.domain.repair.GcState;
import network.wcn.domain.repair.RepairHistory;
import network.wcn.domain.repair.RepairReply;
import network.wcn.domain.repair.RepairRequest;
import network.wcn.domain.replica.Loss;
import network.wcn.domain.replica.Provenance;
import network.wcn.domain.transfer.TransferSchedule.Attempt;
import network.wcn.domain.transfer.TransferSchedule.FailureKind;
import network.wcn.domain.transfer.TransferSchedule.Finding;
import network.wcn.domain.transfer.TransferSchedule.SourceProgress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class TransferScheduleTest {
  private static final long SECOND = 1_000_000_000L;

  private static final int OWN = LossSurvey.OWN;
  private static final Map<Integer, FailureKind> TWO_INCOMPLETE =
      Map.of(1, FailureKind.LACKS_SHARDS, 2, FailureKind.LACKS_SHARDS);

  private long now;

  /** The incomplete databases that have sent what they have. */
  private final List<Integer> parts = new ArrayList<>();

  /** Why our database and the others are incomplete, by slot. The rest are complete. */
  private final Map<Integer, Loss> losses = new HashMap<>();

  /** The latest loss that each database was asked to inherit, by slot. */
  private final Map<Integer, Long> inheritedLosses = new HashMap<>();

  /** The time of each database's latest round of repair, by slot. */
  private final Map<Integer, Long> rounds = new HashMap<>();

  private boolean hasHadData = true;

  private void lose(Loss.Cause cause, int... slots) {
    IntStream.of(slots).forEach(slot -> losses.put(slot, new Loss(cause, now)));
  }

  private void answerPolls(TransferSchedule schedule, Map<Integer, FailureKind> misses) {
    for (LossSurvey.Poll poll : schedule.nextPolls(now)) {
      int slot = poll.source().orElse(OWN);
      if (poll.request() instanceof RepairRequest.InheritLoss(long sinceUnixMicros)) {
        inheritedLosses.put(slot, sinceUnixMicros);
      }
      schedule.pollEnded(
          poll,
          misses.get(slot) == FailureKind.FAILED
              ? new RepairReply.Failed("away")
              : statusWith(Optional.ofNullable(losses.get(slot)), rounds.getOrDefault(slot, 0L)),
          hasHadData);
    }
  }

  static RepairReply statusWith(Optional<Loss> loss) {
    return statusWith(loss, 0);
  }

  static RepairReply.Status statusWith(Optional<Loss> loss, long roundSeconds) {
    RepairHistory history = new RepairHistory(0, false, new TreeMap<>(), roundSeconds, 1, 0);
    GcState state = new GcState(GcClock.at(roundSeconds), roundSeconds, 0, Optional.of(history));
    return new DatabaseGc(state, 1).status().withOrigin(loss, Provenance.NONE);
  }

  private static ShardTransfer transfer(int shard, OptionalInt replaced, Integer... others) {
    ShardId only = new ShardId(shard);
    return new ShardTransfer(List.of(new ShardSet.Range(only, only)), replaced, List.of(others));
  }

  /** Shards that operator 9 gives up, held by operators 1 to 4, too. */
  private static List<ShardTransfer> moving(int count) {
    return IntStream.range(0, count)
        .mapToObj(shard -> transfer(shard, OptionalInt.of(9), 1, 2, 3, 4))
        .toList();
  }

  /** Shards of a database that lost them, held by operators 1 to 4. */
  private static List<ShardTransfer> lost(int count) {
    return IntStream.range(0, count)
        .mapToObj(shard -> transfer(shard, OptionalInt.empty(), 1, 2, 3, 4))
        .toList();
  }

  private static List<Integer> sources(List<Attempt> attempts) {
    return attempts.stream().flatMap(attempt -> attempt.sources().stream()).toList();
  }

  /** Lets every copy of {@code failing} operators fail and all others succeed, for a while. */
  private List<Integer> run(TransferSchedule schedule, int seconds, Integer... failing) {
    return run(
        schedule,
        seconds,
        Stream.of(failing).collect(toMap(slot -> slot, _ -> FailureKind.FAILED)));
  }

  private void runForADay(TransferSchedule schedule, Map<Integer, FailureKind> misses) {
    run(schedule, 600, misses);
    now += 86_400 * SECOND;
    run(schedule, 600, misses);
  }

  /** Lets some operators miss for a reason and the others send; returns who was asked. */
  private List<Integer> run(
      TransferSchedule schedule, int seconds, Map<Integer, FailureKind> misses) {
    List<Integer> asked = new ArrayList<>();
    for (int i = 0; i < seconds; i++) {
      for (List<Attempt> next = schedule.next(now); !next.isEmpty(); next = schedule.next(now)) {
        next.forEach(attempt -> carryOut(schedule, attempt, misses, asked));
      }
      answerPolls(schedule, misses);
      now += SECOND;
    }
    return asked;
  }

  private void carryOut(
      TransferSchedule schedule,
      Attempt attempt,
      Map<Integer, FailureKind> misses,
      List<Integer> asked) {
    for (int source : attempt.sources()) {
      asked.add(source);
      boolean sendsPart = attempt.isPartial() && misses.get(source) == FailureKind.LACKS_SHARDS;
      if (sendsPart) {
        parts.add(source);
      } else if (misses.containsKey(source)) {
        schedule.copyFailed(attempt.id(), source, "away", misses.get(source), now);
        return;
      }
    }
    schedule.copySucceeded(attempt.id());
  }

  @Test
  void theReplacedOperatorIsEnough() {
    TransferSchedule schedule = new TransferSchedule(moving(3), 10);
    assertEquals(List.of(9, 9, 9), run(schedule, 1));
    assertTrue(schedule.isComplete());
    assertEquals(3, schedule.takeComplete().count());
    assertEquals(ShardSet.EMPTY, schedule.takeComplete());
  }

  @Test
  void noMoreThanAllowedAreCopiedAtOnce() {
    TransferSchedule schedule = new TransferSchedule(moving(5), 2);
    List<Attempt> first = schedule.next(now);
    assertEquals(2, first.size());
    assertEquals(List.of(), schedule.next(now));
    schedule.copySucceeded(first.getFirst().id());
    assertEquals(1, schedule.next(now).size());
  }

  @Test
  void anOperatorThatFailsIsLeftAloneForLongerAndLonger() {
    TransferSchedule schedule = new TransferSchedule(moving(8), 4);
    schedule
        .next(now)
        .forEach(attempt -> schedule.copyFailed(attempt.id(), 9, "away", FailureKind.FAILED, now));
    assertEquals(List.of(), schedule.next(now));
    now += SECOND;
    List<Attempt> trial = schedule.next(now);
    assertEquals(List.of(9), sources(trial), "one copy tries whether it answers again");
    schedule.copyFailed(trial.getFirst().id(), 9, "away", FailureKind.FAILED, now);
    now += SECOND;
    assertEquals(List.of(), schedule.next(now));
    now += SECOND;
    List<Attempt> second = schedule.next(now);
    schedule.copySucceeded(second.getFirst().id());
    assertEquals(4, schedule.next(now).size(), "it answers, so all may ask it");
  }

  @Test
  void theOthersTakeThePlaceOfAReplacedOperatorThatIsGone() {
    TransferSchedule schedule = new TransferSchedule(moving(2), 10);
    assertEquals(Set.of(9), Set.copyOf(run(schedule, 7, 9)));
    assertFalse(schedule.isComplete());
    List<Integer> asked = run(schedule, 60, 9);
    assertTrue(schedule.isComplete());
    assertEquals(8, asked.stream().filter(slot -> slot != 9).count());
    assertEquals(new SourceProgress(0, Optional.of("away")), schedule.sources().get(9));
    int fromOthers = schedule.sources().values().stream().mapToInt(SourceProgress::shards).sum();
    assertEquals(4 * schedule.shardCount(), fromOthers);
  }

  @Test
  void aMigrationNeverGivesUp() {
    TransferSchedule schedule = new TransferSchedule(moving(2), 10);
    run(schedule, 600, 9, 1, 2);
    assertFalse(schedule.isComplete());
    run(schedule, 120);
    assertTrue(schedule.isComplete());
  }

  @Test
  void whatAnOperatorCanNeverSendComesFromTheOthers() {
    TransferSchedule schedule = new TransferSchedule(moving(2), 1);
    Attempt damaged = schedule.next(now).getFirst();
    schedule.copyFailed(damaged.id(), 9, "a record cannot be read", FailureKind.UNUSABLE, now);
    assertEquals(List.of(1, 2, 3, 4, 9), run(schedule, 1));
    assertTrue(schedule.isComplete());
  }

  @Test
  void aCopyThatWasPostponedBlamesNobody() {
    TransferSchedule schedule = new TransferSchedule(moving(1), 1);
    schedule.copyPostponed(schedule.next(now).getFirst().id());
    assertEquals(List.of(), schedule.next(now));
    now += SECOND;
    assertEquals(List.of(9), run(schedule, 1));
    assertEquals(
        new SourceProgress(schedule.shardCount(), Optional.empty()), schedule.sources().get(9));
  }

  @Test
  void aDatabaseThatLostItsDataAsksAllFourOthers() {
    TransferSchedule schedule = new TransferSchedule(lost(2), 10);
    assertEquals(List.of(1, 1, 2, 2, 3, 3, 4, 4), run(schedule, 1).stream().sorted().toList());
    assertTrue(schedule.isComplete());
  }

  @Test
  void aRefillWaitsSomeSecondsForAFourthVoteAndThenDoesWithThree() {
    TransferSchedule schedule = new TransferSchedule(lost(2), 10);

    run(schedule, 7, 4);
    assertFalse(schedule.isComplete());
    run(schedule, 2, 4);

    assertTrue(schedule.isComplete());
  }

  @Test
  void onlySomeThousandShardsAreVotedOnAtATime() {
    Keyspace keyspace = Keyspace.of(List.of(0, 1, 2, 3, 4));
    TransferSchedule schedule =
        new TransferSchedule(ShardTransfer.ofRebuild(keyspace, 0, ShardSet.ALL), 64);

    assertEquals(
        2_048, schedule.next(now).stream().mapToInt(attempt -> attempt.shards().count()).sum());
  }

  @Test
  void withTwoOfFourItWaitsForAThird() {
    TransferSchedule schedule = new TransferSchedule(lost(2), 10);
    run(schedule, 600, 2, 3);
    assertFalse(schedule.isComplete());
    run(schedule, 60, 3);
    assertTrue(schedule.isComplete());
  }

  @ParameterizedTest
  @EnumSource(names = {"EMPTY", "LOST"})
  void withoutACompleteMajorityAllIsCopiedAndTheOwnersAreAwaited(Loss.Cause cause) {
    lose(cause, OWN, 1, 2);
    TransferSchedule schedule = new TransferSchedule(lost(2), 10);

    runForADay(schedule, TWO_INCOMPLETE);

    assertFalse(schedule.isComplete());
    assertEquals(Set.of(1, 2), Set.copyOf(parts));
    assertEquals(Set.of(), schedule.awaitedSlots());
    assertEquals(Set.of(OWN, 1, 2), schedule.lostSlots());
  }

  /**
   * A replica is the day of its latest round, {@code -} if it is down, or {@code L} if it is lost.
   */
  @ParameterizedTest(name = "{2}")
  @CsvSource({
    "99991, true,  the replicas that ran last need no rebuild",
    "997--, true,  a majority of them is enough",
    "19999, false, one that they have left behind waits for a complete majority",
    "1119-, false, even if only one of them says so",
    "99---, false, two cannot know what the other three have done",
    "99LLL, false, and a lost database does not know either",
  })
  void afterALongOutageTheOtherReplicasShowWhetherOursWasGivenUp(
      String replicas, boolean isComplete, String why) {
    Map<Integer, FailureKind> misses = new HashMap<>();
    for (int i = 0; i < replicas.length(); i++) {
      int slot = i == 0 ? OWN : i;
      char state = replicas.charAt(i);
      lose(state == 'L' ? Loss.Cause.LOST : Loss.Cause.AWAY, slot);
      rounds.put(slot, 86_400L * (Character.isDigit(state) ? state - '0' : 9));
      misses.put(i, state == '-' ? FailureKind.FAILED : FailureKind.LACKS_SHARDS);
    }
    TransferSchedule schedule = new TransferSchedule(lost(2), 10);

    run(schedule, 600, misses);

    assertEquals(isComplete, schedule.isComplete(), why);
    assertEquals(Map.of(), inheritedLosses);
  }

  @Test
  void aReleaseOfAnotherReplicaMakesTheMajority() {
    lose(Loss.Cause.LOST, OWN, 1, 2);
    TransferSchedule schedule = new TransferSchedule(lost(2), 10);
    run(schedule, 60, TWO_INCOMPLETE);

    losses.remove(1);
    run(schedule, 120, Map.of(2, FailureKind.LACKS_SHARDS));

    assertTrue(schedule.isComplete());
  }

  @Test
  void aRestoredDatabaseWaitsForTheLastRestoreAndThenReadsAllAgain() {
    lose(Loss.Cause.RESTORED, OWN, 1);
    lose(Loss.Cause.EMPTY, 2);
    TransferSchedule schedule = new TransferSchedule(lost(1), 10);
    run(schedule, 60, TWO_INCOMPLETE);
    assertEquals(Set.of(2), schedule.lostSlots());
    parts.clear();

    lose(Loss.Cause.RESTORED, 2);
    run(schedule, 5, TWO_INCOMPLETE);

    assertTrue(schedule.isComplete());
    assertEquals(List.of(1, 2), parts);
  }

  @Test
  void aRebuildWithoutAMajorityEndsOnlyOnceTheDatabaseHasInheritedTheLatestLoss() {
    losses.put(OWN, new Loss(Loss.Cause.RESTORED, 5));
    losses.put(1, new Loss(Loss.Cause.RESTORED, 9));
    losses.put(2, new Loss(Loss.Cause.RESTORED, 7));
    TransferSchedule schedule = new TransferSchedule(lost(1), 10);

    run(schedule, 60, TWO_INCOMPLETE);

    assertTrue(schedule.isComplete());
    assertEquals(Map.of(OWN, 9L), inheritedLosses);
  }

  @Test
  void theStartOfANewNetworkCountsAsALossBecauseItsMachinesMayGetOlderBackups() {
    hasHadData = false;
    Stream.of(OWN, 1, 2).forEach(slot -> losses.put(slot, new Loss(Loss.Cause.EMPTY, 5 + slot)));
    TransferSchedule schedule = new TransferSchedule(lost(1), 10);

    run(schedule, 60, TWO_INCOMPLETE);

    assertTrue(schedule.isComplete());
    assertEquals(Map.of(OWN, 7L), inheritedLosses);
  }

  /** The owner may release this database instead of restoring it, and expects it to have all. */
  @Test
  void aWaitingDatabaseCopiesWhatIsRestoredElsewhere() {
    lose(Loss.Cause.EMPTY, OWN, 1, 2);
    TransferSchedule schedule = new TransferSchedule(lost(1), 10);
    run(schedule, 60, TWO_INCOMPLETE);
    parts.clear();

    lose(Loss.Cause.RESTORED, 2);
    run(schedule, 5, TWO_INCOMPLETE);

    assertFalse(schedule.isComplete());
    assertTrue(parts.contains(2));
  }

  @Test
  void aReplicaThatLosesItsDataJustBeforeItIsReadIsNoticed() {
    lose(Loss.Cause.RESTORED, OWN, 1, 2);
    TransferSchedule schedule = new TransferSchedule(lost(1), 10);
    run(
        schedule,
        60,
        Map.of(1, FailureKind.LACKS_SHARDS, 2, FailureKind.LACKS_SHARDS, 4, FailureKind.REFUSED));

    lose(Loss.Cause.EMPTY, 4);
    now += 60 * SECOND;
    run(schedule, 60, TWO_INCOMPLETE);

    assertEquals(Set.of(4), schedule.lostSlots());
  }

  @ParameterizedTest
  @CsvSource({
    "EMPTY, false, true",
    "EMPTY, true, false",
    "RESTORED, true, true",
    "LOST, false, false"
  })
  void aSingleMachineContinuesOnlyIfItIsNewOrRestored(
      Loss.Cause cause, boolean isMarked, boolean continues) {
    lose(cause, OWN);
    hasHadData = isMarked;
    TransferSchedule schedule =
        TransferSchedule.ofRebuild(List.of(transfer(0, OptionalInt.empty())), 1);

    run(schedule, 60);

    assertEquals(continues, schedule.isComplete());
  }

  @Test
  void anOperatorThatIsSilentIsWaitedForHoweverLongItTakes() {
    Map<Integer, FailureKind> nobodyHasAnything =
        Map.of(
            1,
            FailureKind.LACKS_SHARDS,
            2,
            FailureKind.LACKS_SHARDS,
            3,
            FailureKind.FAILED,
            4,
            FailureKind.LACKS_SHARDS);
    TransferSchedule schedule = new TransferSchedule(lost(2), 10);

    runForADay(schedule, nobodyHasAnything);

    assertFalse(schedule.isComplete(), "the fourth may hold data");
    assertEquals(Set.of(3), schedule.awaitedSlots());
    assertEquals(
        List.of(1, 1, 2, 2, 4, 4), parts.stream().sorted().toList(), "the others are read once");
  }

  @Test
  void nobodyIsAwaitedWhileOthersAreStillCopied() {
    TransferSchedule schedule = new TransferSchedule(lost(1), 10);
    Attempt partial = null;
    for (; partial == null; now += SECOND) {
      for (Attempt attempt : schedule.next(now)) {
        if (attempt.isPartial() && attempt.sources().contains(4)) {
          partial = attempt;
        } else {
          carryOut(
              schedule,
              attempt,
              Map.of(1, FailureKind.FAILED, 2, FailureKind.FAILED),
              new ArrayList<>());
        }
      }
    }
    assertEquals(Set.of(), schedule.awaitedSlots());

    schedule.copySucceeded(partial.id());

    assertEquals(Set.of(1, 2), schedule.awaitedSlots());
  }

  @Test
  void aRefillThatReadsAllReplicasReadsTheJoinersToo() {
    Keyspace before = Keyspace.of(List.of(0, 1, 2, 3, 4));
    Keyspace after = Keyspace.of(List.of(0, 1, 2, 3, 5));
    ShardSet one = ShardSet.ALL.filter(shard -> shard.index() == 0);
    TransferSchedule schedule =
        new TransferSchedule(ShardTransfer.ofRebuild(before, after, 0, one), 1);

    run(
        schedule,
        60,
        Map.of(1, FailureKind.LACKS_SHARDS, 2, FailureKind.LACKS_SHARDS, 5, FailureKind.FAILED));

    assertEquals(Set.of(5), schedule.awaitedSlots());
  }

  @Test
  void anIncompleteDatabaseThatSendsNoPartDoesNotCountAsRead() {
    TransferSchedule schedule = new TransferSchedule(lost(1), 10);

    for (; now < 600 * SECOND; now += SECOND) {
      for (Attempt attempt : schedule.next(now)) {
        schedule.copyFailed(
            attempt.id(), attempt.sources().getFirst(), "refilling", FailureKind.LACKS_SHARDS, now);
      }
    }

    assertFalse(schedule.isComplete());
  }

  @ParameterizedTest
  @EnumSource(names = {"REFUSED", "UNUSABLE"})
  void operatorsThatDoNotSendTheirDataBlockARefill(FailureKind miss) {
    TransferSchedule schedule = new TransferSchedule(lost(2), 10);

    runForADay(schedule, Map.of(1, miss, 2, miss));

    assertFalse(schedule.isComplete());
    assertTrue(schedule.isBlocked());
  }

  @Test
  void oneOperatorOfTheReferenceDoesNotBlockARefill() {
    TransferSchedule schedule = new TransferSchedule(lost(2), 10);
    run(schedule, 9, Map.of(1, FailureKind.REFUSED));
    assertTrue(schedule.isComplete());
  }

  /** Answers probes for a while; operators without a finding are new, too. */
  private void probe(TransferSchedule schedule, int seconds, Map<Integer, Finding> findings) {
    for (int i = 0; i < seconds; i++) {
      for (TransferSchedule.Probe probe : schedule.nextProbes(now)) {
        Finding finding = findings.get(probe.source());
        if (finding == null) {
          schedule.probeFailed(probe, "refilling", FailureKind.HAS_NOTHING, now);
        } else {
          schedule.probeSucceeded(probe, finding);
        }
      }
      run(schedule, 1, Map.of(1, FailureKind.REFUSED, 2, FailureKind.REFUSED));
    }
  }

  @Test
  void nothingIsCopiedFromOperatorsThatAreEmptyButOldValuesAreRemoved() {
    TransferSchedule schedule = TransferSchedule.ofRebuild(lost(1_000), 10);
    schedule.nextProbes(now).forEach(probe -> schedule.probeSucceeded(probe, Finding.EMPTY));

    schedule.copyPostponed(onlySweep(schedule, now));
    assertFalse(schedule.isComplete());

    schedule.copySucceeded(onlySweep(schedule, now + Duration.ofSeconds(1).toNanos()));
    assertTrue(schedule.isComplete());
  }

  @Test
  void operatorsThatWereEmptyDaysAgoAreReadBeforeTheSweep() {
    TransferSchedule schedule = TransferSchedule.ofRebuild(lost(1), 10);
    schedule.nextProbes(now).forEach(probe -> schedule.probeSucceeded(probe, Finding.EMPTY));

    assertEquals(List.of(1, 2, 3, 4), sources(schedule.next(now + Duration.ofDays(2).toNanos())));
  }

  @Test
  void aSourceThatAnswersIsNotBlamedForACopyThatFoundNoSpace() {
    TransferSchedule schedule = new TransferSchedule(lost(1), 10);
    schedule.copyFailed(
        schedule.next(now).getFirst().id(), 1, "broke off", FailureKind.FAILED, now);

    schedule.copyPostponed(schedule.next(now + Duration.ofMinutes(1).toNanos()).getFirst().id());

    assertTrue(schedule.sources().values().stream().allMatch(sent -> sent.problem().isEmpty()));
  }

  private static int onlySweep(TransferSchedule schedule, long nowNanos) {
    List<TransferSchedule.Attempt> attempts = schedule.next(nowNanos);
    assertEquals(1, attempts.size());
    RepairReply status = statusWith(Optional.empty());
    assertEquals(
        List.of(new ShardCopy.Pass.Sweep()),
        new ShardCopy(attempts.getFirst(), status, _ -> status, /* isNative= */ true, 0).passes());
    return attempts.getFirst().id();
  }

  @Test
  void besideOperatorsThatHoldDataAnEmptyOneIsAskedForItsVote() {
    TransferSchedule schedule = TransferSchedule.ofRebuild(lost(1), 10);
    schedule
        .nextProbes(now)
        .forEach(probe ->
            schedule.probeSucceeded(
                probe, probe.source() == 4 ? Finding.EMPTY : Finding.HOLDS_DATA));

    assertEquals(List.of(1, 2, 3, 4), sources(schedule.next(now)));
  }

  @Test
  void aNewNetworkOfSixteenOperatorsNeedsOneProbeOfEachAndNoCopy() {
    Keyspace keyspace = Keyspace.of(IntStream.range(0, 16).boxed().toList());
    ShardSet held = ShardSet.ALL.filter(shard -> keyspace.replicas(shard).contains(0));
    TransferSchedule schedule =
        TransferSchedule.ofRebuild(ShardTransfer.ofRebuild(keyspace, 0, held), 8);

    List<TransferSchedule.Probe> probes = schedule.nextProbes(now);
    probes.forEach(probe -> schedule.probeSucceeded(probe, Finding.EMPTY));

    assertEquals(15, probes.size());
    schedule.copySucceeded(onlySweep(schedule, now));
    assertEquals(held, schedule.takeComplete());
  }

  @Test
  void threeNewDatabasesVoteBesideTwoOfTheReferenceThatWereNeverWritten() {
    hasHadData = false;
    lose(Loss.Cause.EMPTY, OWN, 3, 4);
    TransferSchedule schedule = TransferSchedule.ofRebuild(lost(2), 10);
    probe(schedule, 2, Map.of(1, Finding.UNWRITTEN, 2, Finding.UNWRITTEN));
    assertTrue(schedule.isComplete());
  }

  @Test
  void threeEmptyDatabasesNeverVoteBesideTwoOfTheReferenceThatHoldData() {
    TransferSchedule schedule = TransferSchedule.ofRebuild(lost(2), 10);
    probe(schedule, 3_600, Map.of(1, Finding.HOLDS_DATA, 2, Finding.HOLDS_DATA));
    assertFalse(schedule.isComplete());
    assertTrue(schedule.isBlocked());
  }

  @Test
  void aDatabaseThatOnlyRestartedIsNotTakenForEmptyIfAnotherHoldsData() {
    TransferSchedule schedule = TransferSchedule.ofRebuild(lost(2), 10);
    probe(
        schedule, 3_600, Map.of(1, Finding.UNWRITTEN, 2, Finding.UNWRITTEN, 3, Finding.HOLDS_DATA));
    assertFalse(schedule.isComplete());
  }

  /** They may have heard before us that our node has a new key, or that shards have moved. */
  @Test
  void aDatabaseIsNotCompleteWhileNobodyTakesItsNodeForOneOfTheNetwork() {
    FailureKind miss = FailureKind.of(Refusal.unauthorized());
    TransferSchedule schedule = new TransferSchedule(lost(2), 10);
    run(schedule, 600, Map.of(1, miss, 2, miss, 3, miss, 4, miss));
    assertFalse(schedule.isComplete());
    run(schedule, 120);
    assertTrue(schedule.isComplete());
  }

  @Test
  void twoWitnessesFollowTheReplacedOperatorAndOneThatFailsIsPassedOver() {
    List<ShardTransfer> plan = List.of(moving(1).getFirst().withWitnesses());

    assertEquals(List.of(9, 1, 2), run(new TransferSchedule(plan, 1), 1));
    assertEquals(List.of(9, 1, 9, 2, 3), run(new TransferSchedule(plan, 1), 1, 1));
  }

  @Test
  void aCopyWaitsForItsSecondWitness() {
    TransferSchedule schedule =
        new TransferSchedule(List.of(moving(1).getFirst().withWitnesses()), 1);

    var _ = run(schedule, 100, 1, 2, 3);
    assertFalse(schedule.isComplete());

    var _ = run(schedule, 100, 1, 2);
    assertTrue(schedule.isComplete());
  }

  @Test
  void sourcesThatAnsweredBeforeAnotherFailedHaveNoProblem() {
    TransferSchedule schedule = new TransferSchedule(lost(1), 1);
    run(schedule, 1, 1);

    run(schedule, 1, 2);

    assertEquals(Optional.empty(), schedule.sources().firstEntry().getValue().problem());
  }

  @Test
  void copiesFromOneOperatorAreNotLimitedLikeVotes() {
    assertEquals(3_000, new TransferSchedule(moving(3_000), 3_000).next(now).size());
  }

  @Test
  void aCopyBeginsAsSoonAsTheLastProbeHasFoundData() {
    TransferSchedule schedule = TransferSchedule.ofRebuild(lost(1), 1);
    assertEquals(List.of(), schedule.next(now));

    schedule.nextProbes(now).forEach(probe -> schedule.probeSucceeded(probe, Finding.HOLDS_DATA));

    assertEquals(1, schedule.next(now).size());
  }

  @Test
  void aFailedProbeIsRepeatedAfterASecondAndThenForgotten() {
    TransferSchedule schedule = TransferSchedule.ofRebuild(lost(1), 1);
    TransferSchedule.Probe first = schedule.nextProbes(now).getFirst();
    schedule.probeFailed(first, "away", FailureKind.FAILED, now);

    assertEquals(List.of(first), schedule.nextProbes(now + SECOND));
    schedule.probeSucceeded(first, Finding.EMPTY);

    assertEquals(Optional.empty(), schedule.sources().firstEntry().getValue().problem());
  }

  @Test
  void aNewNetworkIsCompleteWhenTheLastProbeFindsOnlyAnEmptyDatabase() {
    hasHadData = false;
    lose(Loss.Cause.EMPTY, OWN, 1, 2, 3, 4);
    TransferSchedule schedule = TransferSchedule.ofRebuild(lost(1), 1);
    run(schedule, 1);

    probe(schedule, 2, Map.of());

    assertTrue(schedule.isComplete());
  }

  @Test
  void aFailingDatabaseIsNotTakenForOneThatRefuses() {
    assertEquals(FailureKind.FAILED, FailureKind.of(Refusal.internal("the disk fails")));
  }
}
