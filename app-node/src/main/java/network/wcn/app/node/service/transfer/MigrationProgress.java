package network.wcn.app.node.service.transfer;

import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.transfer.MigrationStatus;

/**
 * Our operator's progress in copying shards, for the status page and {@code wcn node refill}.
 *
 * @param records the number of records copied so far, or by the last copy if none is running
 * @param bytes the size of their keys and values
 * @param copying how long the copy has taken
 * @param databaseProblem the error of our own database, if it is failing
 */
public record MigrationProgress(
    MigrationStatus status,
    long records,
    long bytes,
    Duration copying,
    Optional<String> databaseProblem) {
  /**
   * The progress of a node that has just started, and does not yet know which shards its database
   * is missing.
   */
  public static final MigrationProgress NONE =
      new MigrationProgress(
          new MigrationStatus(
              MigrationStatus.Phase.IDLE,
              ShardId.COUNT,
              0,
              0,
              0,
              new TreeMap<>(),
              new TreeSet<>(),
              new TreeSet<>(),
              Optional.empty(),
              Optional.empty()),
          0,
          0,
          Duration.ZERO,
          Optional.empty());

  /** Returns this progress with a new status, for use while nothing is being copied. */
  MigrationProgress with(MigrationStatus newStatus) {
    return new MigrationProgress(newStatus, records, bytes, copying, Optional.empty());
  }

  /** Returns the error of our own database or the contract, if either is failing. */
  public Optional<String> problem() {
    return status.problem().or(() -> databaseProblem);
  }

  public long bytesPerSecond() {
    return copying.isZero() ? 0 : Math.round(bytes / (copying.toNanos() / 1e9));
  }

  /** Estimates the remaining time from the rate so far; empty until a shard has been copied. */
  public Optional<Duration> timeLeft() {
    int shardsLeft = status.shards() - status.copied();
    return status.copiedNow() == 0
        ? Optional.empty()
        : Optional.of(copying.multipliedBy(shardsLeft).dividedBy(status.copiedNow()));
  }
}
