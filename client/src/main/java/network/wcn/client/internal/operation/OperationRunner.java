package network.wcn.client.internal.operation;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import network.wcn.client.OperationException;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;

/**
 * Executes the operations of a namespace.
 *
 * @param begin starts an operation; its future fails with {@link OperationException}
 * @param beginNearest like {@code begin}, but lets the nearest replica answer a read
 * @param maxInFlight how many operations may run at once
 * @param updates empty if the namespace does not support compare-and-set
 * @param takesBatches whether several operations can be sent in one call; false if the client calls
 *     the replicas itself
 */
public record OperationRunner(
    Function<Operation, CompletableFuture<Answer>> begin,
    Function<Operation, CompletableFuture<Answer>> beginNearest,
    int maxInFlight,
    Optional<UpdateQueues> updates,
    boolean takesBatches) {

  /** Creates a runner that treats nearest reads like any other operation. */
  public OperationRunner(
      Function<Operation, CompletableFuture<Answer>> begin,
      int maxInFlight,
      Optional<UpdateQueues> updates,
      boolean takesBatches) {
    this(begin, begin, maxInFlight, updates, takesBatches);
  }

  OperationRunner withNearestReads() {
    return beginningWith(beginNearest);
  }

  /** Returns a runner that passes every operation to {@code other}. */
  OperationRunner beginningWith(Function<Operation, CompletableFuture<Answer>> other) {
    return new OperationRunner(other, other, maxInFlight, updates, takesBatches);
  }
}
