package network.wcn.port.cluster;

/** Thrown when the blockchain cannot be reached or returns an invalid response. */
@SuppressWarnings("deprecation") // The permitted subclass ChainFault is deprecated.
public sealed class ChainException extends RuntimeException
    permits ChainFault, CallNotSentException {
  private static final long serialVersionUID = 1L;

  public ChainException(String message) {
    super(message);
  }

  public ChainException(String message, Throwable cause) {
    super(message, cause);
  }
}
