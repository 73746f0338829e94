package network.wcn.relay.delivery;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import network.wcn.domain.Backoff;
import network.wcn.relay.rules.Refusal;
import network.wcn.relay.rules.RefusedException;

/**
 * Retries the steps of a request with backoff while the network is failing, until a deadline. The
 * SDKs tolerate a late reply, but an error crashes the program that uses them.
 */
final class RequestRetrier {
  private static final Backoff BACKOFF = new Backoff(Relay.TICK, Duration.ofSeconds(2));

  private final Timers timers;
  private final long deadlineNanos;

  /**
   * @param arrivedAtNanos when the request arrived
   */
  RequestRetrier(Context context, long arrivedAtNanos) {
    this.timers = context.timers();
    this.deadlineNanos = arrivedAtNanos + context.options().maxHold().toNanos();
  }

  <T> CompletableFuture<T> retry(Supplier<CompletableFuture<T>> step) {
    return attempt(step, 1);
  }

  private <T> CompletableFuture<T> attempt(Supplier<CompletableFuture<T>> step, int number) {
    return step.get()
        .exceptionallyCompose(failure -> {
          RefusedException refusal = Futures.refusalOf(failure);
          return refusal.kind() == Refusal.STORAGE && timers.nanos() < deadlineNanos
              ? timers.after(BACKOFF.after(number)).thenCompose(_ -> attempt(step, number + 1))
              : CompletableFuture.failedFuture(refusal);
        });
  }
}
