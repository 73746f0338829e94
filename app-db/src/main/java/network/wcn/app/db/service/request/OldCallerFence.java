package network.wcn.app.db.service.request;

import java.util.Optional;
import network.wcn.app.db.store.FinalizedRelease;
import network.wcn.domain.api.Api;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.release.Release;
import network.wcn.domain.release.ReleaseFence;
import network.wcn.port.rpc.PeerFence;
import network.wcn.port.rpc.RpcTransport;

/**
 * Keeps an operator's outdated node away from its database. Such a node reaches no other replica,
 * so it must not lead repairs or serve nearest reads.
 */
public final class OldCallerFence implements PeerFence {
  private final RpcTransport transport;
  private final FinalizedRelease finalized;
  private volatile Optional<ReleaseFence> rule = Optional.empty();

  public OldCallerFence(RpcTransport transport, FinalizedRelease finalized) {
    this.transport = transport;
    this.finalized = finalized;
  }

  /** Adopts the saved release, and ends the connections that it rules out. */
  public void refresh() {
    Optional<ReleaseFence> next =
        Optional.of(ReleaseFence.ofServer(finalized.releases().finalized()));
    if (!next.equals(rule)) {
      rule = next;
      transport.addFence(this);
    }
  }

  @Override
  public Optional<String> refusal(PeerId peer, Api api, Optional<Release> announced) {
    return api == Api.DATABASE
        ? rule.flatMap(fence -> fence.refusalOf(announced))
        : Optional.empty();
  }
}
