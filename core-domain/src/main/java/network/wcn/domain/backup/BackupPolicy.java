package network.wcn.domain.backup;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.wcn.domain.record.Retention;
import network.wcn.domain.repair.RepairHistory;

/**
 * Decides when a database makes backups and which it keeps.
 *
 * <p>The interval starts at the last success, not at the start of the process, so restarts neither
 * skip a backup nor add one. A failed backup is retried three times, 15 minutes apart, and then one
 * interval after the first of these attempts.
 *
 * <p>The clock and the dates in the catalogue may be wrong; only the catalogue's order is reliable.
 * Scheduling therefore ignores backups that are dated in the future. For retention, a backup's age
 * is the sum of the gaps between successful backups, from it to the latest. Each gap is capped at a
 * day, or at the interval if that is longer, so a clock jump cannot expire all backups at once.
 *
 * @param interval the time from one success to the next backup, BACKUP_INTERVAL_SECS
 * @param retentionDays how long completed backups are kept, BACKUP_RETENTION_DAYS; 0 or less keeps
 *     them forever
 * @see "docs/operate/backup.md#database-backups"
 */
public record BackupPolicy(Duration interval, int retentionDays) {
  private static final Duration RETRY_AFTER = Duration.ofMinutes(15);
  private static final int MAX_ATTEMPTS = 4;
  private static final Duration DAY = Duration.ofDays(1);

  /** The free space that a backup needs, in tenths of the database's size. */
  private static final int SPACE_TENTHS = 12;

  /**
   * Checks the interval.
   *
   * @throws IllegalArgumentException if it is not positive
   */
  public BackupPolicy {
    if (!interval.isPositive()) {
      throw new IllegalArgumentException("the interval must be positive, got " + interval);
    }
  }

  /**
   * Returns when the next backup is due; {@code now} or earlier if it is due immediately.
   *
   * @param catalogue all backups, in the order in which they were begun
   */
  public Instant nextRun(List<BackupRow> catalogue, Instant now) {
    Optional<Instant> afterSuccess =
        lastSuccess(catalogue, now).map(row -> row.createdAt().plus(interval));
    Instant due = afterSuccess.orElse(now);
    List<BackupRow> failures =
        catalogue.stream()
            .filter(row -> row.status() == DatabaseBackupStatus.FAILED)
            .filter(row -> !isInFuture(row.createdAt(), now) && !isInFuture(row.updatedAt(), now))
            .filter(row -> afterSuccess.isEmpty() || !row.createdAt().isBefore(due))
            .toList();
    if (failures.isEmpty()) {
      return due;
    }
    if (failures.size() % MAX_ATTEMPTS != 0) {
      return later(due, failures.getLast().updatedAt().plus(RETRY_AFTER));
    }
    BackupRow first = failures.get(failures.size() - MAX_ATTEMPTS);
    return later(due, first.createdAt().plus(interval));
  }

  private static Instant later(Instant one, Instant other) {
    return one.isAfter(other) ? one : other;
  }

  /** Returns whether a date lies so far after {@code now} that one of the two is wrong. */
  public static boolean isInFuture(Instant date, Instant now) {
    return date.isAfter(now.plusSeconds(Retention.LEEWAY_SECONDS));
  }

  /**
   * Returns the last backup that was completed and is not dated in the future, even if it has been
   * deleted since.
   */
  public static Optional<BackupRow> lastSuccess(List<BackupRow> catalogue, Instant now) {
    return successes(catalogue).reversed().stream()
        .filter(row -> !isInFuture(row.createdAt(), now))
        .findFirst();
  }

  private static List<BackupRow> successes(List<BackupRow> catalogue) {
    return catalogue.stream()
        .filter(row ->
            row.status() == DatabaseBackupStatus.COMPLETED
                || row.status() == DatabaseBackupStatus.DELETED)
        .toList();
  }

  /**
   * Returns the backups to delete, oldest first: those that are {@linkplain #pastRetention past
   * their retention}, if later backups confirm their age.
   */
  public List<BackupRow> outdated(List<BackupRow> catalogue, Instant now) {
    Duration maxGap = interval.compareTo(DAY) > 0 ? interval : DAY;
    List<BackupRow> successes = successes(catalogue);
    Duration age = Duration.ZERO;
    Set<BackupRow> confirmedOld = new HashSet<>();
    for (int i = successes.size() - 2; i >= 0; i--) {
      Duration gap =
          Duration.between(successes.get(i).createdAt(), successes.get(i + 1).createdAt());
      age = age.plusMillis(Math.clamp(gap.toMillis(), 0, maxGap.toMillis()));
      if (age.toDays() >= retentionDays) {
        confirmedOld.add(successes.get(i));
      }
    }
    return pastRetention(catalogue, now).stream().filter(confirmedOld::contains).toList();
  }

  /**
   * Returns the backups that may be deleted to make room for a new one, oldest first: those whose
   * date is further from {@code now} than the retention. The last complete one is never among them.
   */
  public List<BackupRow> pastRetention(List<BackupRow> catalogue, Instant now) {
    Duration retention = Duration.ofDays(retentionDays);
    return deletableForSpace(catalogue).stream()
        .filter(row -> Duration.between(row.createdAt(), now).abs().compareTo(retention) > 0)
        .toList();
  }

  /**
   * Returns the backups that may be deleted early if the database needs their space, oldest first:
   * all but the last complete one, unless they are to be kept forever.
   */
  public List<BackupRow> deletableForSpace(List<BackupRow> catalogue) {
    List<BackupRow> complete =
        catalogue.stream().filter(row -> row.status() == DatabaseBackupStatus.COMPLETED).toList();
    return retentionDays <= 0 || complete.isEmpty()
        ? List.of()
        : complete.subList(0, complete.size() - 1);
  }

  /**
   * Returns whether a backup may hold deleted records whose tombstones the network has purged. A
   * backup that is dated far in the future has an unknown age, and counts as too old as well.
   */
  public static boolean isTooOldToRestore(Instant createdAt, Instant now) {
    return Duration.between(createdAt, now).abs().toSeconds() >= Retention.TOMBSTONE_TTL_SECONDS;
  }

  /**
   * Returns the time from which a backup's age counts. If its database had missed a round of
   * repair, it may lack everything since that round was due.
   *
   * @param roundSeconds the latest round before the backup; 0 for a database without peers
   */
  public static Instant currentUntil(Instant createdAt, long roundSeconds) {
    Instant due = Instant.ofEpochSecond(roundSeconds + RepairHistory.PERIOD_SECONDS);
    return roundSeconds != 0 && due.isBefore(createdAt) ? due : createdAt;
  }

  /** Returns the free space that is needed to back up files of {@code sizeBytes}. */
  public static long neededSpaceBytes(long sizeBytes) {
    return sizeBytes / 10 * SPACE_TENTHS;
  }
}
