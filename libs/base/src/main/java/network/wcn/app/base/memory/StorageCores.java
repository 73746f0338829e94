package network.wcn.app.base.memory;

/** The number of cores by which a database sizes its thread pools. */
public final class StorageCores {
  /** The pools share one disk, and compactions one rate limit, so more threads would only wait. */
  public static final int MAX = 16;

  private StorageCores() {}

  /** Returns the cores of the machine or container, but at most {@value #MAX}. */
  public static int count() {
    return Math.min(Runtime.getRuntime().availableProcessors(), MAX);
  }
}
