package network.wcn.domain.client;

import network.wcn.domain.operation.Refusal;

/** Why a client's request to a node failed; {@link RetryPolicy} then decides about a retry. */
public sealed interface AttemptFailure {
  /** The node refused the request. */
  record Refused(Refusal refusal) implements AttemptFailure {
    @Override
    public String toString() {
      if (refusal.isInvalid()) {
        return "refused: " + refusal.message().orElseThrow();
      }
      return "refused: " + refusal.code() + refusal.message().map(m -> " (" + m + ")").orElse("");
    }
  }

  /** The call or its connection broke; whether the node acted is unknown. */
  record Broken(String reason) implements AttemptFailure {
    @Override
    public String toString() {
      return reason;
    }
  }

  /** The node's answer does not fit the operation. */
  record Unreadable(String reason) implements AttemptFailure {
    @Override
    public String toString() {
      return "unreadable answer: " + reason;
    }
  }

  /** The node is rate limiting this client's requests for tokens. */
  record Throttled() implements AttemptFailure {
    @Override
    public String toString() {
      return "the node is rate limiting token requests for this client's key; reuse one"
          + " client for all calls, or wait";
    }
  }

  /** No answer came in time. */
  record Unanswered() implements AttemptFailure {
    @Override
    public String toString() {
      return "no answer in time";
    }
  }

  /** No link to any node is open. */
  record NobodyReachable() implements AttemptFailure {
    @Override
    public String toString() {
      return "no node is reachable";
    }
  }
}
