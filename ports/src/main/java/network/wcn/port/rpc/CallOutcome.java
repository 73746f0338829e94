package network.wcn.port.rpc;

import java.util.concurrent.CompletableFuture;
import network.wcn.domain.Bytes;
import network.wcn.domain.Payload;

/**
 * Receives the result of a remote call: an answer or a failure, exactly once. It must not block.
 */
public interface CallOutcome {
  void answered(Bytes response);

  /** Receives a response from this process, which may not have been encoded. */
  default void answered(Payload response) {
    answered(response.encoded());
  }

  /**
   * Called when the call fails without a response; whether the peer acted on the request is
   * unknown.
   */
  void failed(LinkException fault);

  /**
   * Returns a callback that completes {@code answer} with the response, or with the {@link
   * LinkException}.
   */
  static CallOutcome completing(CompletableFuture<Bytes> answer) {
    return new CallOutcome() {
      @Override
      public void answered(Bytes response) {
        answer.complete(response);
      }

      @Override
      public void failed(LinkException fault) {
        answer.completeExceptionally(fault);
      }
    };
  }
}
