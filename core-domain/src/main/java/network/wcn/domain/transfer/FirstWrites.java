package network.wcn.domain.transfer;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.replica.ReplicaEvent;

/**
 * Finds out when the first writes of a new network can survive a machine failure, and reports that
 * to the replica's state machine.
 *
 * <p>A new database cannot know that it has lost nothing, so it is complete only after it has read
 * all other replicas. If one of them failed before that, a write could not be read until that
 * replica is back. So a node whose database starts incomplete accepts client writes only once one
 * of these holds:
 *
 * <ul>
 *   <li>another replica holds a record, so the network is not new;
 *   <li>another replica keeps refusing probes, so it probably runs the reference, which serves
 *       reads from the start;
 *   <li>the node's database is complete, and so is every other reachable replica.
 * </ul>
 *
 * <p>Deterministic, and not thread-safe.
 */
public final class FirstWrites {
  private final ShardSet scope;
  private final Consumer<ReplicaEvent> eventSink;

  private boolean areWritesAllowed;
  private boolean isDatabaseComplete;

  /**
   * The other replicas; present while writes are held back because the database started incomplete.
   */
  private Optional<TransferSources> otherReplicas = Optional.empty();

  /** Creates the check. {@code scope} is all shards, except in tests of small networks. */
  public FirstWrites(ShardSet scope, Consumer<ReplicaEvent> eventSink) {
    this.scope = scope;
    this.eventSink = eventSink;
  }

  /**
   * Handles the missing shards that the database has reported. {@code slot} is that of this node's
   * operator.
   */
  public void onMissingShards(MissingShards missing, ClusterView view, int slot) {
    if (areWritesAllowed) {
      return;
    }
    OperatorShards shards = new OperatorShards(view, slot, scope);
    isDatabaseComplete = shards.toRebuild(missing).isEmpty();
    if (otherReplicas.isEmpty() && !isDatabaseComplete) {
      otherReplicas = Optional.of(TransferSources.toProbe(shards.rebuildOfAll()));
    }
    decide();
  }

  /**
   * Returns the probes that are due. Report each result to {@link #probeSucceeded} or {@link
   * #probeFailed}.
   */
  public List<TransferSchedule.Probe> nextProbes(long nowNanos) {
    return otherReplicas.map(others -> others.nextProbes(nowNanos)).orElse(List.of());
  }

  public void probeSucceeded(TransferSchedule.Probe probe, TransferSchedule.Finding finding) {
    otherReplicas.ifPresent(others -> others.probeSucceeded(probe, finding));
    decide();
  }

  public void probeFailed(
      TransferSchedule.Probe probe,
      String reason,
      TransferSchedule.FailureKind failureKind,
      long nowNanos) {
    otherReplicas.ifPresent(others -> others.probeFailed(probe, reason, failureKind, nowNanos));
    decide();
  }

  private void decide() {
    areWritesAllowed |= otherReplicas.map(this::mayAllowWrites).orElse(isDatabaseComplete);
    if (areWritesAllowed) {
      otherReplicas = Optional.empty();
    }
    eventSink.accept(new ReplicaEvent.NetworkProbed(areWritesAllowed));
  }

  private boolean mayAllowWrites(TransferSources others) {
    return others.holdAnyData()
        || others.stream().anyMatch(TransferSource::keepsRefusing)
        || (isDatabaseComplete
            && others.stream().allMatch(source -> source.isEmpty() || source.isUnavailable()));
  }
}
