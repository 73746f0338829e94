package network.wcn.domain.repair;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import network.wcn.domain.keyspace.Keyspace;
import network.wcn.domain.keyspace.ReplicaSet;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.membership.ClusterView;

/**
 * The operators with which one operator shares shards.
 *
 * @param shards those that the operator holds
 * @param sets the distinct replica sets of these shards
 * @param slots the other operators in these sets
 */
public record Neighbours(
    long keyspaceVersion,
    boolean isMigrating,
    Keyspace keyspace,
    int ownSlot,
    ShardSet shards,
    List<ReplicaSet> sets,
    Set<Integer> slots) {
  /** Finds them among the shards of {@code scope}, which is all shards except in simulations. */
  public static Neighbours of(ClusterView view, int ownSlot, ShardSet scope) {
    return of(
        view.contract().keyspaceVersion(),
        view.migration().isPresent(),
        view.primary(),
        ownSlot,
        scope);
  }

  static Neighbours of(
      long version, boolean isMigrating, Keyspace keyspace, int ownSlot, ShardSet scope) {
    ShardSet shards = scope.filter(shard -> keyspace.replicas(shard).contains(ownSlot));
    List<ReplicaSet> sets = shards.stream().map(keyspace::replicas).distinct().toList();
    Set<Integer> slots = new TreeSet<>();
    sets.forEach(set -> slots.addAll(set.slots()));
    slots.remove(ownSlot);
    return new Neighbours(version, isMigrating, keyspace, ownSlot, shards, sets, slots);
  }

  /** Returns whether these are still the neighbours of {@code slot}. */
  public boolean areCurrent(ClusterView view, int slot) {
    return slot == ownSlot
        && keyspaceVersion == view.contract().keyspaceVersion()
        && isMigrating == view.migration().isPresent();
  }

  ShardSet sharedWith(int slot) {
    return shards.filter(shard -> keyspace.replicas(shard).contains(slot));
  }

  /** Returns whether we and such peers form a majority for every one of our shards. */
  boolean haveQuorum(IntPredicate such) {
    return slots.stream().allMatch(such::test)
        || sets.stream().allMatch(set -> 1 + count(set, such) >= set.majority());
  }

  /** Returns whether we and such peers form a majority for any of our shards, if we have shards. */
  boolean haveAnyQuorum(IntPredicate such) {
    return sets.isEmpty() || sets.stream().anyMatch(set -> 1 + count(set, such) >= set.majority());
  }

  private long count(ReplicaSet set, IntPredicate such) {
    return set.slots().stream().filter(slot -> slot != ownSlot && such.test(slot)).count();
  }
}
