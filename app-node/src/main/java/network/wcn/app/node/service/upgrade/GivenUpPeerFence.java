package network.wcn.app.node.service.upgrade;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import network.wcn.domain.api.Api;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.release.Release;
import network.wcn.domain.repair.RepairReply;
import network.wcn.domain.upgrade.GivenUpReplicas;
import network.wcn.port.rpc.PeerFence;
import network.wcn.port.rpc.RpcTransport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Refuses the old nodes of {@link GivenUpReplicas}. Thread-safe. */
public final class GivenUpPeerFence implements PeerFence {
  private static final Logger log = LoggerFactory.getLogger(GivenUpPeerFence.class);

  private final RpcTransport transport;

  /** A refused peer reconnects several times a second, and is logged once. */
  private final Set<PeerId> logged = ConcurrentHashMap.newKeySet();

  private volatile Set<PeerId> nodes = Set.of();

  public GivenUpPeerFence(RpcTransport transport) {
    this.transport = transport;
  }

  /** Adopts the history in a reply of our database, and ends the connections that it rules out. */
  public void follow(ClusterView view, RepairReply reply) {
    Set<PeerId> next =
        reply instanceof RepairReply.Status status
            ? GivenUpReplicas.nodesIn(view, status.history())
            : nodes;
    if (!next.equals(nodes)) {
      nodes = next;
      transport.addFence(this);
    }
  }

  @Override
  public Optional<String> refusal(PeerId peer, Api api, Optional<Release> release) {
    Optional<String> refusal =
        api == Api.REPLICA && nodes.contains(peer)
            ? GivenUpReplicas.refusalOf(release)
            : Optional.empty();
    if (refusal.isPresent() && logged.add(peer)) {
      log.atWarn()
          .addKeyValue("node", peer)
          .addKeyValue("reason", "it " + refusal.get())
          .log("A server is refused; see docs/operate/upgrade.md#which-releases-work-together");
    }
    return refusal;
  }
}
