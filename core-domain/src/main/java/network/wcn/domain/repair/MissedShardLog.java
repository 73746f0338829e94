package network.wcn.domain.repair;

import java.util.BitSet;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.keyspace.ShardSet;

/**
 * Keeps the shards in which one replica has missed writes until a reader acknowledges them. A shard
 * that is added again after it was read survives that acknowledgement. The log takes 264 KiB at
 * most, and almost nothing while it is empty.
 *
 * <p>Not thread-safe.
 */
final class MissedShardLog {
  private static final int[] NO_POSITIONS = new int[0];

  private final long firstMark;
  private final BitSet shards = new BitSet();

  /** For each shard, the position at which it was last added. */
  private int[] positions = NO_POSITIONS;

  /** Advances with the first addition after each read. */
  private int position;

  private boolean wasRead = true;

  MissedShardLog(long firstMark) {
    this.firstMark = firstMark;
  }

  void add(ShardId shard) {
    if (wasRead) {
      wasRead = false;
      position++;
    }
    if (shards.isEmpty()) {
      positions = new int[ShardId.COUNT];
    }
    shards.set(shard.index());
    positions[shard.index()] = position;
  }

  void addAll(ShardSet missed) {
    if (!missed.isEmpty()) {
      missed.stream().forEach(this::add);
    }
  }

  MissedShards read() {
    wasRead = true;
    return new MissedShards(firstMark + position, ShardSet.copyOf(shards));
  }

  /** Removes what was read with {@code mark}. Ignores a mark that this log has not issued. */
  void acknowledge(long mark) {
    long readPosition = mark - firstMark;
    if (readPosition > position) {
      return;
    }
    for (int shard = shards.nextSetBit(0); shard >= 0; shard = shards.nextSetBit(shard + 1)) {
      shards.set(shard, positions[shard] > readPosition);
    }
    if (shards.isEmpty()) {
      positions = NO_POSITIONS;
    }
  }
}
