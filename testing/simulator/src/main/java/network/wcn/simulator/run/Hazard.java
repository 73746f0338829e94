package network.wcn.simulator.run;

/**
 * A circumstance that a run has or lacks, whatever its schedule. Each run draws a few, because a
 * run with all of them would rarely get far with any (swarm testing).
 */
public enum Hazard {
  /** The network stays finalized at 0.7.0, and maps of a few fields get its range writes. */
  RANGE_WRITES(/* isKnownToFail= */ true),
  /** The clocks of some gateways are wrong by seconds or minutes. */
  WRONG_CLIENT_CLOCKS(/* isKnownToFail= */ false),
  /** The servers' clocks differ by a fraction of a second, as in all runs without commands. */
  SERVER_CLOCK_SKEW(/* isKnownToFail= */ false),
  /** The release is finalized during the run, and the gateways go on using the older hashes. */
  OLDER_HASHES(/* isKnownToFail= */ false),
  /** As {@link #OLDER_HASHES}, but the run begins with 0.7.0 finalized. */
  FORMAT_1_HEADERS(/* isKnownToFail= */ false),
  /** The release is finalized during the run, and each gateway learns of that in its own time. */
  LATE_GATEWAYS(/* isKnownToFail= */ false),
  /** One machine runs a release before the finalized one, and is upgraded late. */
  OLD_MACHINE(/* isKnownToFail= */ false),
  /** A namespace is handed over to a key space, and one operator never learns of that. */
  KEY_SPACES(/* isKnownToFail= */ false),
  /** A machine can call the others, but nobody can call it. */
  ONE_WAY_PARTITIONS(/* isKnownToFail= */ false),
  /** A machine is suspended, and its monotonic clock stands still. */
  SUSPENDED_MACHINES(/* isKnownToFail= */ false),
  /** Clients change the TTLs of records that replicas of the reference hold. */
  TTL_CHANGES_BESIDE_REFERENCE(/* isKnownToFail= */ false);

  private final boolean isKnownToFail;

  Hazard(boolean isKnownToFail) {
    this.isKnownToFail = isKnownToFail;
  }

  /** Returns whether the product breaks a guarantee under this hazard, as the README lists. */
  public boolean isKnownToFail() {
    return isKnownToFail;
  }
}
