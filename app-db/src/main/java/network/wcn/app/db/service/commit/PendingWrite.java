package network.wcn.app.db.service.commit;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.replication.GuardedWrite;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.port.storage.Merge;
import network.wcn.port.time.Deadline;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A queued write. {@code outcome} is called once, with the refusal if one of the merges failed.
 *
 * @param guarded a write whose merges are not known until it is decided
 * @param original the write as submitted, if these merges are the result of deciding or admitting
 *     it
 */
record PendingWrite(
    List<Merge> merges,
    @Nullable Guarded guarded,
    long bytes,
    boolean isBulk,
    Deadline deadline,
    Consumer<Optional<Refusal>> outcome,
    @Nullable PendingWrite original) {

  private static final Logger log = LoggerFactory.getLogger(PendingWrite.class);

  record Guarded(GuardedWrite write, Consumer<StorageResponse> answer) {}

  PendingWrite resolvedTo(List<Merge> resolved, Consumer<Optional<Refusal>> newOutcome) {
    return new PendingWrite(resolved, null, bytes, isBulk, deadline, newOutcome, this);
  }

  /** Returns the write as its caller submitted it, so that it can be evaluated again. */
  PendingWrite submitted() {
    return Objects.requireNonNullElse(original, this);
  }

  void refuse(Refusal why) {
    answer(Optional.of(why));
  }

  void answer(Optional<Refusal> why) {
    try {
      outcome.accept(why);
    } catch (RuntimeException bug) {
      // If one callback fails, the others must still be called.
      log.error("The outcome of a write could not be delivered", bug);
    }
  }
}
