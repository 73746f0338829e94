package network.wcn.domain.repair;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import network.wcn.domain.keyspace.Keyspace;
import network.wcn.domain.keyspace.ReplicaSet;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.release.NetworkReleases;

/**
 * The peers of one operator: the other operators with which it shares shards.
 *
 * @param shards the shards that the operator holds
 * @param sets the distinct replica sets of these shards
 * @param slots the other operators in these sets
 * @param isNative the network's mode
 */
public record Neighbours(
    long keyspaceVersion,
    boolean isMigrating,
    Keyspace keyspace,
    int ownSlot,
    ShardSet shards,
    List<ReplicaSet> sets,
    Set<Integer> slots,
    boolean isNative) {
  /**
   * Finds the peers among the shards of {@code scope}, which is all shards except in simulations.
   */
  public static Neighbours of(ClusterView view, int ownSlot, ShardSet scope) {
    return of(
        view.contract().keyspaceVersion(),
        view.migration().isPresent(),
        view.primary(),
        ownSlot,
        scope,
        NetworkReleases.of(view).isNative());
  }

  static Neighbours of(
      long version,
      boolean isMigrating,
      Keyspace keyspace,
      int ownSlot,
      ShardSet scope,
      boolean isNative) {
    ShardSet shards = scope.filter(shard -> keyspace.replicas(shard).contains(ownSlot));
    List<ReplicaSet> sets = shards.stream().map(keyspace::replicas).distinct().toList();
    Set<Integer> slots = new TreeSet<>();
    sets.forEach(set -> slots.addAll(set.slots()));
    slots.remove(ownSlot);
    return new Neighbours(version, isMigrating, keyspace, ownSlot, shards, sets, slots, isNative);
  }

  /** Returns whether these are still the neighbours of {@code slot}. */
  public boolean areCurrent(ClusterView view, int slot) {
    return slot == ownSlot
        && isNative == NetworkReleases.of(view).isNative()
        && keyspaceVersion == view.contract().keyspaceVersion()
        && isMigrating == view.migration().isPresent()
        && keyspace.equals(view.primary());
  }

  /** Returns whether no migration has completed since these neighbours were found. */
  public boolean haveKeyspaceOf(ClusterView view) {
    return primaryVersion() == RepairHistory.primaryVersion(view);
  }

  long primaryVersion() {
    return RepairHistory.primaryVersion(keyspaceVersion, isMigrating);
  }

  ShardSet sharedWith(int slot) {
    return sharedWith(slot, shards);
  }

  ShardSet sharedWith(int slot, ShardSet scope) {
    return shards.and(scope).filter(shard -> keyspace.replicas(shard).contains(slot));
  }

  /**
   * Returns whether this operator and the matching peers form a majority for every one of its
   * shards.
   */
  boolean haveQuorum(IntPredicate peerFilter) {
    return slots.stream().allMatch(peerFilter::test)
        || sets.stream().allMatch(set -> 1 + count(set, peerFilter) >= set.majority());
  }

  /**
   * Returns whether this operator and the matching peers form a majority for at least one of its
   * shards, or it has no shards.
   */
  boolean haveAnyQuorum(IntPredicate peerFilter) {
    return sets.isEmpty()
        || sets.stream().anyMatch(set -> 1 + count(set, peerFilter) >= set.majority());
  }

  private long count(ReplicaSet set, IntPredicate peerFilter) {
    return set.slots().stream().filter(slot -> slot != ownSlot && peerFilter.test(slot)).count();
  }
}
