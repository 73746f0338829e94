package network.wcn.port.rpc;

import java.net.InetSocketAddress;
import network.wcn.domain.api.Api;
import network.wcn.domain.identity.PeerId;

/** Says where an {@link RpcLink} connects: to which peer, at which address, for which API. */
public record LinkTarget(PeerId peer, InetSocketAddress address, Api api) {
  @Override
  public String toString() {
    return peer + "@" + address.getHostString() + ":" + address.getPort() + " (" + api + ")";
  }
}
