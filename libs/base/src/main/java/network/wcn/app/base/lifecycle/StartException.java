package network.wcn.app.base.lifecycle;

/**
 * Thrown when a server cannot start although its settings are valid: a port is taken, for example.
 */
public final class StartException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public StartException(String message, Throwable cause) {
    super(message, cause);
  }

  public StartException(String message) {
    super(message);
  }
}
