package network.wcn.port.rpc;

import java.util.Optional;
import network.wcn.domain.api.Api;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.release.Release;

/**
 * Refuses connections by the release that the peer has announced; see {@link
 * RpcTransport#addFence}.
 */
@FunctionalInterface
public interface PeerFence {
  /**
   * Returns why a connection to or from {@code peer} is refused, as words that follow the peer's
   * name in an error. Called on the transport's threads, and must not block.
   *
   * @param announced the peer's release, or an upper bound on it; empty for the reference
   */
  Optional<String> refusal(PeerId peer, Api api, Optional<Release> announced);
}
