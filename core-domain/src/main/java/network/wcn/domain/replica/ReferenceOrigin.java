package network.wcn.domain.replica;

import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.record.Retention;

/**
 * The shards that a database has recently copied from the reference implementation, directly or
 * through another such database.
 *
 * <p>The reference purges tombstones at its next compaction, so a copy of its data lacks deletes
 * that a quorum has acknowledged. If the copy told a coordinator that it has never seen such a
 * record, the value on a replica that missed the delete would win. So for these shards the database
 * replies in the reference's format, in which "not found" may hide a delete. That ends after a day,
 * when every other database may have purged these tombstones too. The day begins only when a node
 * runs repairs, and again after a long outage ({@code DatabaseGc.renewed}).
 *
 * <p>The rule is the same for a switch, an import, a migration and a rebuild. A restored database
 * is rebuilt, and so takes its origin from its sources.
 *
 * @param untilSeconds the Unix time at which the latest of these copies is a day old
 * @see "docs/deploy/mixed-networks.md#consistency"
 */
public record ReferenceOrigin(ShardSet shards, long untilSeconds) {
  public static final ReferenceOrigin NONE = new ReferenceOrigin(ShardSet.EMPTY, 0);

  /**
   * Copy times are rounded up to this, so that a migration does not change the origin with every
   * shard.
   */
  private static final long PRECISION_SECONDS = 600;

  /** Returns the origin of shards that were copied at the given time. */
  public static ReferenceOrigin of(ShardSet copied, long unixSeconds) {
    return new ReferenceOrigin(copied, untilSecondsOfCopyAt(unixSeconds));
  }

  private static long untilSecondsOfCopyAt(long unixSeconds) {
    return Math.ceilDiv(unixSeconds, PRECISION_SECONDS) * PRECISION_SECONDS
        + Retention.TOMBSTONE_TTL_SECONDS;
  }

  /** Returns whether the database may lack tombstones in any shard. */
  public boolean isRecent(long nowUnixSeconds) {
    return nowUnixSeconds < untilSeconds && !shards.isEmpty();
  }

  /**
   * Returns the union of the two origins, valid until the later time. An origin that has expired is
   * left out.
   */
  public ReferenceOrigin with(ReferenceOrigin other, long nowUnixSeconds) {
    if (!other.isRecent(nowUnixSeconds)) {
      return this;
    }
    return isRecent(nowUnixSeconds)
        ? new ReferenceOrigin(shards.with(other.shards), Math.max(untilSeconds, other.untilSeconds))
        : other;
  }

  /** Returns the origin after a node has reported {@code change}. */
  public ReferenceOrigin after(ShardChange change, long nowUnixSeconds) {
    return change.kind() == ShardChange.Kind.FROM_REFERENCE
        ? with(of(change.shards(), nowUnixSeconds), nowUnixSeconds)
        : this;
  }

  /**
   * Returns this origin with its copy time capped at now, in case a wrong clock has dated it in the
   * future.
   */
  public ReferenceOrigin copiedNoLaterThan(long nowUnixSeconds) {
    return new ReferenceOrigin(
        shards, Math.min(untilSeconds, untilSecondsOfCopyAt(nowUnixSeconds)));
  }
}
