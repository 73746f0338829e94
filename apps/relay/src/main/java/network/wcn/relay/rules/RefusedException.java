package network.wcn.relay.rules;

/** Ends a request. The client gets its kind and its message. */
public final class RefusedException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final Refusal kind;

  public RefusedException(Refusal kind, String reason) {
    super(reason, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
    this.kind = kind;
  }

  public Refusal kind() {
    return kind;
  }
}
