package network.wcn.gateway.lua;

/** Ends a script, whose writes must then be discarded. The script cannot catch it. */
public final class ScriptAbortedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Why a script was ended. */
  public enum Kind {
    /** It reached a limit. The message is a clause, such as "the script was killed". */
    LIMIT,
    /** It used a missing feature. The message is a noun phrase. */
    UNSUPPORTED,
    /** It could not wait for its turn, and can be sent again. The message is a clause. */
    BUSY
  }

  private final Kind kind;

  public ScriptAbortedException(Kind kind, String message) {
    super(message, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
    this.kind = kind;
  }

  public static ScriptAbortedException limit(String event) {
    return new ScriptAbortedException(Kind.LIMIT, event);
  }

  static ScriptAbortedException nestedTooDeeply() {
    return limit("the script nested calls, patterns or data too deeply");
  }

  public Kind kind() {
    return kind;
  }
}
