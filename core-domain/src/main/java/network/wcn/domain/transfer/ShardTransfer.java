package network.wcn.domain.transfer;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Stream;
import network.wcn.domain.keyspace.Keyspace;
import network.wcn.domain.keyspace.MigrationPlan;
import network.wcn.domain.keyspace.ReplicaSet;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.keyspace.ShardSet;

/**
 * A group of nearby shards that an operator has to copy, and the operators that can send them.
 *
 * <p>A majority of the replicas held a write when it was acknowledged, so any majority has every
 * such write. For a joiner, the single source that the {@link MigrationPlan} names is enough too,
 * because a majority of the new replicas then holds each write. {@link #ofLateJoiner} is the
 * exception.
 *
 * @param ranges the shards, which are copied together. Ranges take less memory than a {@link
 *     ShardSet}, and a large network has thousands of transfers
 * @param replaced the slot of the single source that is enough, if there is one; usually the leaver
 *     that the receiver replaces
 * @param others the slots of the other operators that hold the shards, in order of preference
 * @param witnesses how many of {@code others} have to send their records of verified namespaces in
 *     addition to the single source
 * @param joiners the slots of the operators that gain the shards in a running migration. They
 *     already accept writes, so a rebuild that has to read all replicas reads them too
 * @see "docs/internals/keyspace.md#time-rules-of-a-keyspace-change"
 */
public record ShardTransfer(
    List<ShardSet.Range> ranges,
    OptionalInt replaced,
    List<Integer> others,
    Purpose purpose,
    int witnesses,
    List<Integer> joiners) {
  /** How many transfers an operator gets from another one at once while no migration runs. */
  public static final int MAX_CONCURRENT_REBUILDS = 8;

  /**
   * How many consecutive shards form a block. Within a block, the shards with the same sources are
   * one transfer. This limits the work that a failed transfer repeats.
   */
  static final int BLOCK_SHARDS = 1 << 8;

  /** Why an operator copies shards. */
  public enum Purpose {
    /** A migration assigns the shards to the operator. */
    JOIN,
    /** The operator holds the shards, and keeps them in a migration from five replicas to three. */
    STAY,
    /** A rebuild: the operator's database may have lost writes of the shards. */
    REFILL
  }

  public ShardTransfer {
    ranges = List.copyOf(ranges);
    others = List.copyOf(others);
    joiners = List.copyOf(joiners);
  }

  /** Creates a transfer without witnesses. */
  public ShardTransfer(
      List<ShardSet.Range> ranges, OptionalInt replaced, List<Integer> others, Purpose purpose) {
    this(ranges, replaced, others, purpose, /* witnesses= */ 0, List.of());
  }

  /**
   * Creates the transfer of a joiner if an operator is {@code replaced}, and otherwise that of a
   * rebuild.
   */
  public ShardTransfer(List<ShardSet.Range> ranges, OptionalInt replaced, List<Integer> others) {
    this(ranges, replaced, others, replaced.isPresent() ? Purpose.JOIN : Purpose.REFILL);
  }

  /**
   * Returns the majority size of the shards' replica set, which consists of {@code others} and at
   * most one more operator.
   */
  int majority() {
    return others.size() / 2 + 1;
  }

  /**
   * Returns how many of {@code others} have to send the shards if no single source does. That is a
   * majority of the replicas, in which a replica that stays counts itself.
   */
  public int sourcesNeeded() {
    return purpose == Purpose.STAY ? majority() - 1 : majority();
  }

  /**
   * Returns this transfer for a network with verified namespaces. The single source may be
   * Byzantine and hide their records, so witnesses are added until a majority of the replicas sends
   * them.
   */
  ShardTransfer withWitnesses() {
    return replaced.isEmpty()
        ? this
        : new ShardTransfer(ranges, replaced, others, purpose, majority() - 1, joiners);
  }

  List<Integer> othersAndJoiners() {
    return joiners.isEmpty() ? others : Stream.concat(others.stream(), joiners.stream()).toList();
  }

  public ShardSet shards() {
    return ShardSet.EMPTY.with(ranges);
  }

  public int count() {
    return ranges.stream().mapToInt(ShardSet.Range::count).sum();
  }

  /**
   * Returns what the operator in slot {@code receiver} copies in a migration, by ascending shard.
   *
   * @param candidates the shards to consider
   */
  public static List<ShardTransfer> ofMigration(
      MigrationPlan plan, int receiver, ShardSet candidates) {
    return groupBySources(
        candidates, shard -> plannedSources(plan, receiver, shard, /* isLate= */ false));
  }

  /**
   * Returns the sources from which {@code receiver} copies a shard, or empty if it does not copy
   * it.
   *
   * <p>A joiner that copies one leaver does not change how many replicas hold an old value. A
   * replica that stays, or replaces two leavers, could give a deleted value a majority again, and
   * so reads all replicas.
   *
   * @param isLate see {@link #ofLateJoiner}
   */
  private static Optional<Sources> plannedSources(
      MigrationPlan plan, int receiver, ShardId shard, boolean isLate) {
    if (!plan.to().replicas(shard).contains(receiver)) {
      return Optional.empty();
    }
    List<MigrationPlan.Copy> copies = plan.copies(shard);
    List<Integer> sourceSlots =
        copies.stream()
            .filter(copy -> copy.receiver() == receiver)
            .map(MigrationPlan.Copy::source)
            .toList();
    if (sourceSlots.isEmpty()) {
      return Optional.empty();
    }
    ReplicaSet oldReplicas = plan.from().replicas(shard);
    if (oldReplicas.contains(receiver)) {
      return Optional.of(
          new Sources(OptionalInt.empty(), othersThan(receiver, oldReplicas), Purpose.STAY));
    }
    if (sourceSlots.size() > 1 || (isLate && copies.size() > 1)) {
      return Optional.of(new Sources(OptionalInt.empty(), oldReplicas.slots(), Purpose.JOIN));
    }
    int source = sourceSlots.getFirst();
    return Optional.of(
        new Sources(OptionalInt.of(source), othersThan(source, oldReplicas), Purpose.JOIN));
  }

  /**
   * Like {@link #ofMigration}, for a joiner that dropped its stale data so late that it may have
   * erased writes which it had acknowledged. Shards that need more than one copy come from a
   * majority.
   *
   * <p>Example: D and E replace A and B. E has copied the shard from B, and then misses a write, as
   * does A. D acknowledges the write, and erases it. D cannot get it back from A, and B's copy is
   * lost when B leaves, since E copied too early. But any majority of the old replicas has the
   * write. With one joiner there is no such gap: an old replica that has the write either stays or
   * is the source.
   */
  static List<ShardTransfer> ofLateJoiner(MigrationPlan plan, int joiner, ShardSet candidates) {
    return groupBySources(
        candidates, shard -> plannedSources(plan, joiner, shard, /* isLate= */ true));
  }

  /**
   * Returns the transfers that restore every acknowledged write of the {@code lost} shards to the
   * operator in slot {@code operator}, by ascending shard.
   */
  public static List<ShardTransfer> ofRebuild(Keyspace keyspace, int operator, ShardSet lost) {
    return ofRebuild(keyspace, keyspace, operator, lost);
  }

  /** Returns the transfers of a rebuild during a migration to {@code target}. */
  static List<ShardTransfer> ofRebuild(
      Keyspace keyspace, Keyspace target, int operator, ShardSet lost) {
    return groupBySources(
        lost,
        shard -> {
          ReplicaSet holders = keyspace.replicas(shard);
          List<Integer> joiners = othersThan(operator, target.replicas(shard));
          joiners.removeIf(holders::contains);
          return Optional.of(
              new Sources(
                  OptionalInt.empty(), othersThan(operator, holders), Purpose.REFILL, joiners));
        });
  }

  private static List<Integer> othersThan(int excluded, ReplicaSet holders) {
    // No stream: this runs for every shard at startup, before the JIT has compiled it.
    List<Integer> others = new ArrayList<>(holders.slots());
    others.remove(Integer.valueOf(excluded));
    return others;
  }

  /** The sources of one shard. For grouping, the order of {@code others} does not matter. */
  private record Sources(
      OptionalInt replaced, List<Integer> others, Purpose purpose, List<Integer> joiners) {
    Sources(OptionalInt replaced, List<Integer> others, Purpose purpose) {
      this(replaced, others, purpose, List.of());
    }

    List<BitSet> asUnorderedSets() {
      return List.of(asSet(others), asSet(joiners));
    }

    private static BitSet asSet(List<Integer> slots) {
      BitSet set = new BitSet();
      slots.forEach(set::set);
      return set;
    }
  }

  private static List<ShardTransfer> groupBySources(
      ShardSet candidates, Function<ShardId, Optional<Sources>> sourcesOf) {
    Map<Object, List<ShardSet.Range>> shards = new LinkedHashMap<>();
    Map<Object, Sources> sources = new HashMap<>();
    for (ShardId shard : candidates.stream().toList()) {
      Sources shardSources = sourcesOf.apply(shard).orElse(null);
      if (shardSources != null) {
        Object groupKey =
            List.of(
                shard.index() / BLOCK_SHARDS,
                shardSources.replaced(),
                shardSources.asUnorderedSets());
        shards
            .computeIfAbsent(
                groupKey,
                unused -> {
                  sources.put(groupKey, shardSources);
                  return new ArrayList<>();
                })
            .add(new ShardSet.Range(shard, shard));
      }
    }
    List<ShardTransfer> transfers = new ArrayList<>();
    shards.forEach((groupKey, ranges) -> {
      Sources from = Objects.requireNonNull(sources.get(groupKey));
      transfers.add(
          new ShardTransfer(
              ShardSet.EMPTY.with(ranges).ranges(),
              from.replaced(),
              from.others(),
              from.purpose(),
              /* witnesses= */ 0,
              from.joiners()));
    });
    return List.copyOf(transfers);
  }
}
