package network.wcn.client.internal.operation;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;

/**
 * Holds back the operations of {@code Records.batch} until all are known, and then sends them
 * together. Thread-safe.
 */
final class CallQueue {
  private final OperationRunner network;

  @GuardedBy("this")
  private final List<Queued> queued = new ArrayList<>();

  @GuardedBy("this")
  private boolean isClosed;

  private record Queued(Operation operation, CompletableFuture<Answer> result) {}

  CallQueue(OperationRunner network) {
    this.network = network;
  }

  /**
   * Returns a runner that queues operations here. Once the queue is closed, it runs them directly.
   */
  OperationRunner runner() {
    return network.beginningWith(this::add);
  }

  private CompletableFuture<Answer> add(Operation operation) {
    synchronized (this) {
      if (!isClosed) {
        queued.add(new Queued(operation, new CompletableFuture<>()));
        return queued.getLast().result;
      }
    }
    return network.begin().apply(operation);
  }

  private synchronized List<Queued> close() {
    isClosed = true;
    return List.copyOf(queued);
  }

  /** Sends all queued operations. The future completes when each has succeeded or failed. */
  CompletableFuture<?> send() {
    return Batch.run(
        close(),
        network.maxInFlight(),
        each ->
            network
                .begin()
                .apply(each.operation)
                .handle((answer, failure) ->
                    failure == null
                        ? each.result.complete(answer)
                        : each.result.completeExceptionally(failure)));
  }

  /** Fails all queued operations without sending them. */
  void discard(RuntimeException cause) {
    close().forEach(each -> each.result.completeExceptionally(cause));
  }
}
