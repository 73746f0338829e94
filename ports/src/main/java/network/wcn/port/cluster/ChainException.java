package network.wcn.port.cluster;

/** Thrown when the blockchain cannot be reached or returns an invalid response. */
public sealed class ChainException extends RuntimeException permits CallNotSentException {
  private static final long serialVersionUID = 1L;

  public ChainException(String message) {
    super(message);
  }

  public ChainException(String message, Throwable cause) {
    super(message, cause);
  }
}
