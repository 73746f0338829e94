package network.wcn.app.db.service.commit;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import network.wcn.port.thread.FatalErrors;

/**
 * Answers the callers of synced batches, one batch at a time and in order. Only the thread of the
 * {@link GroupCommitter} calls it.
 *
 * <p>An answer encodes a response, or runs the next step of a coordinator in the same process. For
 * a large batch, a second thread does that while the committer writes the next batch.
 */
final class Responder implements AutoCloseable {
  /** A smaller batch is not worth waking a thread. Batches grow when the committer is busy. */
  static final int MIN_CALLERS_FOR_THREAD = 64;

  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().name("responder").factory());
  private CompletableFuture<Void> previous = CompletableFuture.allOf();

  /** Waits until the previous batch is answered, and then runs or starts {@code answers}. */
  void respond(int callerCount, Runnable answers) {
    previous.join();
    if (callerCount < MIN_CALLERS_FOR_THREAD) {
      answers.run();
    } else {
      previous = CompletableFuture.runAsync(FatalErrors.reporting(answers), thread);
    }
  }

  /** Waits until all callers have their answers. */
  @Override
  public void close() {
    thread.close();
  }
}
