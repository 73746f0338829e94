package network.wcn.domain.transfer;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.keyspace.Keyspace;
import network.wcn.domain.keyspace.MigrationPlan;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.Migration;
import network.wcn.domain.replica.ShardChange;

/**
 * Tells {@link MigrationDriver} which shards an operator has to copy and which to delete.
 *
 * @param slot of the operator
 * @param scope the shards that exist: all, except in tests of small networks
 */
record OperatorShards(ClusterView view, int slot, ShardSet scope) {
  private static final long MICROS = 1_000_000;

  /** Returns whether a migration runs and the contract waits for the operator. */
  boolean isCopying() {
    return view.migration().filter(now -> now.pulling().contains(slot)).isPresent();
  }

  boolean isHeld(ShardId shard) {
    return view.primary().replicas(shard).contains(slot);
  }

  private Optional<Keyspace> target() {
    return view.migration().map(Migration::target);
  }

  private boolean willBeHeld(ShardId shard) {
    return target().filter(next -> next.replicas(shard).contains(slot)).isPresent();
  }

  Assignment assignment() {
    return Assignment.of(view.contract(), slot);
  }

  /** Returns what the database needs to know about shards that it may have dropped. */
  List<ShardChange> toAnnounce() {
    return List.of(
        new ShardChange(ShardChange.Kind.HELD, scope.filter(this::isHeld)),
        new ShardChange(ShardChange.Kind.EXPECTED, isCopying() ? toForget() : ShardSet.EMPTY));
  }

  ShardChange removal() {
    return new ShardChange(
        view.migration().isPresent() ? ShardChange.Kind.CLEARED : ShardChange.Kind.GIVEN_UP,
        toForget());
  }

  ShardChange arrival() {
    return new ShardChange(ShardChange.Kind.ARRIVED, toForget());
  }

  /** Returns the shards that are new to the operator, or after a migration all that it lacks. */
  ShardSet toForget() {
    return scope.filter(shard ->
        !isHeld(shard) && (view.migration().isEmpty() || (isCopying() && willBeHeld(shard))));
  }

  /**
   * Returns those of {@code lost} that the operator has to hold and no migration brings. A loss
   * since the migration began also counts for what it brings: the operator may have told the
   * contract before that all is there, and not have heard yet that this took effect.
   */
  ShardSet toRefill(MissingShards lost) {
    boolean areBrought =
        isCopying() && lost.since() <= view.migration().orElseThrow().startedAt() * MICROS;
    return lost.shards()
        .and(scope)
        .filter(shard -> isHeld(shard) || (!areBrought && willBeHeld(shard)));
  }

  /** Returns the transfers that would refill all that the operator holds, or is about to. */
  List<ShardTransfer> refillOfAll() {
    return refillOf(scope.filter(shard -> isHeld(shard) || willBeHeld(shard)));
  }

  private List<ShardTransfer> refillOf(ShardSet lost) {
    return ShardTransfer.ofRefill(view.primary(), target().orElse(view.primary()), slot, lost);
  }

  /**
   * Returns what has to be copied.
   *
   * @param lost by the operator's database
   * @param there the new shards that it holds already
   * @param cleanedAt when it removed its stale data of them, nanoseconds since the Unix epoch
   */
  List<ShardTransfer> toCopy(ShardSet lost, ShardSet there, long cleanedAt) {
    ShardSet toRefill = isCopying() ? lost.filter(this::isHeld) : lost;
    List<ShardTransfer> transfers = new ArrayList<>(refillOf(toRefill));
    if (isCopying()) {
      MigrationPlan plan = new MigrationPlan(view.primary(), target().orElseThrow());
      // A lost shard comes from a majority. A copy from one leaver must not pass for its refill.
      ShardSet awaited = scope.filter(shard -> !there.contains(shard) && !toRefill.contains(shard));
      transfers.addAll(
          view.schedule().mayHaveUsedJointQuorum(cleanedAt)
              ? ShardTransfer.ofLateJoiner(plan, slot, awaited)
              : ShardTransfer.ofMigration(plan, slot, awaited));
    }
    return view.settings().allowsVerifiedNamespaces()
        ? transfers.stream().map(ShardTransfer::withWitnesses).toList()
        : transfers;
  }
}
