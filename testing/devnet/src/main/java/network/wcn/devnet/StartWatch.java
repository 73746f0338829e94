package network.wcn.devnet;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;

/**
 * Tells servers that start slowly from servers that are stuck. There is no limit for a whole start,
 * only for the time in which no server reaches a state that it has not had before.
 */
final class StartWatch {
  private static final Duration MIN_STALL_TIMEOUT = Duration.ofSeconds(90);

  /** All servers share the machine's cores, so each step takes longer the more there are. */
  private static final Duration STALL_TIMEOUT_PER_SERVER = Duration.ofSeconds(6);

  private final Ticker ticker;
  private final Duration stallTimeout;
  private final Set<String> seen = new HashSet<>();
  private Deadline deadline;

  StartWatch(Ticker ticker, int serverCount) {
    Duration ofAll = STALL_TIMEOUT_PER_SERVER.multipliedBy(serverCount);
    this.ticker = ticker;
    this.stallTimeout = ofAll.compareTo(MIN_STALL_TIMEOUT) > 0 ? ofAll : MIN_STALL_TIMEOUT;
    this.deadline = Deadline.after(ticker, stallTimeout);
  }

  Duration stallTimeout() {
    return stallTimeout;
  }

  void observe(ServerName name, String state) {
    if (seen.add(name + " " + state)) {
      deadline = Deadline.after(ticker, stallTimeout);
    }
  }

  boolean isStalled() {
    return deadline.hasPassed(ticker);
  }
}
