package network.wcn.client.internal.operation;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import network.wcn.client.internal.Futures;

/** Tells when a future takes too long. A simulation replaces it, to use its own time. */
@FunctionalInterface
public interface TimeoutTimer {
  /** Runs {@code action} unless {@code future} completes within {@code timeout}. Never blocks. */
  void onTimeout(CompletableFuture<?> future, Duration timeout, Runnable action);

  /** Blocks for {@code time}. */
  default void await(Duration time) {
    if (time.isPositive()) {
      CompletableFuture<Boolean> passed = new CompletableFuture<>();
      onTimeout(passed, time, () -> passed.complete(true));
      boolean unused = Futures.await(passed);
    }
  }

  /** Returns the timer that uses real time. */
  static TimeoutTimer system() {
    return (future, timeout, action) -> {
      var unused =
          future
              .copy()
              .orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS)
              .whenComplete((result, failure) -> {
                if (!future.isDone()) {
                  action.run();
                }
              });
    };
  }
}
