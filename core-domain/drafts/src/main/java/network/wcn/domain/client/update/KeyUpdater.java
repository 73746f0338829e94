package network.wcn.domain.client.update;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.InvariantException;
import network.wcn.domain.draft.DraftRun;
import network.wcn.domain.draft.KeyDraft;
import network.wcn.domain.draft.KeyTooLargeException;
import network.wcn.domain.draft.LoadedKey;
import network.wcn.domain.draft.Wanted;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Turn;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordVersion;

/**
 * Stores a client's queued updates of one key, one attempt at a time. Each event returns the next
 * effect. Not thread-safe.
 *
 * <p>An attempt first runs the steps on a guess of the key's state, which saves a quorum read: the
 * cached state, or else that of the nearest replica. If that does not help, it loads the key and
 * runs them again. After a conflict, the next write claims a {@link Turn}. It may use the nearest
 * replica once more, because other writers can delay a quorum read until the turn is logged.
 *
 * <pre>
 * state         event                           next state    effect
 * Idle          begin, a guess is changed       WritingGuess  WriteGuess
 * Idle          begin, otherwise                ReadDue       MustRead
 * WritingGuess  onGuessApplied                  Idle          Finish
 * WritingGuess  onGuessResult                   ReadDue       MustRead
 * ReadDue       begin                           ReadDue       MustRead
 * ReadDue       load, it may still guess        Guessing      ReadNearest
 * Guessing      onNearestRead, it is changed    WritingGuess  WriteGuess
 * Guessing      onNearestRead, otherwise        ReadDue       MustRead
 * ReadDue       load, otherwise                 Loading       Load
 * Loading       onLoaded, the key is changed    Writing       Write
 * Loading       onLoaded, otherwise             Idle          Finish
 * Loading       onTooLarge, several steps       Loading       Load, for half of them
 * Loading       onTooLarge, one step, a hint    Loading       Load, without the hint
 * Loading       onTooLarge, otherwise           ReadDue       Finish, with a failure
 * Writing       onApplied                       Idle          Finish
 * Writing       onRejected                      as onTooLarge
 * Writing       onConflict                      ReadDue       Retry
 * Guessing      onFailure                       ReadDue
 * Loading       onFailure                       ReadDue
 * any other     onFailure                       Idle
 * </pre>
 *
 * <p>An event in any other state throws {@link InvariantException}.
 */
public final class KeyUpdater {
  /** Why a {@link UpdateEffect.WriteGuess} was not applied. */
  public enum GuessResult {
    CONFLICT,
    /**
     * A quota or a full disk has refused the write. The guess may be wrong, and on the real state
     * the steps may need no write.
     */
    REFUSED,
    /** The driver could not send the write without blocking. */
    NOT_SENT
  }

  private sealed interface State {}

  private record Idle() implements State {}

  private record Guessing(ReadDue due, CombinedSteps steps) implements State {}

  /**
   * A write that rests on a guess is in flight.
   *
   * @param cached the guess, if it came from the cache
   */
  private record WritingGuess(
      Optional<LoadedKey> cached, DraftRun run, UpdateEffect.WriteGuess write, ClientTime start)
      implements State {}

  /**
   * The key has to be read before the steps run again.
   *
   * @param needed what their last run has used or missed
   * @param turn present after a conflict
   * @param prefetchesMap whether to look for a field that will outlive the next attempt
   * @param mayGuess whether to try the nearest replica first
   */
  private record ReadDue(
      Wanted needed, Optional<Turn> turn, boolean prefetchesMap, boolean mayGuess)
      implements State {
    ReadDue(Wanted needed, Optional<Turn> turn) {
      this(needed, turn, /* prefetchesMap= */ false, /* mayGuess= */ false);
    }
  }

  private record Loading(ReadDue due, CombinedSteps steps, long startNanos) implements State {}

  private record Writing(LoadEffect.Loaded loaded, KeyDraft.Result update, Loading from)
      implements State {}

  private static final Idle IDLE = new Idle();

  private final MapKey key;
  private final KeyGuesses guesses;
  private State state = IDLE;

  public KeyUpdater(MapKey key, KeyGuesses guesses) {
    this.key = key;
    this.guesses = guesses;
  }

  /** Begins an attempt, and runs {@code steps} on a guess if there is one. */
  public UpdateEffect begin(CombinedSteps steps, ClientTime now) {
    if (state instanceof ReadDue) {
      return new UpdateEffect.MustRead();
    }
    Idle unused = expect(Idle.class);
    Optional<DraftRun> blind = guesses.runBlindly(key, steps, now);
    if (blind.isPresent()) {
      return writeGuess(Optional.empty(), blind.get(), Optional.empty(), now);
    }
    Optional<LoadedKey> guess = guesses.guess(key, now);
    if (guess.isEmpty()) {
      return mustRead(Wanted.NOTHING, Optional.empty(), guesses.knowsReplicaTime(now));
    }
    DraftRun run = steps.runOn(guess.get());
    if (canBeVerified(run)) {
      return writeGuess(guess, run, Optional.empty(), now);
    }
    // Steps that change nothing in a key that this client knows will probably not write at all.
    boolean mayWrite = run.missing().isPresent() || guess.get().isAbsent();
    return mustRead(neededBy(run), Optional.empty(), mayWrite);
  }

  /**
   * Takes the answer to {@link UpdateEffect.ReadNearest}, which is empty if the read was too large.
   */
  public UpdateEffect onNearestRead(Optional<LoadedKey> answer, ClientTime now) {
    Guessing guessing = expect(Guessing.class);
    ReadDue due = guessing.due;
    Optional<DraftRun> run =
        answer
            .flatMap(read -> guesses.atReplicaTime(guesses.withCachedFields(key, read), now))
            .map(guessing.steps::runOn);
    boolean isUsable = run.filter(KeyUpdater::canBeVerified).isPresent();
    guesses.onNearestRead(isUsable);
    return isUsable
        ? writeGuess(Optional.empty(), run.get(), due.turn, now)
        : mustRead(
            run.map(KeyUpdater::neededBy).map(due.needed::and).orElse(due.needed),
            due.turn,
            /* mayGuess= */ false);
  }

  /** Replicas verify a guess only as the condition of a write. */
  private static boolean canBeVerified(DraftRun run) {
    return run.missing().isEmpty() && run.draft().isChanged();
  }

  private static Wanted neededBy(DraftRun run) {
    return run.missing().orElseGet(run.draft()::used);
  }

  private UpdateEffect writeGuess(
      Optional<LoadedKey> cached, DraftRun run, Optional<Turn> turn, ClientTime now) {
    UpdateEffect.WriteGuess write = new UpdateEffect.WriteGuess(run.draft().result(), turn);
    guesses.markUnknown(key);
    state = new WritingGuess(cached, run, write, now);
    return write;
  }

  /** Reports that the {@link UpdateEffect.WriteGuess} was applied. */
  public UpdateEffect onGuessApplied(Answer.Decided answer) {
    WritingGuess writing = expect(WritingGuess.class);
    writing.cached.ifPresent(guesses::onRightGuess);
    return applied(writing.run, writing.write.update().after(answer));
  }

  /** Reports that the {@link UpdateEffect.WriteGuess} was not applied. */
  public UpdateEffect onGuessResult(GuessResult result, long nowNanos) {
    WritingGuess writing = expect(WritingGuess.class);
    if (result != GuessResult.NOT_SENT) {
      writing.cached.ifPresent(guesses::onWrongGuess);
    }
    Wanted used = writing.run.draft().used();
    Optional<Turn> claimed = writing.write.turn();
    if (result != GuessResult.CONFLICT) {
      return mustRead(used, claimed, /* mayGuess= */ false);
    }
    Turn lost =
        claimed.orElseGet(() ->
            new Turn(new RecordVersion(writing.start.unixMillis() * 1_000), /* holdMillis= */ 0));
    return mustRead(
        used,
        Optional.of(lost.afterLoss(nowNanos - writing.start.nanos())),
        /* mayGuess= */ claimed.isEmpty());
  }

  /** Continues after {@link UpdateEffect.MustRead}. More steps may have joined since then. */
  public UpdateEffect load(CombinedSteps steps, long nowNanos) {
    ReadDue due = expect(ReadDue.class);
    Wanted wanted = steps.wanted().and(due.needed);
    if (due.mayGuess && guesses.tryNearest(wanted)) {
      state = new Guessing(due, steps);
      return new UpdateEffect.ReadNearest(wanted);
    }
    state = new Loading(due, steps, nowNanos);
    KeyLoad load = new KeyLoad(key, steps, wanted, guesses);
    if (due.prefetchesMap) {
      load.prefetchMap();
    }
    return new UpdateEffect.Load(load);
  }

  /** Takes the result of {@link UpdateEffect.Load}. */
  public UpdateEffect onLoaded(LoadEffect.Loaded loaded) {
    Loading loading = expect(Loading.class);
    if (!loaded.run().draft().isChanged()) {
      state = IDLE;
      return new UpdateEffect.Finish(loaded.run().outcomes());
    }
    KeyDraft.Result update = loaded.run().draft().result();
    guesses.markUnknown(key);
    state = new Writing(loaded, update, loading);
    return new UpdateEffect.Write(update, loading.due.turn);
  }

  /** Reports that the load has ended with {@link LoadEffect.TooLarge}. */
  public UpdateEffect onTooLarge(KeyTooLargeException cause, long nowNanos) {
    Loading loading = expect(Loading.class);
    Wanted declared = loading.steps.wanted();
    if (loading.steps.count() > 1 || declared.and(loading.due.needed).equals(declared)) {
      return halve(loading, cause, nowNanos);
    }
    // What the step has used in an earlier run is only a hint, and may be more than it needs now.
    state = new ReadDue(Wanted.NOTHING, loading.due.turn);
    return load(loading.steps, nowNanos);
  }

  /**
   * Reports that the {@link UpdateEffect.Write} was rejected without effect, for example by a
   * quota.
   */
  public UpdateEffect onRejected(RuntimeException cause, long nowNanos) {
    return halve(expect(Writing.class).from, cause, nowNanos);
  }

  /** A step fails only for what it does itself, and not for the steps that it was combined with. */
  private UpdateEffect halve(Loading loading, RuntimeException cause, long nowNanos) {
    state = new ReadDue(Wanted.NOTHING, loading.due.turn);
    return loading.steps.count() > 1
        ? load(loading.steps.firstHalf(), nowNanos)
        : new UpdateEffect.Finish(List.of(new DraftRun.Outcome(Optional.of(cause))));
  }

  /** Reports that the {@link UpdateEffect.Write} was applied. */
  public UpdateEffect onApplied() {
    Writing writing = expect(Writing.class);
    return applied(writing.loaded.run(), writing.update.after());
  }

  /** Reports that the condition of {@code sent}, the {@link UpdateEffect.Write}, did not hold. */
  public UpdateEffect onConflict(Operation.UpdateKey sent, long nowNanos) {
    Writing writing = expect(Writing.class);
    Turn turn = sent.turn().afterLoss(nowNanos - writing.from.startNanos);
    state =
        new ReadDue(
            writing.loaded.needed(),
            Optional.of(turn),
            writing.loaded.run().hasExpiringFields(),
            /* mayGuess= */ false);
    return new UpdateEffect.Retry();
  }

  /** Abandons the attempt, because an effect has failed. A turn that is still unused is kept. */
  public void onFailure() {
    state =
        switch (state) {
          case Guessing guessing -> guessing.due;
          case Loading loading -> loading.due;
          default -> IDLE;
        };
  }

  private UpdateEffect mustRead(Wanted needed, Optional<Turn> turn, boolean mayGuess) {
    state = new ReadDue(needed, turn, /* prefetchesMap= */ false, mayGuess);
    return new UpdateEffect.MustRead();
  }

  private UpdateEffect applied(DraftRun run, LoadedKey after) {
    state = IDLE;
    guesses.remember(key, after);
    return new UpdateEffect.Finish(run.outcomes());
  }

  private <S extends State> S expect(Class<S> expected) {
    if (!expected.isInstance(state)) {
      throw new InvariantException(
          "this event needs the state %s, not %s"
              .formatted(expected.getSimpleName(), state.getClass().getSimpleName()));
    }
    return expected.cast(state);
  }
}
