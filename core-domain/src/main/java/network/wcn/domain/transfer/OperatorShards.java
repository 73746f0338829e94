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
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.Migration;
import network.wcn.domain.replica.ShardChange;
import network.wcn.domain.transfer.TransferRecord.Stage;

/**
 * Tells {@link MigrationDriver} which shards an operator has to copy and which to drop.
 *
 * @param slot the operator's slot
 * @param scope the shards that exist: all, except in tests of small networks
 */
record OperatorShards(ClusterView view, int slot, ShardSet scope) {
  private static final long MICROS_PER_SECOND = 1_000_000;

  /** Returns whether a migration runs and the contract waits for the operator. */
  boolean isCopying() {
    return view.migration().filter(running -> running.pulling().contains(slot)).isPresent();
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
        new ShardChange(ShardChange.Kind.EXPECTED, isCopying() ? toDrop() : ShardSet.EMPTY));
  }

  /**
   * Returns whether no reorganisation can give the stale shards back to the operator.
   *
   * <p>Without a safe view, that is certain only in a network's first migration, because no shard
   * has moved before it.
   *
   * @param safeView the view at a block that no chain reorganisation will undo, if known
   */
  boolean mayDrop(Optional<ContractView> safeView) {
    boolean isMigrating = view.migration().isPresent();
    Stage endOfLastMigration =
        new Stage(view.contract().migration().id() - (isMigrating ? 1 : 0), /* isRunning= */ false);
    return safeView
        .map(safe ->
            !endOfLastMigration.isAfter(Stage.of(safe)) || (isMigrating && isNewcomer(safe)))
        .orElse(isMigrating && endOfLastMigration.migration() == 0);
  }

  /**
   * Returns whether {@code safe} shows the previous migration, and the operator on neither side of
   * it. The operator may have had another slot then.
   */
  private boolean isNewcomer(ContractView safe) {
    return safe.migration().id() == view.contract().migration().id() - 1
        && safe.slotOf(view.operator(slot).orElseThrow().id()).stream()
            .noneMatch(earlier ->
                safe.keyspaceInForce().operators().contains(earlier)
                    || safe.newestKeyspace().operators().contains(earlier));
  }

  /** Returns the change that makes the database delete the stale shards. */
  ShardChange removal() {
    return new ShardChange(
        view.migration().isPresent() ? ShardChange.Kind.CLEARED : ShardChange.Kind.GIVEN_UP,
        toDrop());
  }

  /** Returns the change that tells the database that the new shards have been copied. */
  ShardChange arrival() {
    return new ShardChange(ShardChange.Kind.ARRIVED, toDrop());
  }

  /**
   * Returns the shards whose local data is stale: during a migration those that are new to the
   * operator, and otherwise all shards that it does not hold.
   */
  ShardSet toDrop() {
    return scope.filter(shard ->
        !isHeld(shard) && (view.migration().isEmpty() || (isCopying() && willBeHeld(shard))));
  }

  /**
   * Returns the lost shards that need a rebuild: those that the operator has to hold and that no
   * migration will copy.
   *
   * <p>If the loss happened after the migration began, the migration's new shards need a rebuild
   * too. The operator may already have reported its completion to the contract, without the view
   * showing that yet.
   */
  ShardSet toRebuild(MissingShards lost) {
    boolean isCoveredByMigration =
        isCopying()
            && lost.since() <= view.migration().orElseThrow().startedAt() * MICROS_PER_SECOND;
    return lost.shards()
        .and(scope)
        .filter(shard -> isHeld(shard) || (!isCoveredByMigration && willBeHeld(shard)));
  }

  /**
   * Returns the transfers that would rebuild every shard that the operator holds or is about to
   * hold.
   */
  List<ShardTransfer> rebuildOfAll() {
    return rebuildOf(scope.filter(shard -> isHeld(shard) || willBeHeld(shard)));
  }

  private List<ShardTransfer> rebuildOf(ShardSet lost) {
    return ShardTransfer.ofRebuild(view.primary(), target().orElse(view.primary()), slot, lost);
  }

  /**
   * Returns the transfers that remain to be done.
   *
   * @param lost the shards that the operator's database has lost
   * @param alreadyCopied the new shards that the database already holds
   * @param cleanedAt when its stale data of the new shards was dropped, in Unix nanoseconds
   */
  List<ShardTransfer> toCopy(ShardSet lost, ShardSet alreadyCopied, long cleanedAt) {
    ShardSet toRebuild = isCopying() ? lost.filter(this::isHeld) : lost;
    List<ShardTransfer> transfers = new ArrayList<>(rebuildOf(toRebuild));
    if (isCopying()) {
      MigrationPlan plan = new MigrationPlan(view.primary(), target().orElseThrow());
      // A lost shard must come from a majority. Copying it from the one leaving operator could miss
      // acknowledged writes.
      ShardSet remaining =
          scope.filter(shard -> !alreadyCopied.contains(shard) && !toRebuild.contains(shard));
      transfers.addAll(
          view.schedule().mayHaveUsedJointQuorum(cleanedAt)
              ? ShardTransfer.ofLateJoiner(plan, slot, remaining)
              : ShardTransfer.ofMigration(plan, slot, remaining));
    }
    return view.settings().allowsVerifiedNamespaces()
        ? transfers.stream().map(ShardTransfer::withWitnesses).toList()
        : transfers;
  }
}
