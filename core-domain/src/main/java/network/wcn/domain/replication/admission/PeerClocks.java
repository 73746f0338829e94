package network.wcn.domain.replication.admission;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * Finds out whether a node's clock is wrong, since such a node must not serve clients.
 *
 * <p>Other operators' nodes tell their time in requests. The median decides, so one or two wrong
 * clocks do not matter. They are compared by a ticker that never jumps, so a jump of our own clock
 * shows at once.
 *
 * <p>If all clocks jump, or all machines sleep, what was heard before is wrong. Those who speak
 * again replace their word, but an operator that is down or has left never does. So the silent ones
 * do not count while an operator that still speaks agrees with our clock.
 *
 * <p>Not safe for use by several threads.
 */
public final class PeerClocks {
  /** Requests are in flight for some seconds, and nobody's clock is exact. */
  public static final long TOLERANCE_SECONDS = 60;

  /** How many operators count, those heard last: a machine that was suspended soon works again. */
  private static final int MAX_OPERATORS = 5;

  /** An operator is silent if another one was heard this much later. */
  private static final long SILENCE_SECONDS = 120;

  /** In the order in which they were heard. */
  private final SequencedMap<Integer, Sample> samples = new LinkedHashMap<>();

  /**
   * The time that an operator has told.
   *
   * @param startSeconds what its clock showed when the ticker was at 0
   */
  private record Sample(long startSeconds, long heardAtTickerSeconds) {}

  /** Notes what an operator's clock shows now, that is after so many seconds by the ticker. */
  public void onTime(int slot, long peerUnixSeconds, long tickerSeconds) {
    samples.putLast(slot, new Sample(peerUnixSeconds - tickerSeconds, tickerSeconds));
    if (samples.size() > MAX_OPERATORS) {
      samples.pollFirstEntry();
    }
  }

  private boolean isSilent(Sample sample) {
    long latest = samples.lastEntry().getValue().heardAtTickerSeconds();
    return latest - sample.heardAtTickerSeconds() > SILENCE_SECONDS;
  }

  private boolean isSeconded(long ownStartSeconds) {
    for (Sample sample : samples.values()) {
      if (Math.abs(sample.startSeconds() - ownStartSeconds) <= TOLERANCE_SECONDS
          && !isSilent(sample)) {
        return true;
      }
    }
    return false;
  }

  /** Returns by how many seconds our clock is behind the network's; it is ahead if negative. */
  public long secondsBehind(long ownUnixSeconds, long tickerSeconds) {
    long own = ownUnixSeconds - tickerSeconds;
    boolean isSeconded = isSeconded(own);
    long[] all = new long[samples.size() + 1];
    int count = 1; // The first is our own clock, which is 0 s behind itself.
    for (Sample sample : samples.values()) {
      if (!isSeconded || !isSilent(sample)) {
        all[count++] = sample.startSeconds() - own;
      }
    }
    Arrays.sort(all, 0, count);
    long lower = all[(count - 1) / 2];
    long upper = all[count / 2];
    return Math.abs(lower) < Math.abs(upper) ? lower : upper;
  }

  /** Returns whether our clock is wrong, as far as we know. */
  public boolean isOwnWrong(long ownUnixSeconds, long tickerSeconds) {
    return Math.abs(secondsBehind(ownUnixSeconds, tickerSeconds)) > TOLERANCE_SECONDS;
  }
}
