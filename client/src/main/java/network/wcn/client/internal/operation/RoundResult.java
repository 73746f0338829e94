package network.wcn.client.internal.operation;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * How one attempt at a key's queued updates has ended.
 *
 * @param <R> the result of an update
 */
sealed interface RoundResult<R> {
  /** The first updates, at least one, have these completed results. The others stay queued. */
  record Finished<R>(List<CompletableFuture<R>> results) implements RoundResult<R> {}

  /** Another writer was first. Nothing was applied, and all updates stay queued. */
  record Conflict<R>() implements RoundResult<R> {}
}
