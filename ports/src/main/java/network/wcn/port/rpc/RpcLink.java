package network.wcn.port.rpc;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import network.wcn.domain.Bytes;
import network.wcn.domain.Payload;
import network.wcn.domain.api.RpcMethod;
import network.wcn.port.time.Deadline;

/** Sends calls to one API of a peer, and reconnects automatically. Thread-safe. */
public interface RpcLink extends AutoCloseable {
  LinkTarget target();

  /**
   * Returns whether a call made now would be sent at once: connected, accepted by the peer, and the
   * peer not suspected dead.
   */
  boolean isOpen();

  /**
   * Returns why the link is not connected, if that is known. A refusal by the peer is reported
   * until the link opens or is refused again, because servers stop replying to peers that they
   * refuse.
   */
  default Optional<LinkException> lastFailure() {
    return Optional.empty();
  }

  /**
   * Returns the round-trip time that was measured last, or zero if there is none. Time limits of
   * calls should grow with it.
   */
  default Duration roundTrip() {
    return Duration.ZERO;
  }

  /**
   * Makes a unary call.
   *
   * <p>Never blocks. {@code outcome} is called exactly once, on a thread of the transport or on the
   * caller's. While the link is not open, it fails at once with {@link
   * LinkException.Kind#NOT_CONNECTED}.
   *
   * @param deadline when to give up with {@link LinkException.Kind#TIMEOUT}
   */
  void call(RpcMethod method, Bytes request, Deadline deadline, CallOutcome outcome);

  /** Makes a unary call. Only a link within a process can avoid encoding the request. */
  default void call(RpcMethod method, Payload request, Deadline deadline, CallOutcome outcome) {
    call(method, request.encoded(), deadline, outcome);
  }

  /** Makes a unary call and returns its answer; blocks, for use by virtual threads. */
  default Bytes callAndWait(RpcMethod method, Bytes request, Deadline deadline)
      throws InterruptedException {
    CompletableFuture<Bytes> answer = new CompletableFuture<>();
    call(method, request, deadline, CallOutcome.completing(answer));
    try {
      return answer.get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof LinkException fault) {
        throw fault;
      }
      throw new IllegalStateException("a call failed unexpectedly", e);
    }
  }

  /**
   * Opens a streaming call; blocks, for use by virtual threads.
   *
   * @throws LinkException if the link is not open or the call cannot begin before {@code deadline}
   */
  FrameStream open(RpcMethod method, Deadline deadline);

  /** Waits until the link is open, and returns whether it is. */
  boolean awaitOpen(Deadline deadline);

  /** Ends the connection and fails what is in flight; a second call does nothing. */
  @Override
  void close();
}
