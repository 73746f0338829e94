package network.wcn.domain.client.update;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.InvariantException;
import network.wcn.domain.draft.DraftRun;
import network.wcn.domain.draft.KeyDraft;
import network.wcn.domain.draft.KeyTooLargeException;
import network.wcn.domain.draft.LoadedKey;
import network.wcn.domain.draft.Wanted;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Turn;
import network.wcn.domain.record.MapKey;

/**
 * Stores a client's queued updates of one key, one attempt at a time. Each event returns the next
 * effect. Not thread-safe.
 *
 * <p>An attempt first runs the steps on a guess of the key's state, which saves a read. If that
 * does not help, it loads the key and runs them again. After a conflict, the next attempt does not
 * guess, and claims a {@link Turn}.
 *
 * <pre>
 * state         event                           next state    effect
 * Idle          begin, a guess is changed       WritingGuess  WriteGuess
 * Idle          begin, otherwise                ReadDue       MustRead
 * WritingGuess  onGuessResult, applied          Idle          Finish
 * WritingGuess  onGuessResult, otherwise        ReadDue       MustRead
 * ReadDue       begin                           ReadDue       MustRead
 * ReadDue       load                            Loading       Load
 * Loading       onLoaded, the key is changed    Writing       Write
 * Loading       onLoaded, otherwise             Idle          Finish
 * Loading       onTooLarge, several steps       Loading       Load, for half of them
 * Loading       onTooLarge, one step            ReadDue       Finish, with a failure
 * Writing       onApplied                       Idle          Finish or DeleteLegacyTtl
 * Writing       onRejected                      as onTooLarge
 * Writing       onConflict                      ReadDue       Retry
 * Loading       onFailure                       ReadDue
 * any other     onFailure                       Idle
 * </pre>
 *
 * <p>An event in any other state throws {@link InvariantException}.
 */
public final class KeyUpdater {
  /** What became of a {@link UpdateEffect.WriteGuess}. */
  public enum GuessResult {
    APPLIED,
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

  private record WritingGuess(LoadedKey guess, DraftRun run, KeyDraft.Result update)
      implements State {}

  /**
   * The key has to be read before the steps run again.
   *
   * @param needed what their last run has used or missed
   * @param turn present after a conflict
   * @param prefetchesMap whether to look for a field that will outlive the next attempt
   */
  private record ReadDue(Wanted needed, Optional<Turn> turn, boolean prefetchesMap)
      implements State {
    ReadDue(Wanted needed, Optional<Turn> turn) {
      this(needed, turn, /* prefetchesMap= */ false);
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
    Optional<LoadedKey> guess = guesses.guess(key, now);
    if (guess.isEmpty()) {
      return mustRead(Wanted.NOTHING);
    }
    DraftRun run = steps.runOn(guess.get());
    if (run.missing().isPresent()) {
      return mustRead(run.missing().get());
    }
    if (!run.draft().isChanged()) {
      // Replicas verify a guess only as the condition of a write.
      return mustRead(run.draft().used());
    }
    KeyDraft.Result update = run.draft().result();
    guesses.markUnknown(key);
    state = new WritingGuess(guess.get(), run, update);
    return new UpdateEffect.WriteGuess(update);
  }

  /** Takes the result of {@link UpdateEffect.WriteGuess}. */
  public UpdateEffect onGuessResult(GuessResult result) {
    WritingGuess writing = expect(WritingGuess.class);
    return switch (result) {
      case APPLIED -> {
        guesses.onRightGuess(writing.guess);
        yield applied(writing.run, writing.update);
      }
      case CONFLICT, REFUSED -> {
        guesses.onWrongGuess(writing.guess);
        yield mustRead(writing.run.draft().used());
      }
      case NOT_SENT -> mustRead(writing.run.draft().used());
    };
  }

  /** Continues after {@link UpdateEffect.MustRead}. More steps may have joined since then. */
  public UpdateEffect load(CombinedSteps steps, long nowNanos) {
    ReadDue due = expect(ReadDue.class);
    state = new Loading(due, steps, nowNanos);
    KeyLoad load = new KeyLoad(key, steps, steps.wanted().and(due.needed), guesses);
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
    return halve(expect(Loading.class), cause, nowNanos);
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
    return applied(writing.loaded.run(), writing.update);
  }

  /** Reports that the condition of {@code sent}, the {@link UpdateEffect.Write}, did not hold. */
  public UpdateEffect onConflict(Operation.UpdateKey sent, long nowNanos) {
    Writing writing = expect(Writing.class);
    Turn turn = sent.turn().afterLoss(nowNanos - writing.from.startNanos);
    state =
        new ReadDue(
            writing.loaded.needed(), Optional.of(turn), writing.loaded.run().hasExpiringFields());
    return new UpdateEffect.Retry();
  }

  /** Abandons the attempt, because an effect has failed. A turn that is still unused is kept. */
  public void onFailure() {
    state = state instanceof Loading loading ? loading.due : IDLE;
  }

  private UpdateEffect mustRead(Wanted needed) {
    state = new ReadDue(needed, Optional.empty());
    return new UpdateEffect.MustRead();
  }

  private UpdateEffect applied(DraftRun run, KeyDraft.Result update) {
    state = IDLE;
    update
        .after()
        .ifPresentOrElse(after -> guesses.remember(key, after), () -> guesses.markUnknown(key));
    UpdateEffect.Finish finish = new UpdateEffect.Finish(run.outcomes());
    return update.replacesLegacyTtl() ? new UpdateEffect.DeleteLegacyTtl(finish) : finish;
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
