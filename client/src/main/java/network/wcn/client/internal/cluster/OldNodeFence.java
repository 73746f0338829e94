package network.wcn.client.internal.cluster;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import network.wcn.domain.api.Api;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.release.NetworkReleases;
import network.wcn.domain.release.Release;
import network.wcn.domain.release.ReleaseFence;
import network.wcn.port.rpc.PeerFence;
import network.wcn.port.rpc.RpcTransport;

/**
 * Keeps a client away from nodes that are too old for the network. They reach no quorum as
 * coordinators, and must not count in the quorums of direct calls. Thread-safe.
 */
public final class OldNodeFence implements PeerFence, AutoCloseable {
  /** The transport also carries connections to key spaces, which finalize on their own. */
  private record Network(Optional<ReleaseFence> rule, Set<PeerId> nodes) {}

  private final RpcTransport transport;
  private final BooleanSupplier hasVerifiedNamespaces;
  private volatile Network network = new Network(Optional.empty(), Set.of());

  public OldNodeFence(RpcTransport transport, BooleanSupplier hasVerifiedNamespaces) {
    this.transport = transport;
    this.hasVerifiedNamespaces = hasVerifiedNamespaces;
  }

  /** Adopts the finalized release and the nodes of a view. */
  public void follow(NetworkReleases releases, List<PeerId> nodes) {
    Network next =
        new Network(Optional.of(ReleaseFence.ofClient(releases.finalized())), Set.copyOf(nodes));
    if (!next.equals(network)) {
      network = next;
      transport.addFence(this);
    }
  }

  @Override
  public Optional<String> refusal(PeerId peer, Api api, Optional<Release> announced) {
    // The view comes from one node, which must not be able to cut off a verified namespace.
    boolean applies =
        api == Api.COORDINATOR || (api == Api.DIRECT && !hasVerifiedNamespaces.getAsBoolean());
    Network current = network;
    return applies && current.nodes.contains(peer)
        ? current.rule.flatMap(fence -> fence.refusalOf(announced))
        : Optional.empty();
  }

  @Override
  public void close() {
    transport.removeFence(this);
  }
}
