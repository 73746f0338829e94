package network.wcn.app.db.service.transfer;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import network.wcn.app.base.http.Readiness;
import network.wcn.app.base.http.Unready;
import network.wcn.app.db.store.SavedReplica;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.replica.Replica;
import network.wcn.domain.replica.ReplicaPhase;
import network.wcn.domain.replica.ShardChange;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks whether the database has all of its data. Passes events about requests and transfers to
 * the {@link Replica} state machine, and shows the result in {@code /health/ready}. Timeouts affect
 * only what is shown. Thread-safe.
 *
 * <p>A database that no node has used yet is ready, so that a script can wait for it before it
 * starts the nodes.
 *
 * @see "docs/operate/recovery.md#rebuilding-a-database"
 */
public final class CompletenessTracker implements RebuildListener, ShardDrops {
  private static final Logger log = LoggerFactory.getLogger(CompletenessTracker.class);

  /** If a rebuild makes no progress for this long, it is shown as stalled ({@code unfilled}). */
  private static final Duration STALL_TIMEOUT = Duration.ofMinutes(1);

  private final SavedReplica file;
  private final Readiness readiness;
  private final Ticker ticker;
  private volatile boolean isInUse;
  private volatile Deadline stallDeadline;

  /** The shards that were missing after the latest report of a node. */
  private MissingShards reported = MissingShards.NONE;

  public CompletenessTracker(SavedReplica file, Readiness readiness, Ticker ticker) {
    this.file = file;
    this.readiness = readiness;
    this.ticker = ticker;
    this.stallDeadline = Deadline.after(ticker, STALL_TIMEOUT);
  }

  @Override
  public void requested(OptionalLong keyspaceVersion) {
    if (!file.replica().hasNoMissingShards()) {
      isInUse = true;
      keyspaceVersion.ifPresent(file::noteRequest);
    }
  }

  @Override
  public void imported() {
    restartStallTimeout();
  }

  private void restartStallTimeout() {
    stallDeadline = Deadline.after(ticker, STALL_TIMEOUT);
  }

  @Override
  public void referenceTransferEnded() {
    file.noteReferenceTransfer();
  }

  @Override
  public void referenceTransferLost(ShardSet shards) {
    file.noteLostReferenceTransfer(shards);
  }

  @Override
  public ShardSet movedAway() {
    return file.replica().dropped().movedAway();
  }

  @Override
  public void note(ShardChange change) {
    file.reassign(change);
  }

  /** Merges the missing shards that a node of the operator reports, and returns the updated set. */
  public synchronized MissingShards report(MissingShards known) {
    MissingShards missing = file.merge(known);
    if (!missing.equals(reported)) {
      reported = missing;
      restartStallTimeout();
    }
    isInUse = true;
    updateReadiness();
    return missing;
  }

  /** Updates the server's readiness. */
  public synchronized void updateReadiness() {
    Replica replica = file.replica();
    boolean refusesReads = isInUse && !replica.hasNoMissingShards();
    if (!refusesReads) {
      restartStallTimeout(); // The timeout starts with the refusals.
    }
    boolean isStalled = refusesReads && stallDeadline.hasPassed(ticker);
    if (isStalled && !readiness.reasons().contains(Unready.UNFILLED)) {
      log.atWarn()
          .addKeyValue("shards", file.count())
          .addKeyValue("advice", Unready.UNFILLED.advice())
          .log(
              "The database refuses reads because it lacks data, and no rebuild is making progress");
    }
    readiness.set(Unready.REFILLING, refusesReads && !isStalled);
    readiness.set(Unready.UNFILLED, isStalled);
    ReplicaPhase displayedPhase =
        replica.hasNoMissingShards() ? replica.dataPhase() : ReplicaPhase.INCOMPLETE;
    readiness.note(
        "data",
        displayedPhase == ReplicaPhase.COMPLETE
            ? Optional.empty()
            : Optional.of(displayedPhase.text()));
  }
}
