package network.wcn.domain.keyspace;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.Checks;

/** An immutable set of shards, such as those that an operator still has to copy. */
public final class ShardSet {
  /** Size of the byte form: one bit for each shard. */
  public static final int SIZE_BYTES = ShardId.COUNT / Byte.SIZE;

  public static final ShardSet EMPTY = new ShardSet(new BitSet());

  public static final ShardSet ALL =
      EMPTY.with(List.of(new Range(new ShardId(0), new ShardId(ShardId.COUNT - 1))));

  private final BitSet shards;

  private ShardSet(BitSet shards) {
    this.shards = shards;
  }

  /** Consecutive shards, both ends included. */
  public record Range(ShardId first, ShardId last) {
    /**
     * Checks the order.
     *
     * @throws IllegalArgumentException if {@code last} is before {@code first}
     */
    public Range {
      if (last.compareTo(first) < 0) {
        throw new IllegalArgumentException("a range ends at or after " + first + ", got " + last);
      }
    }

    public int count() {
      return last.index() - first.index() + 1;
    }
  }

  /**
   * Reads the form that {@link #toBytes} writes.
   *
   * @throws IllegalArgumentException if {@code form} has another size
   */
  public static ShardSet fromBytes(Bytes form) {
    Checks.size("a set of shards", form, SIZE_BYTES);
    return new ShardSet(BitSet.valueOf(form.toArray()));
  }

  /** Returns the shards whose indexes are set in {@code indexes}. */
  public static ShardSet copyOf(BitSet indexes) {
    return new ShardSet(indexes.get(0, ShardId.COUNT));
  }

  /** Returns one bit for each shard. Shard 0 is the lowest bit of the first byte. */
  public Bytes toBytes() {
    byte[] form = new byte[SIZE_BYTES];
    byte[] set = shards.toByteArray();
    System.arraycopy(set, 0, form, 0, set.length);
    return Bytes.wrap(form);
  }

  public ShardSet with(List<Range> ranges) {
    BitSet more = (BitSet) shards.clone();
    ranges.forEach(range -> more.set(range.first().index(), range.last().index() + 1));
    return new ShardSet(more);
  }

  public ShardSet with(ShardSet others) {
    return with(others.ranges());
  }

  public ShardSet and(ShardSet other) {
    BitSet both = (BitSet) shards.clone();
    both.and(other.shards);
    return new ShardSet(both);
  }

  /** Returns the shards that are not in {@code others}. */
  public ShardSet without(ShardSet others) {
    BitSet rest = (BitSet) shards.clone();
    rest.andNot(others.shards);
    return new ShardSet(rest);
  }

  public ShardSet filter(Predicate<ShardId> isWanted) {
    BitSet wanted = new BitSet();
    stream().filter(isWanted).forEach(shard -> wanted.set(shard.index()));
    return new ShardSet(wanted);
  }

  /** Returns the shards in ascending order. */
  public Stream<ShardId> stream() {
    return shards.stream().mapToObj(ShardId::new);
  }

  public boolean contains(ShardId shard) {
    return shards.get(shard.index());
  }

  public boolean isEmpty() {
    return shards.isEmpty();
  }

  public int count() {
    return shards.cardinality();
  }

  /** Returns the set as the fewest ranges, ascending. */
  public List<Range> ranges() {
    List<Range> ranges = new ArrayList<>();
    for (int first = shards.nextSetBit(0); first >= 0; ) {
      int end = shards.nextClearBit(first);
      ranges.add(new Range(new ShardId(first), new ShardId(end - 1)));
      first = shards.nextSetBit(end);
    }
    return List.copyOf(ranges);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof ShardSet set && shards.equals(set.shards);
  }

  @Override
  public int hashCode() {
    return shards.hashCode();
  }

  @Override
  public String toString() {
    return count() + " shards";
  }
}
