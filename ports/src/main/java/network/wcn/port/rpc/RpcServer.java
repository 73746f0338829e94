package network.wcn.port.rpc;

import network.wcn.port.time.Deadline;

/** Controls a running server, which answers other processes' calls on one port. */
public interface RpcServer extends AutoCloseable {
  /** Returns the bound UDP port, which is useful if port 0 was requested. */
  int port();

  /**
   * Stops accepting connections and calls, and returns whether the running calls finished in time.
   */
  boolean drain(Deadline deadline);

  /** Ends every connection at once; a second call does nothing. */
  @Override
  void close();
}
