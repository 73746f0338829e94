package network.wcn.domain.repair;

import java.util.Optional;
import network.wcn.domain.record.GcCutoff;
import network.wcn.domain.record.Retention;
import network.wcn.domain.replica.ReferenceOrigin;

/**
 * The database's side of repair: decides how far GC may go, which node runs the repairs, and when
 * the database has to catch up.
 *
 * <p>{@link #tick} computes the GC cutoff from the {@link GcClock} and the {@link RepairHistory}.
 * The package comment states the whole rule for purging a tombstone.
 *
 * <p>The operator's nodes {@linkplain #checkIn check in} every second. One of them, the
 * <em>leader</em>, holds a lease and runs the repairs. The database accepts a history only from the
 * leader, and only for the current generation.
 *
 * <p>A new <em>generation</em> begins whenever the database may have missed writes: when it starts,
 * when its health changes, however briefly, and when no connected node has checked in for the
 * length of a lease. The leader then compares it with all peers immediately. A step of the wall
 * clock counts as time without a check-in, because it is the only sign of a suspension.
 *
 * <p>Only the coordinators know of all other {@link MissedWrites}. The database lists the shards
 * that they report until the leader has fetched them. The list is not saved, because a restart
 * begins a new generation.
 *
 * <p>Not thread-safe.
 */
public final class DatabaseGc {
  /** How long a check-in is valid. Nodes check in every second. */
  public static final long LEASE_SECONDS = 10;

  /** An outage this long may have cost the records of a {@link ReferenceOrigin} their vote. */
  private static final long LONG_OUTAGE_SECONDS = RepairHistory.PERIOD_SECONDS / 2;

  private GcState state;
  private long generation;
  private Health health = Health.INCOMPLETE;
  private long lastTickUptimeSeconds;

  /**
   * The wall clock minus the uptime. It changes when the clock is set, and when the machine is
   * suspended, because the uptime then stands still.
   */
  private long clockOffsetSeconds;

  /** For how long the database has received writes without any node checking in. */
  private long secondsWithoutCheckIn;

  /** Whether nodes check in, so that GC has to wait for their repair history. */
  private boolean hasRepairingNodes;

  /** The uptime at which the latest check-in of a connected node expires. */
  private long connectedUntilSeconds = Long.MIN_VALUE;

  /** The clock offset at the latest check-in of a connected node. */
  private long connectedClockOffsetSeconds;

  /** The Unix time at which repairs were last possible; at first, the end of the previous run. */
  private long lastConnectedSeconds;

  private boolean hasNewConnectedCheckIn;

  private final MissedShardLog missed = new MissedShardLog(0);

  private long leaderId;
  private long leaseEndSeconds = Long.MIN_VALUE;
  private RepairProgress progress = RepairProgress.NONE;

  /** The condition of the database. */
  public enum Health {
    OK,
    /** The database refuses writes for lack of space. */
    DISK_FULL,
    /** The database refuses writes for another reason. */
    FAILING,
    /** The database has lost data, and is being rebuilt. */
    INCOMPLETE
  }

  /**
   * Starts at an uptime of 0.
   *
   * @param generation must differ from all earlier ones, as the current time in microseconds does
   */
  public DatabaseGc(GcState saved, long generation) {
    this.state = saved;
    this.generation = generation;
    this.lastConnectedSeconds = saved.clock().unixSeconds() + saved.clock().jumpSeconds();
  }

  public GcState state() {
    return state;
  }

  /**
   * Advances the time, and returns how far GC may go.
   *
   * @param newestWriteSeconds see {@link GcClock#newestWrite}
   */
  public GcCutoff tick(
      long uptimeSeconds, long wallSeconds, long newestWriteSeconds, Health newHealth) {
    long elapsed = uptimeSeconds - lastTickUptimeSeconds;
    lastTickUptimeSeconds = uptimeSeconds;
    clockOffsetSeconds = wallSeconds - uptimeSeconds;
    if (newHealth != health) {
      health = newHealth;
      requestRepair();
    }
    // Raise the GC horizon, because a rebuild copies from replicas that may have purged more
    // tombstones. Discard the results of earlier repairs, because the data loss invalidates them.
    if (health == Health.INCOMPLETE) {
      state =
          state
              .withGcHorizonAtLeast(wallSeconds)
              .withHistory(state.history().map(RepairHistory::afterLoss));
    }
    boolean hasRecentWrite = Math.abs(wallSeconds - newestWriteSeconds) <= Retention.LEEWAY_SECONDS;
    // Count the time without a check-in only while writes arrive.
    if (hasRecentWrite) {
      // The time in which the process was suspended does not count.
      secondsWithoutCheckIn += Math.min(elapsed, LEASE_SECONDS);
    }
    if (ReferenceGc.appliesToOwnNodes(secondsWithoutCheckIn)) {
      hasRepairingNodes = false;
      state = state.withHistory(Optional.empty());
    }
    state = state.advance(elapsed, wallSeconds, hasRecentWrite);
    long expirySeconds = state.clock().expirySeconds(wallSeconds, newestWriteSeconds);
    // Purge no tombstone until nodes have reported a history.
    GcCutoff cutoff =
        hasRepairingNodes && state.history().isEmpty()
            ? new GcCutoff(expirySeconds, 0)
            : state.cutoffAt(expirySeconds, health == Health.INCOMPLETE);
    state = state.after(cutoff);
    return cutoff;
  }

  /**
   * Raises the GC horizon because shards arrive from other replicas, which may have purged more
   * tombstones.
   */
  public void onShardsCopied(long wallSeconds) {
    state = state.withGcHorizonAtLeast(wallSeconds);
  }

  /**
   * Raises the GC horizon while some shards are a recent copy from the reference, which may lack
   * tombstones of any age. If only a peer has a value, a repair then confirms it with a quorum read
   * before copying it. Call this after each tick.
   */
  public void noteOrigin(ReferenceOrigin origin, long wallSeconds) {
    if (origin.isRecent(wallSeconds)) {
      state = state.withGcHorizonAtLeast(origin.untilSeconds());
    }
  }

  /**
   * Returns {@code origin} with a full day left if no node runs repairs, as behind nodes of the
   * reference, or if a long outage has interrupted its day. Otherwise a stale value among the
   * copied records would miss its vote, and the next repair would spread it. Call this after each
   * tick.
   *
   * <p>An origin that had expired before is renewed only once it is clear that the nodes are not
   * merely starting.
   */
  public ReferenceOrigin renewed(ReferenceOrigin origin, long wallSeconds) {
    boolean isInterrupted =
        Math.min(wallSeconds, origin.untilSeconds()) - lastConnectedSeconds >= LONG_OUTAGE_SECONDS;
    if (hasNewConnectedCheckIn) {
      hasNewConnectedCheckIn = false;
      lastConnectedSeconds = wallSeconds;
    }
    boolean lacksRepairs =
        origin.isRecent(wallSeconds)
            ? state.history().isEmpty()
            : ReferenceGc.appliesToOwnNodes(secondsWithoutCheckIn);
    return lacksRepairs || isInterrupted
        ? origin.with(ReferenceOrigin.of(origin.shards(), wallSeconds), wallSeconds)
        : origin;
  }

  /** Begins a new generation. */
  public void requestRepair() {
    generation++;
    progress = RepairProgress.NONE;
  }

  /**
   * Handles a node's check-in. A connected node takes or renews the lease unless another node holds
   * it, and the leader's results are stored. Call this after a tick.
   */
  public RepairReply.Status checkIn(RepairRequest.CheckIn node, long uptimeSeconds) {
    secondsWithoutCheckIn = 0;
    hasRepairingNodes = true;
    hasNewConnectedCheckIn |= node.isConnected();
    missed.addAll(node.missed().reported());
    long clockStepSeconds = Math.abs(clockOffsetSeconds - connectedClockOffsetSeconds);
    // No connected node has checked in lately, so the database may have missed writes.
    if (uptimeSeconds + clockStepSeconds > connectedUntilSeconds) {
      requestRepair();
    }
    if (!node.isConnected() || health == Health.INCOMPLETE) {
      return status();
    }
    connectedUntilSeconds = uptimeSeconds + LEASE_SECONDS;
    connectedClockOffsetSeconds = clockOffsetSeconds;
    if (node.id() != leaderId && uptimeSeconds <= leaseEndSeconds) {
      return status();
    }
    if (node.id() == leaderId && node.generation() == generation && node.history().isPresent()) {
      // The node dates its results by the wall clock, which may be ahead.
      long trustedSeconds = state.clock().unixSeconds() + Retention.LEEWAY_SECONDS;
      state =
          state.withHistory(
              node.history().map(reported -> reported.fetchedNoLaterThan(trustedSeconds)));
      progress = node.progress();
      missed.acknowledge(node.missed().fetchedMark());
    }
    leaderId = node.id();
    leaseEndSeconds = connectedUntilSeconds;
    return status(/* isCallerLeader= */ true);
  }

  public RepairReply.Status status() {
    return status(/* isCallerLeader= */ false);
  }

  private RepairReply.Status status(boolean isCallerLeader) {
    return new RepairReply.Status(
        generation,
        state.gcHorizonSeconds(),
        state.history().orElse(RepairHistory.EMPTY),
        progress,
        health,
        isCallerLeader,
        Optional.empty(),
        missed.read(),
        Optional.empty());
  }
}
