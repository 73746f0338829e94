package network.wcn.client.internal;

import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Hands results over from the transport's threads to the application's. */
public final class Futures {
  private static final ThreadFactory CALLBACK_THREADS =
      Thread.ofVirtual().name("wcn-client-callback").factory();

  /** Runs each task on its own virtual thread, so that a blocking task delays no other. */
  public static final Executor CALLBACKS =
      task -> CALLBACK_THREADS.newThread(withContext(task)).start();

  /** Static, like the thread-local context that it propagates. */
  private static volatile UnaryOperator<Runnable> propagation = UnaryOperator.identity();

  private Futures() {}

  /**
   * Waits for a result, or throws the cause of its failure.
   *
   * @throws CancellationException if the thread is interrupted, whose flag stays set
   */
  public static <T extends @Nullable Object> T await(CompletableFuture<T> future) {
    try {
      return future.get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RuntimeException cause) {
        cause.addSuppressed(new CallerTraceException());
        throw cause;
      }
      throw new IllegalStateException("an operation failed unexpectedly", e.getCause());
    } catch (InterruptedException unused) {
      Thread.currentThread().interrupt();
      throw new CancellationException("interrupted while waiting");
    }
  }

  /**
   * Records the caller's stack trace, because the failure itself has that of a transport thread.
   */
  private static final class CallerTraceException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    CallerTraceException() {
      super("called from here");
    }
  }

  /** Sets how tasks of {@link #CALLBACKS} inherit the tracing context of the submitting thread. */
  public static void propagateContextWith(UnaryOperator<Runnable> wrapper) {
    propagation = wrapper;
  }

  /** Returns the exception that a stage of a future has thrown. */
  public static Throwable unwrap(Throwable failure) {
    return failure instanceof CompletionException && failure.getCause() != null
        ? failure.getCause()
        : failure;
  }

  /** Returns {@code task} with the tracing context of the current thread. */
  public static Runnable withContext(Runnable task) {
    return propagation.apply(task);
  }
}
