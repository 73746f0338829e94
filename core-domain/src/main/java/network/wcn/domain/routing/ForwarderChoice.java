package network.wcn.domain.routing;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the operator that forwards calls to a replica to which there is no connection. The
 * replica may be healthy, and only the way to it cut.
 *
 * <p>Forwarders are tried nearest first. One that gets through is kept until it fails {@value
 * #MAX_FAILURES} times in a row. If all have failed the replica is probably down, and only four
 * calls a second probe them in turn; the other calls fail at once.
 *
 * <p>Example: A is cut off from B, C and D. It asks E to forward each call, so a write reaches all
 * five replicas and takes the round trips A-E and E-B.
 *
 * <p>Times are those of a monotonic clock. Not safe for use by several threads at once.
 *
 * @param <K> what names an operator
 * @see "docs/deploy/regions.md#partial-partitions"
 */
public final class ForwarderChoice<K> {
  private static final int MAX_FAILURES = 3;
  private static final long PROBE_INTERVAL_NANOS = 250_000_000L;

  /** What was learned is forgotten when no forwarder for a replica was wanted for so long. */
  private static final long FORGET_NANOS = 15_000_000_000L;

  private final Map<K, History<K>> byReplica = new HashMap<>();

  /**
   * Returns who forwards the next call to {@code replica}, or nothing if that call shall fail.
   *
   * @param forwarders the other operators that are connected and were not tried for this call,
   *     nearest first
   */
  public Optional<K> choose(K replica, List<K> forwarders, long nowNanos) {
    byReplica.values().removeIf(history -> history.isForgotten(nowNanos));
    History<K> history = byReplica.computeIfAbsent(replica, _ -> new History<>());
    history.wantedNanos = nowNanos;
    if (history.working != null && forwarders.contains(history.working)) {
      return Optional.of(history.working);
    }
    Optional<K> untried = forwarders.stream().filter(k -> !history.failed.contains(k)).findFirst();
    if (untried.isPresent() || forwarders.isEmpty() || nowNanos - history.nextProbeNanos < 0) {
      return untried;
    }
    history.nextProbeNanos = nowNanos + PROBE_INTERVAL_NANOS;
    return Optional.of(forwarders.get(Math.floorMod(history.probes++, forwarders.size())));
  }

  /** Notes that {@code forwarder} brought an answer of {@code replica}. */
  public void worked(K replica, K forwarder) {
    History<K> history = byReplica.get(replica);
    if (history != null) {
      history.working = forwarder;
      history.failures = 0;
      history.failed.clear();
    }
  }

  /** Notes that {@code forwarder} brought no answer of {@code replica}. */
  public void failed(K replica, K forwarder, long nowNanos) {
    History<K> history = byReplica.get(replica);
    if (history == null) {
      return;
    }
    if (forwarder.equals(history.working)) {
      if (++history.failures < MAX_FAILURES) {
        return;
      }
      history.working = null;
    }
    if (history.failed.add(forwarder)) {
      history.nextProbeNanos = nowNanos + PROBE_INTERVAL_NANOS;
    }
  }

  /** Returns the forwarder that has lately brought answers of {@code replica}, if there is one. */
  public Optional<K> working(K replica, long nowNanos) {
    History<K> history = byReplica.get(replica);
    return history == null || history.isForgotten(nowNanos)
        ? Optional.empty()
        : Optional.ofNullable(history.working);
  }

  /** How the forwarders to one replica have done. */
  private static final class History<K> {
    private final Set<K> failed = new HashSet<>();
    private @Nullable K working;
    private int failures;
    private int probes;
    private long wantedNanos;
    private long nextProbeNanos;

    boolean isForgotten(long nowNanos) {
      return nowNanos - wantedNanos > FORGET_NANOS;
    }
  }
}
