package network.wcn.gateway.request;

import java.util.function.Supplier;
import network.wcn.client.OperationException;
import network.wcn.gateway.resp.Reply;
import org.jspecify.annotations.Nullable;

/** Ends a command with an error reply. The texts are those of Redis, where it has the error. */
public final class ErrorReplyException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public ErrorReplyException(String text) {
    this(text, null);
  }

  private ErrorReplyException(String text, @Nullable OperationException cause) {
    super(text, cause, /* enableSuppression= */ false, /* writableStackTrace= */ false);
  }

  /** Returns the error for an atomic write, which says whether that may still take effect. */
  public static ErrorReplyException ofAtomicWrite(OperationException failure) {
    return new ErrorReplyException(
        failure.kind() == OperationException.Kind.CLOSED
            ? "UNKNOWN it is unknown whether the write was applied: the gateway is stopping"
            : textOf(failure, /* mayTakeEffect= */ false),
        failure);
  }

  /** Returns the error for a write of several steps that has failed after the first. */
  public static ErrorReplyException ofPartialWrite(RuntimeException failure) {
    return failure instanceof ErrorReplyException error && error.isUnknownOutcome()
        ? error
        : new ErrorReplyException(
            "UNKNOWN a part of the write may have been applied: " + failure.getMessage());
  }

  public static ErrorReplyException syntax() {
    return new ErrorReplyException("ERR syntax error");
  }

  public static ErrorReplyException argumentCount(String command) {
    return new ErrorReplyException("ERR wrong number of arguments for '" + command + "' command");
  }

  public static ErrorReplyException invalidExpiry(String command) {
    return new ErrorReplyException("ERR invalid expire time in '" + command + "' command");
  }

  public static ErrorReplyException wrongType() {
    return new ErrorReplyException(
        "WRONGTYPE Operation against a key holding the wrong kind of value");
  }

  /**
   * Runs one command of an atomic step. A refusal is thrown, so that the whole step is discarded.
   */
  public static Reply replyUnlessRefused(Supplier<Reply> command) {
    try {
      return command.get();
    } catch (ErrorReplyException e) {
      if (Unsupported.causeOf(e.reply()).isPresent()) {
        throw e;
      }
      return e.reply();
    }
  }

  /** Returns whether an atomic write may have been applied despite this error. */
  public boolean isUnknownOutcome() {
    return String.valueOf(getMessage()).startsWith("UNKNOWN ");
  }

  public Reply reply() {
    return new Reply.Failure(String.valueOf(getMessage()));
  }

  /** Returns the text of the error reply for an operation that the network has failed. */
  public static String textOf(OperationException failure, boolean mayTakeEffect) {
    return switch (failure.kind()) {
      case INVALID -> Unsupported.NETWORK.errorText(String.valueOf(failure.getMessage()));
      // Not TRYAGAIN, on which some clients repeat the command, nor ERR, which phpredis hides.
      case UNKNOWN_OUTCOME -> "UNKNOWN " + failure.getMessage();
      case UNAUTHORIZED -> "NOPERM the network refuses this namespace: " + failure.getMessage();
      case NETWORK,
          KEYSPACE_VERSION_MISMATCH,
          INTERNAL,
          CONNECTION,
          TIMEOUT,
          NO_NODE,
          OVERLOADED,
          CLOSED,
          THROTTLED ->
          "TRYAGAIN "
              + failure.getMessage()
              + (mayTakeEffect ? "; the write may still take effect" : "");
    };
  }
}
