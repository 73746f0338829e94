package network.wcn.client;

import java.time.Duration;
import java.util.Optional;
import network.wcn.domain.client.AttemptFailure;
import network.wcn.domain.operation.Operation;

/**
 * Receives the result of each request that a client sends, for tracing or metrics.
 *
 * <p>A dedicated thread calls the observer in order, shortly after each request. The observer may
 * block, throw or close the client without delaying any operation. If it falls far behind,
 * notifications are dropped.
 */
@FunctionalInterface
public interface AttemptObserver {
  /**
   * Called when a request to a node has completed.
   *
   * @param took time from sending the request to its end
   * @param failure why the request failed; empty if the node served it
   */
  void attempted(
      ClientNode node, Operation operation, Duration took, Optional<AttemptFailure> failure);
}
