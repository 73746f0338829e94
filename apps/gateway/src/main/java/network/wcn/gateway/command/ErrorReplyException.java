package network.wcn.gateway.command;

import java.util.function.Supplier;
import network.wcn.client.OperationException;
import network.wcn.gateway.resp.Reply;
import org.jspecify.annotations.Nullable;

/** Ends a command with an error reply. The texts are those of Redis, where it has the error. */
final class ErrorReplyException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  ErrorReplyException(String text) {
    this(text, null);
  }

  private ErrorReplyException(String text, @Nullable OperationException cause) {
    super(text, cause, /* enableSuppression= */ false, /* writableStackTrace= */ false);
  }

  /** Returns the error for an atomic write, which says whether that may still take effect. */
  static ErrorReplyException ofAtomicWrite(OperationException failure) {
    return new ErrorReplyException(
        failure.kind() == OperationException.Kind.CLOSED
            ? "UNKNOWN it is unknown whether the write was applied: the gateway is stopping"
            : Action.Work.errorOf(failure, /* mayTakeEffect= */ false),
        failure);
  }

  static ErrorReplyException syntax() {
    return new ErrorReplyException("ERR syntax error");
  }

  static ErrorReplyException argumentCount(String command) {
    return new ErrorReplyException("ERR wrong number of arguments for '" + command + "' command");
  }

  static ErrorReplyException invalidExpiry(String command) {
    return new ErrorReplyException("ERR invalid expire time in '" + command + "' command");
  }

  static ErrorReplyException wrongType() {
    return new ErrorReplyException(
        "WRONGTYPE Operation against a key holding the wrong kind of value");
  }

  /**
   * Runs one command of an atomic step. A refusal is thrown, so that the whole step is discarded.
   */
  static Reply replyUnlessRefused(Supplier<Reply> command) {
    try {
      return command.get();
    } catch (ErrorReplyException e) {
      if (Unsupported.causeOf(e.reply()).isPresent()) {
        throw e;
      }
      return e.reply();
    }
  }

  Reply reply() {
    return new Reply.Failure(String.valueOf(getMessage()));
  }
}
