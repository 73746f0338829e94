package network.wcn.simulator.command;

/** Ends a {@link Step} that got no reply which the model knows, as faults allow. */
final class StepFailedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final boolean isUnknownOutcome;

  /** Unless the outcome is unknown, an atomic step has changed nothing. */
  StepFailedException(String error, boolean isUnknownOutcome) {
    super(error, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
    this.isUnknownOutcome = isUnknownOutcome;
  }

  boolean isUnknownOutcome() {
    return isUnknownOutcome;
  }
}
