package network.wcn.client.internal;

import java.util.List;
import java.util.stream.Collectors;
import network.wcn.client.NodeFailure;
import network.wcn.client.OperationException;
import network.wcn.client.OperationException.Kind;
import network.wcn.domain.client.AttemptFailure;
import network.wcn.domain.operation.Refusal;
import network.wcn.port.rpc.LinkException;

/** Creates the exceptions that operations fail with. */
public final class Failures {
  private static final String UNKNOWN_OUTCOME = "it is unknown whether the write was applied: ";

  private Failures() {}

  /** Returns the failure of an operation that the client itself refused or ended. */
  public static OperationException of(Kind kind, String message) {
    return OperationException.of(kind, message, 0, List.of());
  }

  public static OperationException of(AttemptFailure last, int attempts) {
    String message = last + (attempts > 1 ? ", after " + attempts + " attempts" : "");
    return of(kindOf(last), message, attempts, last);
  }

  private static OperationException of(
      Kind kind, String message, int attempts, AttemptFailure last) {
    return last instanceof AttemptFailure.Refused(Refusal refusal)
        ? OperationException.refused(kind, message, attempts, refusal)
        : OperationException.of(kind, message, attempts, List.of());
  }

  public static OperationException unknownOutcome(AttemptFailure last, int attempts) {
    return of(Kind.UNKNOWN_OUTCOME, UNKNOWN_OUTCOME + last, attempts, last);
  }

  public static OperationException unknownOutcome(String cause, int attempts) {
    return OperationException.of(
        Kind.UNKNOWN_OUTCOME, UNKNOWN_OUTCOME + cause, attempts, List.of());
  }

  public static OperationException noNode(
      String summary, int attempts, List<NodeFailure> failures) {
    String causes = failures.stream().map(NodeFailure::toString).collect(Collectors.joining("; "));
    String message = failures.isEmpty() ? summary : summary + ": " + causes;
    return OperationException.of(Kind.NO_NODE, message, attempts, failures);
  }

  /** Returns whether {@code failure} is of a kind with which a quota or a full disk refuses. */
  public static boolean mayBeLackOfSpace(Throwable failure) {
    return failure instanceof OperationException e
        && (e.kind() == Kind.INVALID || e.kind() == Kind.INTERNAL);
  }

  public static Kind kindOf(AttemptFailure failure) {
    return switch (failure) {
      case AttemptFailure.Refused(Refusal refusal) -> kindOf(refusal);
      case AttemptFailure.Broken unused -> Kind.CONNECTION;
      case AttemptFailure.Unreadable unused -> Kind.CONNECTION;
      case AttemptFailure.Throttled unused -> Kind.THROTTLED;
      case AttemptFailure.Unanswered unused -> Kind.TIMEOUT;
      case AttemptFailure.NobodyReachable unused -> Kind.NO_NODE;
    };
  }

  private static Kind kindOf(Refusal refusal) {
    if (refusal.isInvalid()) {
      return Kind.INVALID;
    }
    if (refusal.isThrottled()) {
      return Kind.THROTTLED;
    }
    if (refusal.isNetwork()) {
      return Kind.NETWORK;
    }
    return switch (refusal.code()) {
      case INTERNAL -> Kind.INTERNAL;
      case UNAUTHORIZED -> Kind.UNAUTHORIZED;
      case KEYSPACE_VERSION_MISMATCH -> Kind.KEYSPACE_VERSION_MISMATCH;
    };
  }

  public static AttemptFailure failureOf(LinkException fault) {
    return fault.kind() == LinkException.Kind.TIMEOUT
        ? new AttemptFailure.Unanswered()
        : new AttemptFailure.Broken(fault.kind().metricName() + ": " + fault.getMessage());
  }
}
