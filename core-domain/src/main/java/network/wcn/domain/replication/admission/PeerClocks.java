package network.wcn.domain.replication.admission;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * Finds out whether a node's clock is wrong, since such a node must not serve clients.
 *
 * <p>Other operators' nodes tell their time in requests. The median decides, so one or two wrong
 * clocks do not matter. They are compared by a ticker that never jumps, so a jump of our own clock
 * shows at once. Not safe for use by several threads.
 */
public final class PeerClocks {
  /** Requests are in flight for some seconds, and nobody's clock is exact. */
  public static final long TOLERANCE_SECONDS = 60;

  /** How many operators count, those heard last: a machine that was suspended soon works again. */
  private static final int MAX_OPERATORS = 5;

  /** What each operator's clock showed when the ticker was at 0. */
  private final SequencedMap<Integer, Long> startSeconds = new LinkedHashMap<>();

  /** Notes what an operator's clock shows now, that is after so many seconds by the ticker. */
  public void onTime(int slot, long peerUnixSeconds, long tickerSeconds) {
    startSeconds.putLast(slot, peerUnixSeconds - tickerSeconds);
    if (startSeconds.size() > MAX_OPERATORS) {
      startSeconds.pollFirstEntry();
    }
  }

  /** Returns by how many seconds our clock is behind the network's; it is ahead if negative. */
  public long secondsBehind(long ownUnixSeconds, long tickerSeconds) {
    long own = ownUnixSeconds - tickerSeconds;
    // One more than there are others: our own clock is 0 s behind itself.
    long[] all = new long[startSeconds.size() + 1];
    int next = 0;
    for (long peer : startSeconds.values()) {
      all[next++] = peer - own;
    }
    Arrays.sort(all);
    long lower = all[(all.length - 1) / 2];
    long upper = all[all.length / 2];
    return Math.abs(lower) < Math.abs(upper) ? lower : upper;
  }

  /** Returns whether our clock is wrong, as far as we know. */
  public boolean isOwnWrong(long ownUnixSeconds, long tickerSeconds) {
    return Math.abs(secondsBehind(ownUnixSeconds, tickerSeconds)) > TOLERANCE_SECONDS;
  }
}
