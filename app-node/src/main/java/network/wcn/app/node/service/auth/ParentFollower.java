package network.wcn.app.node.service.auth;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import network.wcn.app.base.metrics.PrometheusMetrics;
import network.wcn.app.base.peer.NodeAddresses;
import network.wcn.app.node.service.Timer;
import network.wcn.app.node.service.membership.ClusterTracker;
import network.wcn.app.node.service.membership.ListedNode;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.api.ClusterMethod;
import network.wcn.domain.auth.ParentLease;
import network.wcn.domain.child.KeySpaceRegistry;
import network.wcn.domain.child.KeySpaces;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.ClusterViewReader;
import network.wcn.domain.membership.ContractView;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.LinkSettings;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.Priority;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.thread.FatalErrors;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.encryption.KeySpaceAddress;
import network.wcn.wire.json.ApiResult;
import network.wcn.wire.json.ClusterJson;
import network.wcn.wire.onchain.OnChainData;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renews the node's {@link ParentLease} for each parent network, on one thread per registration. It
 * asks the replicas of one shard for their views, and all other known nodes only if that fails.
 */
public final class ParentFollower implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(ParentFollower.class);
  private static final Duration INTERVAL = Duration.ofSeconds(2);
  private static final Duration TIMEOUT = Duration.ofSeconds(3);
  private static final LinkSettings SETTINGS =
      new LinkSettings(TIMEOUT, INTERVAL, 1, TIMEOUT, Priority.HIGH);

  private final ClusterKey ownKey;
  private final ParentLeases leases;
  private final RpcTransport transport;
  private final Ticker ticker;
  private final PrometheusMetrics metrics;

  @GuardedBy("this")
  private final Map<Bytes, Thread> threads = new HashMap<>();

  @GuardedBy("this")
  private boolean isClosed;

  public ParentFollower(
      ClusterKey ownKey,
      ParentLeases leases,
      RpcTransport transport,
      Ticker ticker,
      PrometheusMetrics metrics) {
    this.ownKey = ownKey;
    this.leases = leases;
    this.transport = transport;
    this.ticker = ticker;
    this.metrics = metrics;
  }

  public void start(ClusterTracker tracker, Timer timer) {
    tracker.follow((view, _) -> follow(KeySpaces.of(view).parents()));
    timer.every(INTERVAL, () -> export(KeySpaces.of(tracker.view()).parents()));
  }

  private void export(KeySpaceRegistry parents) {
    metrics.replaceGauges(
        "wcn_node_key_space_unleased_namespaces",
        parents.entries().stream()
            .collect(
                Collectors.groupingBy(
                    entry -> List.of("key_space", entry.name()),
                    Collectors.summingLong(
                        entry -> leases.of(entry).isValid(ticker.nanos()) ? 0 : 1))));
  }

  private synchronized void follow(KeySpaceRegistry parents) {
    Set<Bytes> ended = new HashSet<>(threads.keySet());
    for (KeySpaceRegistry.Entry entry : parents.entries()) {
      ended.remove(entry.sealedAddress());
      if (!isClosed && !threads.containsKey(entry.sealedAddress())) {
        KeySpaceAddress.open(entry.sealedAddress(), ownKey)
            .ifPresent(address -> startThread(entry, address));
      }
    }
    ended.forEach(this::stopThread);
  }

  private synchronized void startThread(KeySpaceRegistry.Entry entry, KeySpaceAddress address) {
    // A platform thread, because computing the parent's keyspace takes 0.1 s of CPU.
    threads.put(
        entry.sealedAddress(),
        Thread.ofPlatform()
            .daemon()
            .name("parent-" + entry.name())
            .start(FatalErrors.reporting(new Parent(entry, address)::followUntilInterrupted)));
  }

  private synchronized void stopThread(Bytes registration) {
    Objects.requireNonNull(threads.remove(registration)).interrupt();
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    follow(KeySpaceRegistry.EMPTY);
  }

  /**
   * The links to one parent. They stay open, because nodes limit the handshakes of unknown peers.
   */
  private final class Parent {
    private final KeySpaceRegistry.Entry registration;
    private final KeySpaceAddress address;
    private final OnChainData data;
    private final NodeAddresses addresses = new NodeAddresses(Optional.empty());
    private final Map<LinkTarget, RpcLink> links = new HashMap<>();
    private ParentLease lease = ParentLease.NONE;

    Parent(KeySpaceRegistry.Entry registration, KeySpaceAddress address) {
      this.registration = registration;
      this.address = address;
      this.data = new OnChainData(address.clusterKey());
    }

    void followUntilInterrupted() {
      try {
        while (true) {
          if (!renew(nodesOf(view -> view.primaryReplicas(new ShardId(0)).slots()))) {
            boolean _ = renew(allNodes());
          }
          Thread.sleep(INTERVAL);
        }
      } catch (InterruptedException | LinkException _) {
        // The registration has ended, or the node is stopping.
      } finally {
        leases.remove(registration);
        links.values().forEach(RpcLink::close);
      }
    }

    /** Returns the registered nodes and those of the latest view. */
    private Set<LinkTarget> allNodes() {
      Set<LinkTarget> all = new HashSet<>(nodesOf(view -> view.primary().members()));
      all.addAll(registeredNodes());
      return all;
    }

    private List<LinkTarget> registeredNodes() {
      return address.nodes().stream().map(ListedNode::targetOf).toList();
    }

    private Set<LinkTarget> nodesOf(Function<ClusterView, List<Integer>> slots) {
      return lease.believedView().filter(this::provesKey).stream()
          .flatMap(view -> slots.apply(view).stream().flatMap(slot -> view.nodes(slot).stream()))
          .map(node -> addresses.primary(node, Api.CLUSTER))
          .collect(Collectors.toSet());
    }

    /** With a wrong cluster key, the view's addresses would be those of strangers. */
    private boolean provesKey(ClusterView view) {
      return KeySpaces.of(view).children().entries().stream().anyMatch(this::leadsHere);
    }

    private boolean leadsHere(KeySpaceRegistry.Entry entry) {
      return KeySpaceAddress.open(entry.sealedAddress(), address.clusterKey())
          .filter(child -> child.clusterKey().equals(ownKey))
          .isPresent();
    }

    /** Asks {@code nodes}, and returns whether their replies have renewed the lease. */
    private boolean renew(Set<LinkTarget> nodes) throws InterruptedException {
      if (nodes.isEmpty()) {
        return false;
      }
      links
          .entrySet()
          .removeIf(known -> closeUnless(nodes.contains(known.getKey()), known.getValue()));
      long askedNanos = ticker.nanos();
      Deadline deadline = Deadline.after(ticker, TIMEOUT);
      Map<PeerId, ContractView> replies = new ConcurrentHashMap<>();
      List<Thread> calls = new ArrayList<>();
      for (LinkTarget node : nodes) {
        RpcLink link = links.computeIfAbsent(node, target -> transport.dial(target, SETTINGS));
        calls.add(
            Thread.ofVirtual()
                .name("parent-view")
                .start(() ->
                    viewOf(link, deadline).ifPresent(view -> replies.put(node.peer(), view))));
      }
      for (Thread call : calls) {
        call.join();
      }
      Set<PeerId> registered =
          registeredNodes().stream().map(LinkTarget::peer).collect(Collectors.toSet());
      lease =
          lease.after(
              replies, registered, askedNanos, new ClusterViewReader(data), this::leadsHere);
      lease.believedView().map(ClusterView::contract).ifPresent(addresses::follow);
      leases.put(registration, lease);
      return lease.wasRenewedAt(askedNanos);
    }
  }

  private static boolean closeUnless(boolean isNeeded, RpcLink link) {
    if (!isNeeded) {
      link.close();
    }
    return !isNeeded;
  }

  private static Optional<ContractView> viewOf(RpcLink link, Deadline deadline) {
    try {
      Bytes request = ClusterJson.VIEW_REQUEST.encode("");
      if (link.awaitOpen(deadline)
          && ClusterJson.VIEW.decode(
                  link.callAndWait(ClusterMethod.GET_CLUSTER_VIEW, request, deadline))
              instanceof ApiResult.Ok<ContractView>(ContractView view)) {
        return Optional.of(view);
      }
    } catch (LinkException | MalformedMessageException | InterruptedException e) {
      log.atDebug().setCause(e).log("A node of a parent network did not return its view");
    }
    return Optional.empty();
  }
}
