package network.wcn.gateway.lua;

/** Ends a script, whose writes must then be discarded. The script cannot catch it. */
public final class ScriptAbortedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final boolean isLimit;

  private ScriptAbortedException(String subject, boolean isLimit) {
    super(subject, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
    this.isLimit = isLimit;
  }

  /** {@code event} is a clause, such as "the script was killed". */
  static ScriptAbortedException limit(String event) {
    return new ScriptAbortedException(event, /* isLimit= */ true);
  }

  /** {@code feature} is a noun phrase. */
  static ScriptAbortedException unsupported(String feature) {
    return new ScriptAbortedException(feature, /* isLimit= */ false);
  }

  /** Returns true if the script reached a limit, and false if it used a missing Lua feature. */
  public boolean isLimit() {
    return isLimit;
  }
}
