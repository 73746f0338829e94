package network.wcn.port.rpc;

import java.time.Duration;
import network.wcn.domain.api.RpcMethod;

/**
 * Answers the remote calls that a server receives: those of one connection, or all calls of an API.
 * Calls of different connections may come on different threads at the same time.
 */
public interface CallHandler {
  /**
   * Serves a unary call. Must not block: it answers now, or keeps {@code call} and answers later
   * from any thread. If it throws, as decoders do on a broken request, the call has no answer.
   */
  void serve(InboundCall call);

  /**
   * Returns the time limit of a unary call, from its first byte to its response. A call that takes
   * longer is aborted. The caller may set a shorter deadline.
   */
  default Duration timeLimit(RpcMethod method) {
    return Duration.ofSeconds(10);
  }

  /** Serves a streaming call on a virtual thread of its own, which may block. */
  default void serveStream(InboundStream stream) {
    stream.frames().close();
  }
}
