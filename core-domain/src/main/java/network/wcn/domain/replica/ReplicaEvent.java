package network.wcn.domain.replica;

import java.util.Optional;
import network.wcn.domain.instance.DatabaseInstance;
import network.wcn.domain.instance.OwnershipAnswer;
import network.wcn.domain.instance.OwnershipCheck;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.keyspace.ShardSet;

/** Everything that can change a {@link Replica}. */
public sealed interface ReplicaEvent {
  /**
   * The database has compared a node's ownership check with its directory's owner and heartbeats.
   */
  record OwnershipJudged(DatabaseInstance.Standing standing) implements ReplicaEvent {}

  /**
   * The node has received the reply to its ownership check.
   *
   * @param answer empty from a database that does not support ownership checks, such as the
   *     reference's
   * @param mayServe false while it is disputed which operator the node belongs to
   */
  record OwnershipAnswered(OwnershipCheck check, Optional<OwnershipAnswer> answer, boolean mayServe)
      implements ReplicaEvent {}

  /**
   * The node's ownership check for this run has become invalid: the database restarted, or the
   * node's operator changed.
   */
  record OwnershipInvalidated(long run) implements ReplicaEvent {}

  /** The node has found out whether a write would survive the loss of a machine. */
  record NetworkProbed(boolean areWritesSafe) implements ReplicaEvent {}

  /** The database has told the node which shards it is missing. */
  record DatabaseChecked(MissingShards missing) implements ReplicaEvent {}

  /** The directory was copied or is outdated, or has lost files. */
  record Lost(long nowUnixMicros) implements ReplicaEvent {}

  /**
   * The owner has replaced the records with those of a backup.
   *
   * @param backupRoundSeconds see {@link Provenance}
   */
  record Restored(long nowUnixMicros, long backupRoundSeconds) implements ReplicaEvent {}

  /** The database gets records among which values that were written until then may be missing. */
  record LossInherited(long sinceUnixMicros) implements ReplicaEvent {}

  /**
   * The records have to be compared with the other replicas, although no write is known to be lost.
   * This does not accept an earlier loss.
   */
  record Distrusted(long nowUnixMicros) implements ReplicaEvent {}

  /** The database has had no repair for days; see {@link Loss.Cause#AWAY}. */
  record WasAway(long nowUnixMicros) implements ReplicaEvent {}

  /** A coordinator's read or write has arrived. */
  record RequestReceived(long keyspaceVersion) implements ReplicaEvent {}

  /** A node of the reference implementation has delivered a shard of a migration. */
  record ReferenceDelivered() implements ReplicaEvent {}

  /**
   * The database could not store all that a node of the reference has delivered. That node never
   * reads the refusal, so it completes the migration without sending the shards again.
   */
  record ReferenceDeliveryLost(ShardSet shards, long nowUnixMicros) implements ReplicaEvent {}

  /** A node has reported which shards its rebuild has yet to copy, or has started a rebuild. */
  record RebuildReported(MissingShards missing) implements ReplicaEvent {}

  /** Everything was copied from the operator's previous database. */
  record Imported() implements ReplicaEvent {}

  /**
   * The operator has forced the database online with {@code wcn db release}, accepting data loss.
   */
  record Released() implements ReplicaEvent {}

  /** A node has reported a change in the assignment of shards. */
  record Reassigned(ShardChange change, long nowUnixMicros) implements ReplicaEvent {}
}
