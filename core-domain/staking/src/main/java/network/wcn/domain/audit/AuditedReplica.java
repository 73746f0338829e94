package network.wcn.domain.audit;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import network.wcn.domain.keyspace.ReplicaSet;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.ContractMigration;

/**
 * The operator that must hold the record of a {@link HiddenAudit}: at first the operator that
 * acknowledged the write. If that operator loses the shard in a migration, the joiner that copies
 * from it takes its place.
 *
 * @param holders the shard's replicas in the latest view
 * @param migrationId the latest migration in that view
 * @param predatesMigration whether the record existed before any running migration. A joiner may
 *     miss a later write without fault
 * @param others the slots of the other operators that have been replicas of the record
 * @param sources the slots of the operators that had to hold the record before this one
 */
public record AuditedReplica(
    int slot,
    ShardId shard,
    ReplicaSet holders,
    long migrationId,
    boolean predatesMigration,
    Set<Integer> others,
    Set<Integer> sources) {
  public AuditedReplica {
    others = without(slot, others);
    sources = without(slot, sources);
  }

  /** Returns the operator in {@code slot}, which has acknowledged a write in {@code view}. */
  static AuditedReplica of(ClusterView view, ShardId shard, int slot) {
    return new AuditedReplica(
        slot,
        shard,
        view.primaryReplicas(shard),
        view.contract().migration().id(),
        view.migration().isEmpty(),
        recipients(view, shard),
        Set.of());
  }

  /** Returns the slots to which a coordinator sends a write. */
  public static Set<Integer> recipients(ClusterView view, ShardId shard) {
    Set<Integer> slots = new HashSet<>(view.primaryReplicas(shard).slots());
    view.migratingReplicas(shard).ifPresent(next -> slots.addAll(next.slots()));
    return slots;
  }

  /**
   * Returns whether a running migration takes the shard from this operator. It is then not blamed
   * for an unanswered call, because the migration may have ended since the oracle read {@code
   * view}.
   */
  public boolean isLeaving(ClusterView view) {
    return view.migratingReplicas(shard).filter(next -> !next.contains(slot)).isPresent();
  }

  /** Returns who must hold the record in {@code view}, or empty if that is not certain. */
  Optional<AuditedReplica> carriedInto(ClusterView view) {
    ContractMigration latest = view.contract().migration();
    boolean hasUnknownJoiners =
        latest.id() != migrationId && (latest.id() != migrationId + 1 || latest.isAborted());
    if (hasUnknownJoiners) {
      return Optional.empty();
    }
    ReplicaSet next = view.primaryReplicas(shard);
    Set<Integer> allOthers = new HashSet<>(others);
    allOthers.addAll(recipients(view, shard));
    Set<Integer> allSources = new HashSet<>(sources);
    allSources.add(slot);
    Optional<Integer> holder = next.contains(slot) ? Optional.of(slot) : pairedJoiner(next);
    return holder.map(nextSlot ->
        new AuditedReplica(
            nextSlot,
            shard,
            next,
            latest.id(),
            predatesMigration || !latest.isRunning(),
            allOthers,
            allSources));
  }

  /** Returns the joiner that copies from this operator. Joiners and leavers are paired in order. */
  private Optional<Integer> pairedJoiner(ReplicaSet next) {
    if (!predatesMigration) {
      return Optional.empty();
    }
    int position =
        holders.slots().stream().filter(old -> !next.contains(old)).toList().indexOf(slot);
    return next.slots().stream().filter(each -> !holders.contains(each)).skip(position).findFirst();
  }

  private static Set<Integer> without(int slot, Set<Integer> slots) {
    return slots.stream().filter(other -> other != slot).collect(Collectors.toUnmodifiableSet());
  }
}
