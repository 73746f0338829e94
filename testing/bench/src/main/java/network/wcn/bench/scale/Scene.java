package network.wcn.bench.scale;

import java.time.Duration;
import network.wcn.bench.compare.Machines;

/** A network of which some machines really run. */
interface Scene extends AutoCloseable {
  /** Returns the machines that run. */
  Machines machines();

  /** Makes so many operations a second for each machine of the network; blocks. */
  void load(Arrivals arrivals, Workload workload, int rate, Duration duration);

  /** Starts a migration that lasts until the end, and returns whether this scene can. */
  boolean tryStartMigration() throws InterruptedException;

  @Override
  void close();
}
