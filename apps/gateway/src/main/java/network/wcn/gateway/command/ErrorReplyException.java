package network.wcn.gateway.command;

import network.wcn.gateway.resp.Reply;

/** Ends a command with an error reply. The texts are those of Redis, where it has the error. */
final class ErrorReplyException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  ErrorReplyException(String text) {
    super(text, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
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

  Reply reply() {
    return new Reply.Failure(String.valueOf(getMessage()));
  }
}
