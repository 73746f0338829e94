package network.wcn.simulator;

/** Thrown when a simulated run breaks a promise of the network. */
public final class SimulationException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  SimulationException(Promise broken, String how) {
    super("broken: " + broken + ". " + how);
  }

  static void require(boolean holds, Promise promise, String otherwise) {
    if (!holds) {
      throw new SimulationException(promise, otherwise);
    }
  }
}
