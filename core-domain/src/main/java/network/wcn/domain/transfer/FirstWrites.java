package network.wcn.domain.transfer;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.transfer.MigrationStatus.Writes;

/**
 * Holds back the first writes of a new network until they can outlast a machine.
 *
 * <p>A new database cannot tell that it has lost nothing, and is complete only when it has read all
 * other replicas. If one of them failed before that, a write could not be read until it is back. So
 * a node whose database starts incomplete takes writes only when one of these holds:
 *
 * <ul>
 *   <li>another replica holds a record, so that the network is not new;
 *   <li>another replica refuses probes, as those of the reference do, which vote from the start;
 *   <li>its database is complete, and so is each other replica that answers.
 * </ul>
 *
 * <p>Deterministic, and not safe for use by several threads.
 */
final class FirstWrites {
  /** Tells the probes of this class from those of a {@link TransferSchedule}. */
  static final int SCHEDULE_ID = -1;

  private boolean areTaken;
  private boolean isComplete;

  /** Present while writes are held back, once the database has said that it is incomplete. */
  private Optional<TransferSources> replicas = Optional.empty();

  /** Notes what the node's own database has said. */
  void checked(boolean isRefilling, OperatorShards shards) {
    isComplete = !isRefilling;
    if (!areTaken && replicas.isEmpty() && isRefilling) {
      replicas = Optional.of(TransferSources.toProbe(shards.refillOfAll()));
    }
    decide();
  }

  /** Returns the probes that are due; each must be reported as probed or missed. */
  List<TransferSchedule.Probe> nextProbes(long nowNanos) {
    return replicas.map(others -> others.nextProbes(nowNanos)).orElse(List.of());
  }

  void probed(TransferSchedule.Probe probe, TransferSchedule.Finding finding) {
    replicas.ifPresent(others -> others.probed(probe, finding));
    decide();
  }

  void probeMissed(
      TransferSchedule.Probe probe, String why, TransferSchedule.Miss miss, long nowNanos) {
    replicas.ifPresent(others -> others.probeMissed(probe, why, miss, nowNanos));
    decide();
  }

  private void decide() {
    areTaken |= replicas.map(this::allowWrites).orElse(isComplete);
    if (areTaken) {
      replicas = Optional.empty();
    }
  }

  private boolean allowWrites(TransferSources others) {
    return others.holdAnyData()
        || others.stream().anyMatch(TransferSource::keepsRefusing)
        || (isComplete && others.stream().allMatch(one -> one.isEmpty() || one.isAway()));
  }

  Writes state() {
    if (areTaken) {
      return Writes.TAKEN;
    }
    return replicas.isPresent() ? Writes.HELD_BACK : Writes.UNDECIDED;
  }
}
