package network.wcn.domain.draft;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs several functions on one draft, one after the other, so that one request stores all of their
 * changes. A function that throws changes nothing, and fails alone.
 *
 * @param outcomes one for each function that ran; the remaining ones did not fit into the request
 * @param missing present if more of the key has to be read. The rest of the run is then invalid
 */
public record DraftRun(KeyDraft draft, List<Outcome> outcomes, Optional<Wanted> missing) {
  /** A function's result, which is final once the draft is stored or known to be current. */
  public record Outcome(Optional<RuntimeException> failure) {}

  public DraftRun {
    outcomes = List.copyOf(outcomes);
  }

  /**
   * Runs as many of {@code functions} as fit, and at least one. The functions after one that misses
   * a field run too, so that one read can fetch the fields of all.
   */
  public static DraftRun of(
      Supplier<KeyDraft> drafts, List<? extends Consumer<KeyDraft>> functions) {
    KeyDraft draft = drafts.get();
    List<Outcome> outcomes = new ArrayList<>();
    for (Consumer<KeyDraft> function : functions) {
      Runnable undo = draft.savepoint();
      Optional<RuntimeException> failure = Optional.empty();
      try {
        function.accept(draft);
      } catch (RuntimeException e) {
        failure = Optional.of(e);
        undo.run();
      }
      if (draft.missing().isPresent()) {
        int missedFields = draft.missing().get().fields().size();
        if (missedFields == 0 || missedFields > draft.limits.stepFields()) {
          break;
        }
        continue;
      }
      if (!outcomes.isEmpty() && failure.orElse(null) instanceof KeyTooLargeException) {
        // Without the changes of the earlier functions, it may fit.
        return of(drafts, functions.subList(0, outcomes.size()));
      }
      try {
        draft.checkSize();
      } catch (KeyTooLargeException e) {
        return outcomes.isEmpty()
            ? new DraftRun(drafts.get(), List.of(new Outcome(Optional.of(e))), Optional.empty())
            : of(drafts, functions.subList(0, outcomes.size()));
      }
      outcomes.add(new Outcome(failure));
    }
    return new DraftRun(draft, draft.missing().isPresent() ? List.of() : outcomes, draft.missing());
  }

  /**
   * Returns how long to wait before this run is stored or reported. The time that it has used may
   * come from a clock that is ahead, and has certainly passed after that.
   */
  public Duration doubtAboutTime() {
    return draft.reads.doubtAboutTime();
  }

  /** Returns whether the expiry of fields may be what made this run's update conflict. */
  public boolean hasExpiringFields() {
    return draft.reads.isFirstFieldExpiring();
  }
}
