package network.wcn.gateway.lua;

/** A script does not compile. The message is an error reply. */
public final class InvalidScriptException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  InvalidScriptException(String reason) {
    super("ERR " + reason);
  }
}
