package network.wcn.domain.replica;

import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.record.Retention;

/**
 * The shards that a database has recently copied from the reference implementation, directly or
 * through another such database.
 *
 * <p>The reference drops tombstones at its next compaction, so a copy of its data lacks deletes
 * that a quorum has acknowledged. If the copy told a coordinator that it has never seen such a
 * record, a replica that missed the delete would win. So in these shards it answers as the
 * reference does, where "nothing" may hide a delete. That ends after a day, when every other
 * database may have purged these tombstones too.
 *
 * <p>The rule is the same for a switch, an import, a migration and a rebuild. A restored database
 * is rebuilt, and so takes its origin from its sources.
 *
 * @param untilSeconds the Unix time at which the latest of these copies is a day old
 * @see "docs/deploy/mixed-networks.md#consistency"
 */
public record ReferenceOrigin(ShardSet shards, long untilSeconds) {
  public static final ReferenceOrigin NONE = new ReferenceOrigin(ShardSet.EMPTY, 0);

  /** The time is rounded up, so that a migration of many shards does not change it each time. */
  private static final long PRECISION_SECONDS = 600;

  /** Returns the origin of shards that were copied at the given time. */
  public static ReferenceOrigin of(ShardSet copied, long unixSeconds) {
    return new ReferenceOrigin(copied, endOfCopyAt(unixSeconds));
  }

  private static long endOfCopyAt(long unixSeconds) {
    return Math.ceilDiv(unixSeconds, PRECISION_SECONDS) * PRECISION_SECONDS
        + Retention.TOMBSTONE_TTL_SECONDS;
  }

  /** Returns whether the database may lack tombstones in any shard. */
  public boolean isRecent(long nowUnixSeconds) {
    return nowUnixSeconds < untilSeconds && !shards.isEmpty();
  }

  /** Returns the shards of both that are recent, until the later time. */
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

  /** Returns this origin with a copy that a wrong clock has dated in the future moved to now. */
  public ReferenceOrigin copiedNoLaterThan(long nowUnixSeconds) {
    return new ReferenceOrigin(shards, Math.min(untilSeconds, endOfCopyAt(nowUnixSeconds)));
  }
}
