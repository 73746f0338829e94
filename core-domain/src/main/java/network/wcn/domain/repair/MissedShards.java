package network.wcn.domain.repair;

import network.wcn.domain.keyspace.ShardSet;

/**
 * The shards in which a replica may lack writes, as a {@link MissedShardLog} listed them.
 *
 * @param mark the log's position at that moment, with which the reader acknowledges these shards
 */
public record MissedShards(long mark, ShardSet shards) {
  public static final MissedShards NONE = new MissedShards(0, ShardSet.EMPTY);
}
