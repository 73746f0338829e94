package network.wcn.clientapp;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;

/** Counts a listener's connections against its limits. Safe for use by many threads. */
final class ConnectionCounts {
  private final int max;
  private final int maxPerAddress;

  @GuardedBy("this")
  private final Map<InetAddress, Integer> byAddress = new HashMap<>();

  @GuardedBy("this")
  private int total;

  ConnectionCounts(int max, int maxPerAddress) {
    this.max = max;
    this.maxPerAddress = maxPerAddress;
  }

  /** Counts a connection and returns true, unless it is one too many. */
  synchronized boolean enter(InetAddress address) {
    // A proxy on this machine brings the connections of many addresses.
    boolean addressIsFull =
        !address.isLoopbackAddress() && byAddress.getOrDefault(address, 0) >= maxPerAddress;
    if (total >= max || addressIsFull) {
      return false;
    }
    total++;
    byAddress.merge(address, 1, Integer::sum);
    return true;
  }

  synchronized void leave(InetAddress address) {
    total--;
    byAddress.computeIfPresent(address, (_, count) -> count == 1 ? null : count - 1);
  }

  synchronized int total() {
    return total;
  }
}
