package network.wcn.port.rpc;

import network.wcn.domain.Bytes;
import network.wcn.domain.Payload;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.identity.PeerId;
import network.wcn.port.time.Deadline;

/**
 * A call that a server has received and must answer. Only the first call of {@code answer} or
 * {@code fail} has an effect.
 */
public interface InboundCall {
  PeerId peer();

  /** Returns a value that is equal for the calls of one connection, for use as a key. */
  default Object connection() {
    return peer();
  }

  RpcMethod method();

  Bytes request();

  /** Returns the request, without encoding it if it comes from this process. */
  default Payload payload() {
    return request();
  }

  /** Returns the caller's deadline. Work that is unfinished by then can be dropped. */
  Deadline deadline();

  /**
   * Returns whether the caller is known to have given up before the deadline. May be called from
   * any thread.
   */
  default boolean isAbandoned() {
    return false;
  }

  /** Sends the answer; may be called from any thread and never blocks. */
  void answer(Bytes response);

  /**
   * Sends the response, and runs {@code whenSent} once the response has left the send queue or was
   * dropped. The callback runs exactly once, on any thread, and must not block.
   */
  default void answer(Bytes response, Runnable whenSent) {
    answer(response);
    whenSent.run();
  }

  /** Sends the response, and encodes it unless the caller is in this process. */
  default void answer(Payload response) {
    answer(response.encoded());
  }

  /** Like {@link #answer(Bytes, Runnable)}, for a response that may not need to be encoded. */
  default void answer(Payload response, Runnable whenSent) {
    answer(response.encoded(), whenSent);
  }

  /** Ends the call without an answer, as for a request that cannot be decoded. */
  void fail();
}
