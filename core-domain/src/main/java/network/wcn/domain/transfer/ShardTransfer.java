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
 * Neighbouring shards that an operator has to copy, and the operators that can send them.
 *
 * <p>A majority of the replicas held a write when it was acknowledged. So any majority has every
 * such write. For a joiner the source that the {@link MigrationPlan} names is enough, too: then a
 * majority of the new replicas holds each write. {@link #ofLateJoiner} is the exception.
 *
 * @param ranges what is copied, in one go; small, since a large network has thousands of transfers
 * @param replaced slot of the one operator that is enough, if there is one: as a rule it is
 *     replaced
 * @param others slots of the other operators that hold the shards, the one to ask first first
 * @param witnesses how many of the others send their verified records beside the one that is enough
 *     for all other records
 * @param joiners slots of the operators that get the shards in a running migration. They take
 *     writes already, so a refill that has to read all replicas reads them, too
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
  public static final int MAX_CONCURRENT_REFILLS = 8;

  /**
   * How many neighbouring shards are looked at together: those that come from the same operators
   * are one transfer. A transfer that breaks off costs no more than these.
   */
  static final int NEIGHBOURS = 1 << 8;

  /** Why an operator copies shards. */
  public enum Purpose {
    /** A migration gives them to it. */
    JOIN,
    /** It holds them, and a migration from five replicas to three leaves them with it. */
    STAY,
    /** Its database may have lost writes of them. */
    REFILL
  }

  public ShardTransfer {
    ranges = List.copyOf(ranges);
    others = List.copyOf(others);
    joiners = List.copyOf(joiners);
  }

  /** Makes a transfer without witnesses. */
  public ShardTransfer(
      List<ShardSet.Range> ranges, OptionalInt replaced, List<Integer> others, Purpose purpose) {
    this(ranges, replaced, others, purpose, 0, List.of());
  }

  /** Makes the transfer of a joiner if an operator is {@code replaced}, else that of a refill. */
  public ShardTransfer(List<ShardSet.Range> ranges, OptionalInt replaced, List<Integer> others) {
    this(ranges, replaced, others, replaced.isPresent() ? Purpose.JOIN : Purpose.REFILL);
  }

  /** Returns a majority of the shards' replicas, which are {@code others} and maybe one more. */
  int majority() {
    return others.size() / 2 + 1;
  }

  /**
   * Returns from how many of the others the shards have to come, if not from the one that is
   * enough. That is a majority of the replicas; one that stays counts itself.
   */
  public int sourcesNeeded() {
    return purpose == Purpose.STAY ? majority() - 1 : majority();
  }

  /**
   * Returns this transfer for a network with verified namespaces. The replaced operator may be the
   * liar, and hide their records; so with it a majority of the replicas sends them.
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
   * Returns what the operator of slot {@code receiver} copies in a migration, by ascending shard.
   *
   * @param among only these shards are looked at
   */
  public static List<ShardTransfer> ofMigration(MigrationPlan plan, int receiver, ShardSet among) {
    return joined(among, shard -> plannedSources(plan, receiver, shard, false));
  }

  /**
   * Returns whom {@code receiver} asks for a shard. A joiner that copies one leaver leaves the
   * number of an old value's holders unchanged. A replica that stays, or replaces two leavers,
   * could raise it, and so asks all replicas.
   *
   * @param isLate see {@link #ofLateJoiner}
   */
  private static Optional<Sources> plannedSources(
      MigrationPlan plan, int receiver, ShardId shard, boolean isLate) {
    if (!plan.to().replicas(shard).contains(receiver)) {
      return Optional.empty();
    }
    List<MigrationPlan.Copy> copies = plan.copies(shard);
    List<Integer> planned =
        copies.stream()
            .filter(copy -> copy.receiver() == receiver)
            .map(MigrationPlan.Copy::source)
            .toList();
    if (planned.isEmpty()) {
      return Optional.empty();
    }
    ReplicaSet before = plan.from().replicas(shard);
    if (before.contains(receiver)) {
      return Optional.of(
          new Sources(OptionalInt.empty(), othersThan(receiver, before), Purpose.STAY));
    }
    if (planned.size() > 1 || (isLate && copies.size() > 1)) {
      return Optional.of(new Sources(OptionalInt.empty(), before.slots(), Purpose.JOIN));
    }
    int source = planned.getFirst();
    return Optional.of(
        new Sources(OptionalInt.of(source), othersThan(source, before), Purpose.JOIN));
  }

  /**
   * Returns the same as {@link #ofMigration} for a joiner that may have erased writes which it had
   * acknowledged, when it removed its stale data. Shards with several copies come from a majority.
   *
   * <p>Example: D and E replace A and B. E has copied the shard, and then misses a write, as does
   * A. D acknowledges the write, and erases it. A cannot give it back, and the copy that B has is
   * lost with B, since E copied too early. But any majority of the old replicas has it. With one
   * joiner there is no such gap: an old replica that has the write either stays or is the one that
   * is copied.
   */
  static List<ShardTransfer> ofLateJoiner(MigrationPlan plan, int joiner, ShardSet among) {
    return joined(among, shard -> plannedSources(plan, joiner, shard, true));
  }

  /**
   * Returns what the operator of slot {@code operator} has to copy to hold again everything that is
   * acknowledged in some shards, by ascending shard.
   */
  public static List<ShardTransfer> ofRefill(Keyspace keyspace, int operator, ShardSet lost) {
    return ofRefill(keyspace, keyspace, operator, lost);
  }

  /** Returns the same while a migration leads to {@code target}. */
  static List<ShardTransfer> ofRefill(
      Keyspace keyspace, Keyspace target, int operator, ShardSet lost) {
    return joined(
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

  private static List<Integer> othersThan(int one, ReplicaSet holders) {
    // No stream: this runs for every shard while a new node is not yet compiled.
    List<Integer> others = new ArrayList<>(holders.slots());
    others.remove(Integer.valueOf(one));
    return others;
  }

  /** Who sends a shard; the order of the others does not matter. */
  private record Sources(
      OptionalInt replaced, List<Integer> others, Purpose purpose, List<Integer> joiners) {
    Sources(OptionalInt replaced, List<Integer> others, Purpose purpose) {
      this(replaced, others, purpose, List.of());
    }

    List<BitSet> anyOrder() {
      return List.of(asSet(others), asSet(joiners));
    }

    private static BitSet asSet(List<Integer> slots) {
      BitSet set = new BitSet();
      slots.forEach(set::set);
      return set;
    }
  }

  private static List<ShardTransfer> joined(
      ShardSet among, Function<ShardId, Optional<Sources>> ofShard) {
    Map<Object, List<ShardSet.Range>> shards = new LinkedHashMap<>();
    Map<Object, Sources> sources = new HashMap<>();
    among.stream()
        .forEachOrdered(shard ->
            ofShard
                .apply(shard)
                .ifPresent(found -> {
                  Object together =
                      List.of(shard.index() / NEIGHBOURS, found.replaced(), found.anyOrder());
                  shards
                      .computeIfAbsent(
                          together,
                          _ -> {
                            sources.put(together, found);
                            return new ArrayList<>();
                          })
                      .add(new ShardSet.Range(shard, shard));
                }));
    List<ShardTransfer> transfers = new ArrayList<>();
    shards.forEach((together, ranges) -> {
      Sources from = Objects.requireNonNull(sources.get(together));
      transfers.add(
          new ShardTransfer(
              ShardSet.EMPTY.with(ranges).ranges(),
              from.replaced(),
              from.others(),
              from.purpose(),
              0,
              from.joiners()));
    });
    return List.copyOf(transfers);
  }
}
