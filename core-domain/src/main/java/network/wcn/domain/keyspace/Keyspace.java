package network.wcn.domain.keyspace;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/**
 * Maps each shard to the operators that replicate it.
 *
 * <p>The mapping uses rendezvous hashing: every operator gets a score for every shard, and those
 * with the lowest scores hold it. Adding or removing one operator therefore moves few shards. An
 * operator is identified by its slot, which is its index in the contract.
 *
 * <p>The whole mapping is computed up front, into a table of up to 320 KiB. For 256 operators that
 * takes about 0.1 s of CPU time, and ten times as long with a {@link Placement}. Instances are
 * immutable, so create one outside the request path and share it.
 *
 * @see "docs/internals/keyspace.md#replica-sets"
 */
public final class Keyspace {
  /** The minimum number of operators for the uniform layout (strategy 0) and for a new contract. */
  public static final int MIN_OPERATORS = UniformLayout.REPLICAS;

  public static final int MAX_OPERATORS = 256;

  private final Layout layout;
  private final List<Integer> members;
  private final int replicaCount;

  /** The slots of each shard's replicas, best score first; shard 0 first. */
  private final byte[] table;

  private Keyspace(Layout layout, byte[] table) {
    this.layout = layout;
    this.members = layout.slots();
    this.replicaCount = layout.replicas();
    this.table = table;
  }

  /**
   * Computes the uniform keyspace (strategy 0) for the operators in these contract slots.
   *
   * @param slots in any order, each 0 to 255
   * @throws IllegalArgumentException if there are fewer than 5 different slots, or one is out of
   *     range
   */
  public static Keyspace of(Collection<Integer> slots) {
    return of(new UniformLayout(List.copyOf(slots)));
  }

  /** Computes the keyspace of a layout. */
  public static Keyspace of(Layout layout) {
    return of(layout, ShardSet.ALL);
  }

  /**
   * Computes only the shards in {@code scope}, which speeds up simulations of many small networks.
   * The result must not be queried for other shards.
   */
  public static Keyspace of(Layout layout, ShardSet scope) {
    ReplicaChooser chooser =
        switch (layout) {
          case UniformLayout uniform -> new UniformChooser(uniform);
          case Placement placement -> new PlacementChooser(placement);
        };
    int replicas = layout.replicas();
    byte[] table = new byte[ShardId.COUNT * replicas];
    scope.stream()
        .forEachOrdered(shard -> chooser.choose(shard.index(), table, shard.index() * replicas));
    return new Keyspace(layout, table);
  }

  public Layout layout() {
    return layout;
  }

  /** Returns the placement, or empty for the uniform layout. */
  public Optional<Placement> placement() {
    return layout instanceof Placement placement ? Optional.of(placement) : Optional.empty();
  }

  /** Returns the slots of the operators that take part, ascending. */
  public List<Integer> members() {
    return members;
  }

  /** Returns how many operators hold each shard: three or five. */
  public int replicaCount() {
    return replicaCount;
  }

  public ReplicaSet replicas(ShardId shard) {
    return ReplicaSet.read(table, shard.index() * replicaCount, replicaCount);
  }

  /** Returns whether the operator of {@code slot} holds all of {@code shards}. */
  public boolean holdsAll(int slot, ShardSet shards) {
    boolean holdsEveryShard = members.size() == replicaCount && members.contains(slot);
    return holdsEveryShard || shards.stream().allMatch(shard -> replicas(shard).contains(slot));
  }

  /**
   * Returns the number of shards that each operator holds, sorted by slot. The result is not
   * cached.
   */
  public SortedMap<Integer, Integer> shardCounts() {
    SortedMap<Integer, Integer> counts = new TreeMap<>();
    members.forEach(member -> counts.put(member, 0));
    for (byte slot : table) {
      counts.merge(Byte.toUnsignedInt(slot), 1, Integer::sum);
    }
    return counts;
  }

  /**
   * The effect on availability when some operators are down.
   *
   * @param shardsWithoutQuorum shards that can be neither read nor written
   * @param shardsWithoutSpare shards that are available, but would not survive another failure
   * @param shardsWithoutReplica the shards without a quorum that have no running replica at all
   */
  public record Outage(int shardsWithoutQuorum, int shardsWithoutSpare, int shardsWithoutReplica) {}

  /** Returns the effect of an outage of the given slots. Takes about a millisecond. */
  public Outage outage(IntPredicate isDown) {
    int[] shardsByReplicasUp = shardsByReplicasUp(isDown);
    int majority = majority();
    return new Outage(
        Arrays.stream(shardsByReplicasUp, 0, majority).sum(),
        shardsByReplicasUp[majority],
        shardsByReplicasUp[0]);
  }

  /**
   * Returns how many more operators, whichever they are, may fail with every shard keeping its
   * quorum. Negative if a shard has none already.
   */
  public int spareReplicas(IntPredicate isDown) {
    int[] shardsByReplicasUp = shardsByReplicasUp(isDown);
    int fewestUp = 0;
    while (shardsByReplicasUp[fewestUp] == 0) {
      fewestUp++;
    }
    return fewestUp - majority();
  }

  private int majority() {
    return replicaCount / 2 + 1;
  }

  private int[] shardsByReplicasUp(IntPredicate isDown) {
    int[] isUp = new int[MAX_OPERATORS];
    members.forEach(slot -> isUp[slot] = isDown.test(slot) ? 0 : 1);
    int[] shardsByReplicasUp = new int[replicaCount + 1];
    for (int offset = 0; offset < table.length; offset += replicaCount) {
      int up = 0;
      for (int i = 0; i < replicaCount; i++) {
        up += isUp[Byte.toUnsignedInt(table[offset + i])];
      }
      shardsByReplicasUp[up]++;
    }
    return shardsByReplicasUp;
  }

  /**
   * Two keyspaces are equal if their layouts are, because the layout determines everything else.
   */
  @Override
  public boolean equals(Object other) {
    return other instanceof Keyspace keyspace && layout.equals(keyspace.layout);
  }

  @Override
  public int hashCode() {
    return layout.hashCode();
  }

  @Override
  public String toString() {
    return "Keyspace"
        + members
        + placement().map(unused -> " with " + replicaCount + " placed replicas").orElse("");
  }
}
