package network.wcn.domain.repair;

import java.util.Optional;
import network.wcn.domain.record.GcCutoff;
import network.wcn.domain.record.Retention;
import network.wcn.domain.replica.Provenance;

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

  /** The uptime at which the latest check-in of a connected node expires. */
  private long connectedUntilSeconds = Long.MIN_VALUE;

  /** The clock offset at the latest check-in of a connected node. */
  private long connectedClockOffsetSeconds;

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
      long uptimeSeconds,
      long wallSeconds,
      long newestWriteSeconds,
      Health newHealth,
      boolean isNative) {
    long elapsed = uptimeSeconds - lastTickUptimeSeconds;
    lastTickUptimeSeconds = uptimeSeconds;
    clockOffsetSeconds = wallSeconds - uptimeSeconds;
    if (newHealth != health) {
      health = newHealth;
      requestRepair();
    }
    // A data loss invalidates the results of earlier repairs.
    if (health == Health.INCOMPLETE) {
      state = state.withHistory(state.history().map(RepairHistory::afterLoss));
    }
    boolean hasRecentWrite = Math.abs(wallSeconds - newestWriteSeconds) <= Retention.LEEWAY_SECONDS;
    // Count the time without a check-in only while writes arrive.
    if (hasRecentWrite) {
      // The time in which the process was suspended does not count.
      secondsWithoutCheckIn += Math.min(elapsed, LEASE_SECONDS);
    }
    boolean hasReferenceNodes = !isNative && ReferenceGc.appliesToOwnNodes(secondsWithoutCheckIn);
    if (hasReferenceNodes) {
      state = state.withHistory(Optional.empty());
    }
    state = state.advance(elapsed, wallSeconds, hasRecentWrite);
    long expirySeconds = state.clock().expirySeconds(wallSeconds, newestWriteSeconds);
    GcCutoff cutoff =
        hasReferenceNodes ? GcCutoff.at(expirySeconds) : state.cutoffAt(expirySeconds);
    state = state.after(cutoff);
    return cutoff;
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
        Optional.empty(),
        Provenance.NONE);
  }
}
