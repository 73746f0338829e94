package network.wcn.domain.replica;

import network.wcn.domain.keyspace.ShardSet;

/**
 * The shards whose records a database has deleted, and has not copied again.
 *
 * @param movedAway shards that the operator no longer holds. Reads of them are refused
 * @param incoming shards that a running migration assigns to the operator. They are read only in
 *     joint quorums, in which the old replicas supply the data
 */
public record DroppedShards(ShardSet movedAway, ShardSet incoming) {
  public static final DroppedShards NONE = new DroppedShards(ShardSet.EMPTY, ShardSet.EMPTY);

  DroppedShards after(ShardChange change) {
    ShardSet shards = change.shards();
    return switch (change.kind()) {
      case GIVEN_UP -> new DroppedShards(movedAway.with(shards), incoming.without(shards));
      case EXPECTED ->
          new DroppedShards(movedAway.without(shards), incoming.with(movedAway.and(shards)));
      case CLEARED -> new DroppedShards(movedAway.without(shards), incoming.with(shards));
      case ARRIVED, HELD -> without(shards);
    };
  }

  /** Returns the shards that {@code change} shows to have been dropped by mistake. */
  ShardSet lostBy(ShardChange change) {
    return change.kind() == ShardChange.Kind.HELD
        ? movedAway.with(incoming).and(change.shards())
        : ShardSet.EMPTY;
  }

  DroppedShards without(ShardSet shards) {
    return new DroppedShards(movedAway.without(shards), incoming.without(shards));
  }
}
