package network.wcn.app.base.command;

/** Ends a command with {@link ExitStatus#FAILED} that has said already why it did nothing. */
public final class NotDoneException extends RuntimeException {
  private static final long serialVersionUID = 1L;
}
