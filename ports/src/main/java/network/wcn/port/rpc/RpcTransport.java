package network.wcn.port.rpc;

import java.util.List;

/**
 * Carries calls between nodes, databases and clients: starts servers, and connects to them.
 *
 * <p>A transport owns one identity, its threads and its sockets. It hides whether calls have their
 * own streams or share one. Callbacks come on the transport's threads, several at a time, and must
 * not block; they may make further calls.
 */
public interface RpcTransport extends AutoCloseable {
  /**
   * Starts to serve.
   *
   * @param services one for each API, told apart by {@link RpcService#api()}
   * @throws LinkException of kind {@link LinkException.Kind#BIND} if the port is taken
   */
  RpcServer serve(ServerSettings settings, List<RpcService> services);

  /** Begins to connect to one API of a peer and keeps trying until the link is closed. */
  RpcLink dial(LinkTarget target, LinkSettings settings);

  /**
   * Like {@link #dial}, but the link may have a connection for each of the transport's threads, so
   * that calls need no hand-off between threads. Use it for a peer that gets a large part of all
   * calls.
   */
  default RpcLink dialPerThread(LinkTarget target, LinkSettings settings) {
    return dial(target, settings);
  }

  /**
   * Applies {@code fence} to all connections in both directions, and closes those that it refuses.
   * Call this again with the same fence whenever it has become stricter. The default does nothing,
   * which is right only if all peers run in this process.
   */
  default void addFence(PeerFence fence) {}

  /** Stops applying {@code fence}. */
  default void removeFence(PeerFence fence) {}

  /** Closes every server and link; a second call does nothing. */
  @Override
  void close();
}
