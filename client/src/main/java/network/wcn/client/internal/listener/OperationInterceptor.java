package network.wcn.client.internal.listener;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;

/** Surrounds each operation of a client, including all its attempts. */
@FunctionalInterface
public interface OperationInterceptor {
  /** Calls {@code begin} once, and returns a future with the same result. Must not block. */
  CompletableFuture<Answer> intercept(
      Operation operation, Supplier<CompletableFuture<Answer>> begin);
}
