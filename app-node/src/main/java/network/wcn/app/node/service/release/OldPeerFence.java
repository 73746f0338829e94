package network.wcn.app.node.service.release;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import network.wcn.domain.api.Api;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.release.NetworkReleases;
import network.wcn.domain.release.Release;
import network.wcn.domain.release.ReleaseFence;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.rpc.PeerFence;
import network.wcn.port.rpc.RpcTransport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the {@link ReleaseFence} to a node's connections with other nodes and with its database.
 * Clients of any release may still connect, and anybody may still read the view. Thread-safe.
 */
public final class OldPeerFence implements PeerFence {
  private static final Logger log = LoggerFactory.getLogger(OldPeerFence.class);

  private final RpcTransport transport;
  private final Metrics.Counter refusals;

  /** A refused peer reconnects several times a second, and is logged once. */
  private final Set<PeerId> logged = ConcurrentHashMap.newKeySet();

  private volatile Optional<ReleaseFence> rule = Optional.empty();

  public OldPeerFence(RpcTransport transport, Metrics metrics) {
    this.transport = transport;
    this.refusals = metrics.counter("wcn_node_old_peer_refusals");
  }

  /** Adopts the finalized release of a view, and ends the connections that it rules out. */
  public void follow(NetworkReleases releases) {
    Optional<ReleaseFence> next = Optional.of(ReleaseFence.ofServer(releases.finalized()));
    if (!next.equals(rule)) {
      rule = next;
      transport.addFence(this);
    }
  }

  @Override
  public Optional<String> refusal(PeerId peer, Api api, Optional<Release> release) {
    if (api != Api.REPLICA && api != Api.DATABASE) {
      return Optional.empty();
    }
    Optional<String> refusal = rule.flatMap(fence -> fence.refusalOf(release));
    if (refusal.isEmpty()) {
      logged.remove(peer);
      return refusal;
    }
    refusals.increment();
    if (logged.add(peer)) {
      log.atWarn()
          .addKeyValue(api == Api.DATABASE ? "database" : "node", peer)
          .addKeyValue("reason", "it " + refusal.get())
          .log("A server is refused; see docs/operate/upgrade.md#which-releases-work-together");
    }
    return refusal;
  }
}
