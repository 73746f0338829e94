package network.wcn.relay.protocol;

/** Refuses a connection. The client gets the message. */
public final class NotAdmittedException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final Reason reason;

  /** What was wrong; a label of the metric. */
  public enum Reason {
    TOKEN,
    CLOCK,
    AUDIENCE,
    PROJECT,
    ORIGIN
  }

  NotAdmittedException(Reason reason, String message) {
    super(message, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
    this.reason = reason;
  }

  public Reason reason() {
    return reason;
  }
}
