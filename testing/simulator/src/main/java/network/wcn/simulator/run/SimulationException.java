package network.wcn.simulator.run;

import org.jspecify.annotations.Nullable;

/** Thrown when a simulated run violates a guarantee of the network. */
public final class SimulationException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final Guarantee guarantee;

  public SimulationException(Guarantee broken, String details) {
    this(broken, details, null);
  }

  public SimulationException(Guarantee broken, String details, @Nullable Throwable cause) {
    super("broken: " + broken + ". " + details, cause);
    this.guarantee = broken;
  }

  public Guarantee guarantee() {
    return guarantee;
  }

  public static void require(boolean holds, Guarantee guarantee, String details) {
    if (!holds) {
      throw new SimulationException(guarantee, details);
    }
  }
}
