package network.wcn.domain.replica;

import java.util.OptionalLong;
import network.wcn.domain.record.Retention;

/**
 * Decides from a database's files whether it may have {@linkplain ReplicaEvent.Lost lost} writes.
 *
 * <p>Files vouch for each other, and each is written after those that it vouches for:
 *
 * <pre>
 *  COMMITTED      the engine's files reach a position; MISSING exists
 *  MISSING.since  MISSING knows of the latest loss; COMMITTED exists
 * </pre>
 *
 * <p>A directory with neither file was written by an earlier release, and is trusted.
 *
 * @see "docs/operate/recovery.md#lost-files"
 */
public final class LossRules {
  /** What a check of the engine's files has found. Anything but INTACT is a loss. */
  public enum Finding {
    INTACT,
    WRITES_MISSING,
    POSITION_MISSING
  }

  private LossRules() {}

  /**
   * Judges the engine's files.
   *
   * @param isEngineBehind whether they have a gap, or end before the committed position
   * @param committed the position, if it can be read
   * @param hasVouchingFile whether one of the two files exists, even if it is damaged
   */
  public static Finding ofEngineFiles(
      boolean isEngineBehind, OptionalLong committed, boolean hasVouchingFile) {
    if (isEngineBehind) {
      return Finding.WRITES_MISSING;
    }
    return committed.isEmpty() && hasVouchingFile ? Finding.POSITION_MISSING : Finding.INTACT;
  }

  /**
   * Returns whether {@code saved} is an older copy that could hide a loss. Within one loss, a
   * database only gains shards. So a copy claims too much only if it is from before the latest
   * loss, or from when the database was new.
   */
  public static boolean isOutdated(Replica saved, long latestLossUnixMicros, boolean isStillNew) {
    return latestLossUnixMicros > saved.missing().since()
        || (saved.data() == ReplicaPhase.NEW && !isStillNew);
  }

  /**
   * Returns whether a compaction could lose acknowledged writes by trusting a clock that no write
   * has confirmed. A long downtime looks the same as a clock that is far ahead, and such a clock
   * makes live records look expired.
   */
  public static boolean compactionMayLoseWrites(long lastUsedUnixSeconds, long nowUnixSeconds) {
    return nowUnixSeconds - lastUsedUnixSeconds > Retention.TOMBSTONE_TTL_SECONDS;
  }
}
