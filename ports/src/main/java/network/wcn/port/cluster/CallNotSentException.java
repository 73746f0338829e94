package network.wcn.port.cluster;

/** Thrown when a transaction failed before it was sent, so it can never take effect. */
public final class CallNotSentException extends ChainException {
  private static final long serialVersionUID = 1L;

  public CallNotSentException(String message, Throwable cause) {
    super(message, cause);
  }

  /** Wraps {@code fault} to state that nothing was sent. */
  public static CallNotSentException before(ChainException fault) {
    return new CallNotSentException("nothing was sent: " + fault.getMessage(), fault);
  }
}
