package network.wcn.domain.keyspace;

import network.wcn.domain.Bytes;
import network.wcn.domain.Checks;

/**
 * The number of a shard: one of 65,536 groups of records, each stored by one replica set.
 *
 * <p>The upper 16 bits of a key's hash, its {@link KeyPosition}, select the shard.
 *
 * @param index shard number, 0 to 65,535 inclusive
 * @see "docs/internals/keyspace.md#positions-and-shards"
 */
public record ShardId(int index) implements Comparable<ShardId> {
  public static final int COUNT = 1 << 16;

  private static final int POSITION_BITS = 48;

  /**
   * Checks the index.
   *
   * @throws IllegalArgumentException if it is not 0 to 65,535
   */
  public ShardId {
    Checks.range("a shard index", index, COUNT - 1);
  }

  /** Returns the shard that owns {@code position} (unsigned 64 bits). */
  public static ShardId owning(long position) {
    return new ShardId((int) (position >>> POSITION_BITS));
  }

  public static ShardId of(Bytes key) {
    return owning(KeyPosition.of(key));
  }

  /** Returns the first position of the shard, unsigned 64 bits. */
  public long firstPosition() {
    return (long) index << POSITION_BITS;
  }

  /** Returns the last position of the shard, inclusive, unsigned 64 bits. */
  public long lastPosition() {
    return firstPosition() | (1L << POSITION_BITS) - 1;
  }

  @Override
  public int compareTo(ShardId other) {
    return Integer.compare(index, other.index);
  }
}
