package network.wcn.bench.load;

import java.time.Duration;
import java.util.List;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;

/** Carries the operations of a benchmark's callers to servers. Safe for use by many threads. */
public sealed interface LoadClient extends AutoCloseable permits ServerLinks, JavaClient {
  /**
   * Makes an operation and waits for its answer; for virtual threads.
   *
   * @throws CallFailedException if it has none
   */
  Answer ask(Operation operation);

  /** Returns the addresses of the servers that are known to have no connection. */
  List<String> unreachable();

  /**
   * Returns a client on the same connections that gives up a call after {@code timeout}, if it can.
   */
  LoadClient withCallTimeout(Duration timeout);

  /** Fails what is under way and closes every connection. */
  @Override
  void close();
}
