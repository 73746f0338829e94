package network.wcn.app.node.service.status;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import network.wcn.app.base.metrics.PrometheusMetrics;
import network.wcn.app.node.service.Timer;
import network.wcn.app.node.service.membership.ClusterTracker;
import network.wcn.app.node.service.membership.ListedNode;
import network.wcn.app.node.service.membership.NodeInspector;
import network.wcn.domain.child.KeySpaceRegistry;
import network.wcn.domain.child.KeySpaces;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.LinkSettings;
import network.wcn.port.rpc.Priority;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.wire.encryption.KeySpaceAddress;

/**
 * Reports whether clients can use the registered key spaces.
 *
 * <p>It connects to each registered node as a new client would. The key space does not list this
 * node and rejects it, but only after the handshake has shown whether the registered key is right.
 */
public final class KeySpaceGauges {
  private static final Duration PROBE_INTERVAL = Duration.ofSeconds(20);
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
  private static final LinkSettings ONE_ATTEMPT =
      new LinkSettings(TIMEOUT, PROBE_INTERVAL, 1, TIMEOUT, Priority.LOW);

  private enum Result {
    CURRENT,
    OUTDATED,
    SILENT
  }

  private final ClusterKey clusterKey;
  private final RpcTransport transport;
  private final Ticker ticker;
  private final PrometheusMetrics metrics;

  @GuardedBy("this")
  private KeySpaceRegistry registry = KeySpaceRegistry.EMPTY;

  public KeySpaceGauges(
      ClusterKey clusterKey, RpcTransport transport, Ticker ticker, PrometheusMetrics metrics) {
    this.clusterKey = clusterKey;
    this.transport = transport;
    this.ticker = ticker;
    this.metrics = metrics;
  }

  public void start(ClusterTracker tracker, Timer timer) {
    tracker.follow((view, _) -> follow(KeySpaces.of(view).children()));
    timer.every(PROBE_INTERVAL, this::startProbe);
  }

  /** Adopts a registry, and forgets the results for the previous one. Never blocks. */
  synchronized void follow(KeySpaceRegistry next) {
    if (next.equals(registry)) {
      return;
    }
    registry = next;
    exportCount(
        "wcn_node_key_space_pending_namespaces",
        next,
        entry -> entry.isPending() && !entry.isRestored());
    exportCount("wcn_node_key_space_restored_namespaces", next, KeySpaceRegistry.Entry::isRestored);
    exportCount(
        "wcn_node_key_space_unenforced_namespaces",
        next,
        entry -> KeySpaceAddress.ifIgnoringParent(entry.lastAddress(), clusterKey).isPresent());
    export(next, Map.of());
    startProbe();
  }

  private void exportCount(
      String gauge, KeySpaceRegistry next, Predicate<KeySpaceRegistry.Entry> isCounted) {
    metrics.replaceGauges(
        gauge,
        next.entries().stream()
            .filter(isCounted)
            .collect(
                Collectors.groupingBy(entry -> labelsOf(entry.name()), Collectors.counting())));
  }

  private synchronized void startProbe() {
    KeySpaceRegistry probed = registry;
    if (!probed.entries().isEmpty()) {
      Thread.ofVirtual().name("key-space-probe").start(() -> export(probed, probeAll(probed)));
    }
  }

  private Map<String, List<Result>> probeAll(KeySpaceRegistry probed) {
    Map<String, List<Result>> results = new HashMap<>();
    for (KeySpaceRegistry.Entry entry : probed.entries()) {
      if (!entry.isPending()) {
        results.computeIfAbsent(
            entry.name(),
            _ ->
                KeySpaceAddress.open(entry.sealedAddress(), clusterKey)
                    .map(address ->
                        address.nodes().stream()
                            .gather(
                                Gatherers.mapConcurrent(NodeInspector.MAX_CONCURRENT, this::probe))
                            .toList())
                    .orElse(List.of(Result.OUTDATED)));
      }
    }
    return results;
  }

  private Result probe(String node) {
    try (RpcLink link = transport.dial(ListedNode.targetOf(node), ONE_ATTEMPT)) {
      var _ =
          Deadline.after(ticker, TIMEOUT)
              .await(ticker, POLL_INTERVAL, () -> resultOf(link) != Result.SILENT);
      return resultOf(link);
    } catch (IllegalArgumentException _) {
      return Result.OUTDATED; // No client can use this address either.
    } catch (LinkException _) {
      return Result.SILENT; // This node is stopping.
    }
  }

  private static Result resultOf(RpcLink link) {
    return link.isOpen()
        ? Result.CURRENT
        : link.lastFailure()
            .map(LinkException::kind)
            .filter(LinkException.Kind::isRefusal)
            .map(
                kind -> kind == LinkException.Kind.WRONG_PEER_ID ? Result.OUTDATED : Result.CURRENT)
            .orElse(Result.SILENT);
  }

  private synchronized void export(KeySpaceRegistry probed, Map<String, List<Result>> results) {
    if (probed.equals(registry)) {
      metrics.replaceGauges("wcn_node_key_space_outdated_nodes", count(results, Result.OUTDATED));
      metrics.replaceGauges("wcn_node_key_space_silent_nodes", count(results, Result.SILENT));
    }
  }

  private static Map<List<String>, Long> count(Map<String, List<Result>> results, Result wanted) {
    Map<List<String>, Long> series = new HashMap<>();
    results.forEach(
        (name, nodes) -> series.put(labelsOf(name), (long) Collections.frequency(nodes, wanted)));
    return series;
  }

  private static List<String> labelsOf(String keySpace) {
    return List.of("key_space", keySpace);
  }
}
