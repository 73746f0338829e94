package network.wcn.domain.client.update;

import static network.wcn.domain.client.update.Examples.HOUR;
import static network.wcn.domain.client.update.Examples.KEY;
import static network.wcn.domain.client.update.Examples.NOW;
import static network.wcn.domain.client.update.Examples.ONE;
import static network.wcn.domain.client.update.Examples.SET_IF_ABSENT;
import static network.wcn.domain.client.update.Examples.absent;
import static network.wcn.domain.client.update.Examples.combined;
import static network.wcn.domain.client.update.Examples.name;
import static network.wcn.domain.client.update.Examples.names;
import static network.wcn.domain.client.update.Examples.step;
import static network.wcn.domain.client.update.Examples.steps;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.InvariantException;
import network.wcn.domain.client.update.KeyUpdater.GuessResult;
import network.wcn.domain.draft.DraftRun;
import network.wcn.domain.draft.KeyTooLargeException;
import network.wcn.domain.draft.Wanted;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Turn;
import network.wcn.domain.operation.UpdateId;
import network.wcn.domain.record.RecordVersion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class KeyUpdaterTest {
  private static final Answer.Decided APPLIED =
      new Answer.Decided(Answer.Decided.Outcome.APPLIED, new RecordVersion(1));
  private static final UpdateEffect MUST_READ = new UpdateEffect.MustRead();
  private static final UpdateEffect.Finish SUCCESS =
      new UpdateEffect.Finish(List.of(new DraftRun.Outcome(Optional.empty())));
  private static final CombinedSteps LOCK = steps(SET_IF_ABSENT);

  private final KeyGuesses guesses = new KeyGuesses(16);
  private final KeyUpdater updater = new KeyUpdater(KEY, guesses);

  private static UpdateId id(long sequence) {
    return new UpdateId(1, sequence, new RecordVersion(NOW.unixMillis() * 1_000 + sequence));
  }

  private CombinedSteps latestSteps = steps(_ -> {});

  private void learnTheReplicasTime() {
    guesses.onSnapshot(absent(Wanted.NOTHING).snapshot(), NOW, NOW);
  }

  /** Skips a guess from the nearest replica, which {@link NearestGuessTest} covers. */
  private KeyLoad loadIn(UpdateEffect effect) {
    if (effect instanceof UpdateEffect.ReadNearest) {
      assertEquals(MUST_READ, updater.onNearestRead(Optional.empty(), NOW));
      return loadIn(load(latestSteps, 0));
    }
    return assertInstanceOf(UpdateEffect.Load.class, effect).load();
  }

  private UpdateEffect load(CombinedSteps steps, long nowNanos) {
    latestSteps = steps;
    return updater.load(steps, nowNanos);
  }

  /** Runs a load of a key that does not exist. */
  private UpdateEffect findAbsent(UpdateEffect effect) {
    KeyLoad load = loadIn(effect);
    Wanted wanted = assertInstanceOf(LoadEffect.Read.class, load.start()).wanted();
    guesses.onSnapshot(absent(wanted).snapshot(), NOW, NOW);
    return updater.onLoaded((LoadEffect.Loaded) load.onRead(absent(wanted)));
  }

  /** Makes an attempt without a guess, up to its write. */
  private Operation.UpdateKey readAndWrite(CombinedSteps steps, UpdateId id) {
    assertEquals(MUST_READ, updater.begin(steps, NOW));
    return assertInstanceOf(UpdateEffect.Write.class, findAbsent(load(steps, 0))).request(id);
  }

  @Test
  void aRightGuessNeedsNoRead() {
    learnTheReplicasTime();

    assertInstanceOf(UpdateEffect.WriteGuess.class, updater.begin(LOCK, NOW));
    assertEquals(SUCCESS, updater.onGuessApplied(APPLIED));
  }

  @Test
  void theKeyIsUnknownWhileAnUpdateIsInFlightAndGuessedAsWrittenAfterwards() {
    readAndWrite(LOCK, id(1));
    assertEquals(Optional.empty(), guesses.guess(KEY, NOW));

    assertEquals(SUCCESS, updater.onApplied());
    assertFalse(guesses.guess(KEY, NOW).orElseThrow().isAbsent());
  }

  @Test
  void aGuessThatChangesNothingIsNotBelieved() {
    learnTheReplicasTime();
    CombinedSteps delete = steps(draft -> draft.single().delete());

    assertEquals(MUST_READ, updater.begin(delete, NOW));
    assertEquals(SUCCESS, findAbsent(load(delete, 0)));
  }

  @Test
  void whatAGuessLacksIsInTheFirstRead() {
    learnTheReplicasTime();
    CombinedSteps watch = steps(draft -> draft.single().version());

    assertEquals(MUST_READ, updater.begin(watch, NOW));
    LoadEffect first = loadIn(load(watch, 0)).start();
    assertTrue(assertInstanceOf(LoadEffect.Read.class, first).wanted().versions());
  }

  @ParameterizedTest
  @EnumSource(names = {"CONFLICT", "REFUSED", "NOT_SENT"})
  void aGuessThatIsNotAppliedLeadsToAReadOfWhatItUsed(GuessResult result) {
    learnTheReplicasTime();
    CombinedSteps setField = steps(draft -> draft.map().field(name(0)).set(ONE, HOUR));
    updater.begin(setField, NOW);

    assertEquals(MUST_READ, updater.onGuessResult(result, 0));
    assertEquals(MUST_READ, updater.begin(setField, NOW));
    assertEquals(new LoadEffect.Read(names(0, 1)), loadIn(load(setField, 0)).start());
  }

  @Test
  void afterAConflictTheNextAttemptReadsAndClaimsATurnSinceTheFirst() {
    Operation.UpdateKey first = readAndWrite(LOCK, id(1));

    assertEquals(new UpdateEffect.Retry(), updater.onConflict(first, 10_000_000));
    assertEquals(new Turn(id(1).time(), 0), first.turn());
    assertEquals(new Turn(id(1).time(), 30), readAndWrite(LOCK, id(2)).turn());
  }

  @Test
  void anUnusedTurnSurvivesAFailedRead() {
    updater.onConflict(readAndWrite(LOCK, id(1)), 10_000_000);
    load(LOCK, 0);

    updater.onFailure();

    assertEquals(new Turn(id(1).time(), 30), readAndWrite(LOCK, id(2)).turn());
  }

  @Test
  void aFailedWriteUsesUpItsTurn() {
    updater.onConflict(readAndWrite(LOCK, id(1)), 10_000_000);
    readAndWrite(LOCK, id(2));

    updater.onFailure();

    assertEquals(new Turn(id(3).time(), 0), readAndWrite(LOCK, id(3)).turn());
  }

  @Test
  void stepsThatAreTooLargeTogetherAreHalvedUntilOneFailsAlone() {
    CombinedSteps two =
        combined(step(names(0, 1), SET_IF_ABSENT), step(names(1, 2), SET_IF_ABSENT));
    KeyTooLargeException cause = KeyTooLargeException.ofBytes();
    updater.begin(two, NOW);

    assertEquals(new LoadEffect.Read(names(0, 2)), loadIn(load(two, 0)).start());
    assertEquals(new LoadEffect.Read(names(0, 1)), loadIn(updater.onTooLarge(cause, 0)).start());
    assertEquals(
        new UpdateEffect.Finish(List.of(new DraftRun.Outcome(Optional.of(cause)))),
        updater.onTooLarge(cause, 0));
  }

  @Test
  void aQuotaThatRejectsCombinedStepsFailsOnlyTheOneThatAddsData() {
    RuntimeException quota = new IllegalStateException("quota exceeded");

    readAndWrite(
        combined(
            step(Wanted.NOTHING, draft -> draft.single().delete()),
            step(Wanted.NOTHING, SET_IF_ABSENT)),
        id(1));
    assertEquals(SUCCESS, findAbsent(updater.onRejected(quota, 0)));

    updater.begin(LOCK, NOW);
    updater.onGuessResult(GuessResult.REFUSED, 0);
    assertInstanceOf(UpdateEffect.Write.class, findAbsent(load(LOCK, 0)));
    assertEquals(
        new UpdateEffect.Finish(List.of(new DraftRun.Outcome(Optional.of(quota)))),
        updater.onRejected(quota, 0));
  }

  @Test
  void aSecondAttemptCannotBeginWhileAWriteIsInFlight() {
    readAndWrite(LOCK, id(1));

    assertThrows(InvariantException.class, () -> updater.begin(LOCK, NOW));
  }
}
