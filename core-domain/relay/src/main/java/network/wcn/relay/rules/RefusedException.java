package network.wcn.relay.rules;

/** Thrown to fail a request. The kind and the message are sent to the client. */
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
