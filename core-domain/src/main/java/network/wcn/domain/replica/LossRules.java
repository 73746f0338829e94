package network.wcn.domain.replica;

import java.util.OptionalInt;
import network.wcn.domain.record.Retention;

/**
 * Decides from a database's files whether it may have {@linkplain ReplicaEvent.Lost lost} writes.
 *
 * <p>Two files vouch for each other and for the rest. Each is written after the state that it
 * attests:
 *
 * <pre>
 *  file       what must be true
 *  MANIFEST   the files that it lists exist, including COMMITTED
 *  COMMITTED  the engine's files reach the position in it, and MANIFEST reaches the number in it
 * </pre>
 *
 * @see "docs/operate/recovery.md#lost-files"
 */
public final class LossRules {
  /** What a check of the manifest has found. Anything but INTACT is a loss. */
  public enum Finding {
    INTACT,
    ROLLED_BACK,
    POSITION_MISSING
  }

  private LossRules() {}

  /**
   * Compares a manifest with the file that holds the commit position.
   *
   * @param listsCommitFile whether the manifest says that this file exists
   * @param committedNumber the manifest's number according to this file, if it can be read
   */
  public static Finding checkManifest(
      int number, boolean listsCommitFile, OptionalInt committedNumber) {
    if (committedNumber.isEmpty() && listsCommitFile) {
      return Finding.POSITION_MISSING;
    }
    return number < committedNumber.orElse(number) ? Finding.ROLLED_BACK : Finding.INTACT;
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
