package network.wcn.bench.load;

/** A call had no answer or was refused; the message says why. */
public final class CallFailedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  CallFailedException(String reason) {
    super(reason, null, false, false);
  }
}
