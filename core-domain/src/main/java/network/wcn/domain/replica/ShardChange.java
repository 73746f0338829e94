package network.wcn.domain.replica;

import network.wcn.domain.keyspace.ShardSet;

/**
 * A change in the assignment of shards, which a node with a confirmed view reports to its database.
 */
public record ShardChange(Kind kind, ShardSet shards) {
  /** What has happened to the shards. The order is part of the protocol. */
  public enum Kind {
    /** The operator no longer holds them. Their records are deleted. */
    GIVEN_UP,
    /** The running migration assigns them to the operator. */
    EXPECTED,
    /** Like {@link #EXPECTED}, and their stale records are deleted before the copy. */
    CLEARED,
    /** The migration has copied them. */
    ARRIVED,
    /** The operator holds them in the keyspace in force. */
    HELD
  }

  /** Returns whether the database deletes the records of the shards. */
  public boolean deletesRecords() {
    return kind == Kind.GIVEN_UP || kind == Kind.CLEARED;
  }
}
