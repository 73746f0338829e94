package network.wcn.domain.keyspace;

import java.nio.ByteBuffer;
import network.wcn.domain.Bytes;
import network.wcn.domain.Checks;

/**
 * The shards of which a database may lack acknowledged writes: all of them once it has lost its
 * data, was copied, or was restored from a backup.
 *
 * <p>It takes writes of these shards but answers no reads, until they are copied again from the
 * other operators.
 *
 * @param since when that happened, microseconds since the Unix epoch: tells one loss from the next
 */
public record MissingShards(long since, ShardSet shards) {
  /** Of a database that holds everything that it has acknowledged. */
  public static final MissingShards NONE = new MissingShards(0, ShardSet.EMPTY);

  /** Size of the form in bytes. */
  public static final int SIZE_BYTES = Long.BYTES + ShardSet.SIZE_BYTES;

  /** Returns what a database lacks that may have lost everything. */
  public static MissingShards all(long since) {
    return new MissingShards(since, ShardSet.ALL);
  }

  /**
   * Returns what a database lacks that is told of {@code other}: of one loss only what both name,
   * and nothing of an earlier one. A later one adds to its own, which it may have noted by a clock
   * that was behind.
   */
  public MissingShards merge(MissingShards other) {
    if (since < other.since) {
      return new MissingShards(other.since + 1, shards.with(other.shards));
    }
    return since > other.since ? this : new MissingShards(since, shards.and(other.shards));
  }

  /** Returns whether any of {@code wanted} is missing: then a copy of them would be incomplete. */
  public boolean includesAnyOf(ShardSet wanted) {
    return !shards.and(wanted).isEmpty();
  }

  /** Returns what is missing once {@code copied} have come. */
  public MissingShards without(ShardSet copied) {
    return new MissingShards(since, shards.filter(shard -> !copied.contains(shard)));
  }

  /**
   * Reads the form that {@link #toBytes} writes.
   *
   * @throws IllegalArgumentException if {@code form} has another size
   */
  public static MissingShards fromBytes(Bytes form) {
    Checks.size("a note of missing shards", form, SIZE_BYTES);
    return new MissingShards(
        ByteBuffer.wrap(form.toArray()).getLong(),
        ShardSet.fromBytes(form.slice(Long.BYTES, SIZE_BYTES)));
  }

  /** Returns {@code since}, 8 bytes with the highest first, and then the shards. */
  public Bytes toBytes() {
    return Bytes.wrap(ByteBuffer.allocate(Long.BYTES).putLong(since).array())
        .concat(shards.toBytes());
  }
}
