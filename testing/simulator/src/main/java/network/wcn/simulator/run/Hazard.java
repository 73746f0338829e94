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
  TTL_CHANGES_BESIDE_REFERENCE(/* isKnownToFail= */ false),

  /** While commands run under random faults, one database's clock is wrong by minutes or days. */
  WRONG_DATABASE_CLOCK(/* isKnownToFail= */ false),

  /** Commands under random faults have a maximum TTL, and each gateway has its own default TTL. */
  DEFAULT_TTLS(/* isKnownToFail= */ false),

  /** Under random faults, another database is down several times a second, so that all differ. */
  SHIFTING_QUORUMS(/* isKnownToFail= */ false),

  /** Under random faults, some plain writes of fields fail after reaching one replica. */
  ABANDONED_WRITES(/* isKnownToFail= */ false),

  /**
   * In a finalized network, an absent replica ends repair calls without a reply, as under overload.
   */
  UNANSWERED_REPAIRS(/* isKnownToFail= */ false);

  private final boolean isKnownToFail;

  Hazard(boolean isKnownToFail) {
    this.isKnownToFail = isKnownToFail;
  }

  /** Returns whether the product breaks a guarantee under this hazard, as the README lists. */
  public boolean isKnownToFail() {
    return isKnownToFail;
  }
}
