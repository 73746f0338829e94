package network.wcn.domain.replication.admission;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.ClusterView;

/**
 * Detects whether this node's clock is wrong, since such a node must not serve clients.
 *
 * <p>Other operators' nodes report their time with their heartbeats. The median decides, so a
 * minority of wrong clocks does not matter. Samples are stored relative to a monotonic ticker, so a
 * jump of the local clock is detected at once.
 *
 * <p>If all clocks jump, or all machines sleep, the earlier samples are wrong. Running operators
 * replace their samples, but an operator that is down or has left never does. Stale samples are
 * therefore ignored as long as a fresh sample agrees with the local clock.
 *
 * <p>Not thread-safe.
 */
public final class PeerClocks {
  /** Allows for messages that are in flight for some seconds, and for ordinary clock skew. */
  public static final long TOLERANCE_SECONDS = 60;

  private static final long TOLERANCE_MILLIS = TOLERANCE_SECONDS * 1_000;

  /** A sample is stale if another one was received this much later. */
  private static final long STALE_MILLIS = 120_000;

  /** By operator slot, oldest first. */
  private final SequencedMap<Integer, Sample> samples = new LinkedHashMap<>();

  /**
   * The time that an operator has reported.
   *
   * @param startMillis the operator's time at the moment when the ticker was 0
   */
  private record Sample(long startMillis, long receivedAtTickerMillis) {}

  /**
   * Returns the slot of an operator whose time counts. Only those with shards do, because an open
   * network may have any number of others.
   */
  public static Optional<Integer> votingSlot(ClusterView view, OperatorId operator) {
    return view.slotOf(operator).stream()
        .boxed()
        .filter(view.primary().members()::contains)
        .findAny();
  }

  /** Records an operator's time, which was received when the ticker showed {@code tickerMillis}. */
  public void onTime(int slot, long peerUnixMillis, long tickerMillis) {
    samples.putLast(slot, new Sample(peerUnixMillis - tickerMillis, tickerMillis));
  }

  private boolean isStale(Sample sample) {
    long lastReceivedMillis = samples.lastEntry().getValue().receivedAtTickerMillis();
    return lastReceivedMillis - sample.receivedAtTickerMillis() > STALE_MILLIS;
  }

  private boolean isConfirmedByFreshSample(long ownStartMillis) {
    for (Sample sample : samples.values()) {
      if (Math.abs(sample.startMillis() - ownStartMillis) <= TOLERANCE_MILLIS && !isStale(sample)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns how many milliseconds the local clock is behind the network's; negative if it is ahead.
   */
  public long millisBehind(long ownUnixMillis, long tickerMillis) {
    long ownStartMillis = ownUnixMillis - tickerMillis;
    boolean isConfirmed = isConfirmedByFreshSample(ownStartMillis);
    long[] offsets = new long[samples.size() + 1];
    int count = 1; // The first is our own clock, which is 0 s behind itself.
    for (Sample sample : samples.values()) {
      if (!isConfirmed || !isStale(sample)) {
        offsets[count++] = sample.startMillis() - ownStartMillis;
      }
    }
    Arrays.sort(offsets, 0, count);
    // Take the median. Of two middle values, prefer the one nearer to the local clock.
    long lower = offsets[(count - 1) / 2];
    long upper = offsets[count / 2];
    return Math.abs(lower) < Math.abs(upper) ? lower : upper;
  }

  /** Returns whether the local clock differs from the network's by more than the tolerance. */
  public boolean isOwnWrong(long ownUnixMillis, long tickerMillis) {
    return Math.abs(millisBehind(ownUnixMillis, tickerMillis)) > TOLERANCE_MILLIS;
  }
}
