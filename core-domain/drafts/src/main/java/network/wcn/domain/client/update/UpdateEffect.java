package network.wcn.domain.client.update;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.draft.DraftRun;
import network.wcn.domain.draft.KeyDraft;
import network.wcn.domain.draft.Wanted;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Turn;
import network.wcn.domain.operation.UpdateId;

/** What a {@link KeyUpdater} wants its driver to do next. */
public sealed interface UpdateEffect {
  /**
   * Send an update that was computed on a guess, and call {@link KeyUpdater#onGuessApplied} or
   * {@link KeyUpdater#onGuessResult}.
   */
  record WriteGuess(KeyDraft.Result update, Optional<Turn> turn) implements UpdateEffect {
    /** Returns the request to send; {@code id} must be new. */
    public Operation.UpdateKey request(UpdateId id) {
      return new Write(update, turn).request(id);
    }
  }

  /** Read this from the nearest replica, and call {@link KeyUpdater#onNearestRead}. */
  record ReadNearest(Wanted wanted) implements UpdateEffect {}

  /**
   * There is no guess at hand, or it has not helped. Call {@link KeyUpdater#load}, from a thread
   * that may wait.
   */
  record MustRead() implements UpdateEffect {}

  /**
   * Run {@code load} to its end, and call {@link KeyUpdater#onLoaded} or {@link
   * KeyUpdater#onTooLarge}.
   */
  record Load(KeyLoad load) implements UpdateEffect {}

  /**
   * Send an update that was computed on a read, and call {@link KeyUpdater#onApplied} or {@link
   * KeyUpdater#onConflict}.
   *
   * @param turn present if the previous attempt has conflicted
   */
  record Write(KeyDraft.Result update, Optional<Turn> turn) implements UpdateEffect {
    /** Returns the request to send; {@code id} must be new. */
    public Operation.UpdateKey request(UpdateId id) {
      Turn claimed = turn.orElseGet(() -> new Turn(id.time(), /* holdMillis= */ 0));
      return new Operation.UpdateKey(update.condition(), update.change(), id, claimed);
    }
  }

  /** Report the outcomes of the first steps, at least one. The others need another attempt. */
  record Finish(List<DraftRun.Outcome> outcomes) implements UpdateEffect {}

  /** Another writer was first, and nothing was applied. All steps need another attempt. */
  record Retry() implements UpdateEffect {}
}
