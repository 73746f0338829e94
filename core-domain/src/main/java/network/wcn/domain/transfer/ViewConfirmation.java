package network.wcn.domain.transfer;

import java.time.Duration;
import java.util.Optional;
import network.wcn.domain.Backoff;
import network.wcn.domain.transfer.TransferRecord.Stage;

/**
 * Tracks whether a node's view is confirmed, which it must be before the node drops shards or
 * exempts them from a rebuild.
 *
 * <p>A node can start from an old view, for example if its provider is still syncing, and a
 * provider can report a false one. By such a view, shards that the operator holds today may look
 * like leftovers.
 *
 * <p>A current view can still be undone: Optimism may reorganise its latest blocks up to 12 hours
 * later. So a node drops shards only once the end of the migration that took them away is in a
 * finalized block. And it reports a migration as complete only once the start is in such a block:
 * until then, joint quorums keep every write on the old replicas too. Times are Unix nanoseconds.
 */
final class ViewConfirmation {
  static final String PROBLEM =
      "too few providers or other operators confirm this node's cluster view, so it drops no"
          + " shards; check RPC_PROVIDER_URL, and that most operators are reachable";

  static final String NOT_SAFE =
      "waiting until the start or end of a migration is in a finalized block of the"
          + " chain; if that takes hours, check RPC_PROVIDER_URL and RPC_FINALITY_BLOCKS";

  private static final Duration MAX_AGE = Duration.ofSeconds(30);
  private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(10));

  private Optional<Assignment> confirmedAssignment = Optional.empty();
  private boolean isDropSafe;
  private Optional<Stage> finalStage = Optional.empty();
  private long checkedAt;
  private boolean isChecking;
  private int failures;

  /** Returns whether a recent check has confirmed exactly this assignment of shards. */
  boolean covers(OperatorShards shards, long now) {
    return Math.abs(now - checkedAt) <= MAX_AGE.toNanos()
        && confirmedAssignment.equals(Optional.of(shards.assignment()));
  }

  /**
   * Returns whether the latest check has confirmed the view, but a reorganisation could still give
   * the shards back.
   */
  boolean awaitsSafeBlock() {
    return confirmedAssignment.isPresent() && !isDropSafe;
  }

  /** Returns whether a check has shown that no reorganisation can undo {@code stage}. */
  boolean isFinal(Stage stage) {
    return finalStage.filter(known -> !stage.isAfter(known)).isPresent();
  }

  /** Begins a check if one is due, and returns whether it did. */
  boolean beginCheck(OperatorShards shards, long now) {
    boolean isPausing =
        failures > 0 && Math.abs(now - checkedAt) < BACKOFF.after(failures).toNanos();
    if (isChecking || isPausing || covers(shards, now)) {
      return false;
    }
    isChecking = true;
    return true;
  }

  /** Ends a check. {@code shards} is empty if the operator has left the network meanwhile. */
  void endCheck(ViewEvidence evidence, Optional<OperatorShards> shards, long now) {
    confirmedAssignment =
        shards
            .filter(own -> evidence.confirms(own.view().contract(), own.slot()))
            .map(OperatorShards::assignment);
    isDropSafe = shards.filter(own -> own.mayDrop(evidence.safe())).isPresent();
    if (confirmedAssignment.isPresent()) {
      evidence.safe().ifPresent(safe -> finalStage = Optional.of(Stage.of(safe)));
    }
    checkedAt = now;
    isChecking = false;
    failures = confirmedAssignment.isPresent() ? 0 : failures + 1;
  }

  /**
   * Returns the problem after repeated failures. One failure is normal: the contract may have
   * changed during the check.
   */
  Optional<String> problem() {
    return failures > 1 ? Optional.of(PROBLEM) : Optional.empty();
  }
}
