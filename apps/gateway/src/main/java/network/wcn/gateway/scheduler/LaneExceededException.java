package network.wcn.gateway.scheduler;

/**
 * Discards a run that needs more than its lane allows. It must reach {@link ScriptJob#repeat}, so
 * that the command gives up its key and its memory before it waits.
 */
public final class LaneExceededException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final Lane needed;

  LaneExceededException(Lane needed) {
    super(null, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
    this.needed = needed;
  }

  Lane needed() {
    return needed;
  }
}
