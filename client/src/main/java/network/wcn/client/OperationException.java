package network.wcn.client;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.operation.Refusal;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when an operation fails and the client stops retrying. {@link #kind} gives the reason.
 *
 * <p>A failed write may still have taken effect, because responses can be lost. Retrying it is
 * safe, unless it is a {@linkplain RecordHandle compare-and-set}.
 */
public final class OperationException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Why the last attempt failed, for metrics and exit statuses. */
  public enum Kind {
    /** The client may not use this namespace. */
    UNAUTHORIZED("Unauthorized"),
    /** The request exceeds a limit, so no node will accept it. */
    INVALID("Invalid"),
    /** Too few replicas could be reached. */
    NETWORK("Network"),
    /** The keyspace kept changing. */
    KEYSPACE_VERSION_MISMATCH("KeyspaceVersionMismatch"),
    /** A node reported an internal error. */
    INTERNAL("Internal"),
    /** The connection broke, or the response was malformed. */
    CONNECTION("Connection"),
    /** No node answered in time. */
    TIMEOUT("Timeout"),
    /** No node is connected; {@link OperationException#nodeFailures} says why. */
    NO_NODE("NoAvailableNodes"),
    /** This client has reached its limit of concurrent operations. */
    OVERLOADED("Overloaded"),
    /** This client was closed. */
    CLOSED("Closed"),
    /**
     * Nodes are rate limiting this client's operations, or its requests for private namespace
     * tokens.
     */
    THROTTLED("Throttled"),
    /**
     * A compare-and-set may have been applied, or may still be applied. The message gives the
     * cause.
     */
    UNKNOWN_OUTCOME("UnknownOutcome");

    private final String label;

    Kind(String label) {
      this.label = label;
    }

    /** Returns the name in metrics and reports. */
    public String label() {
      return label;
    }
  }

  private final Kind kind;
  private final int attempts;

  /** Null after deserialization. */
  private final transient @Nullable List<NodeFailure> nodeFailures;

  /** Null if no node has refused, and after deserialization. */
  private final transient @Nullable Refusal refusal;

  private OperationException(
      Kind kind,
      String message,
      int attempts,
      List<NodeFailure> nodeFailures,
      @Nullable Refusal refusal) {
    super(message);
    this.kind = kind;
    this.attempts = attempts;
    this.nodeFailures = List.copyOf(nodeFailures);
    this.refusal = refusal;
  }

  /** Creates an exception, for example to test how an application handles it. */
  public static OperationException of(
      Kind kind, String message, int attempts, List<NodeFailure> nodeFailures) {
    return new OperationException(kind, message, attempts, nodeFailures, null);
  }

  /** Creates an exception for an operation whose last attempt was refused. */
  public static OperationException refused(
      Kind kind, String message, int attempts, Refusal refusal) {
    return new OperationException(kind, message, attempts, List.of(), refusal);
  }

  /** Returns why the last attempt failed. */
  public Kind kind() {
    return kind;
  }

  /**
   * Returns how many requests were sent. It is 0 if the client rejected the operation or was
   * closed.
   */
  public int attempts() {
    return attempts;
  }

  /** Returns the refusal of the last attempt, if it was refused. Its kind can show a full disk. */
  public Optional<Refusal> refusal() {
    return Optional.ofNullable(refusal);
  }

  /** Returns why each node is not connected, for {@link Kind#NO_NODE}; otherwise an empty list. */
  public List<NodeFailure> nodeFailures() {
    return nodeFailures == null ? List.of() : nodeFailures;
  }
}
