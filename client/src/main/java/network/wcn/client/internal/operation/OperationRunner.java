package network.wcn.client.internal.operation;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import network.wcn.client.OperationException;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;

/**
 * Carries out the operations of a namespace.
 *
 * @param begin starts one; its future fails with {@link OperationException}
 * @param maxInFlight how many may run at once
 * @param updates absent where there are no conditional writes
 * @param takesBatches false where the client calls the replicas itself
 */
public record OperationRunner(
    Function<Operation, CompletableFuture<Answer>> begin,
    int maxInFlight,
    Optional<UpdateQueues> updates,
    boolean takesBatches) {}
