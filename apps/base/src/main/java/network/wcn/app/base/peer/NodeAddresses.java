package network.wcn.app.base.peer;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import network.wcn.app.base.input.Host;
import network.wcn.domain.api.Api;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.port.rpc.LinkTarget;

/**
 * Finds the address at which a server calls a node, which may run on the same machine.
 *
 * @param publicAddress of this machine; nodes listed there are called at 127.0.0.1
 */
public record NodeAddresses(Optional<Host> publicAddress) {
  /** Returns where {@code node} serves {@code api} for operations. */
  public LinkTarget primary(NodeEndpoint node, Api api) {
    return target(node, node.primaryPort(), api);
  }

  /** Returns where {@code node} serves {@code api} for bulk data and metrics. */
  public LinkTarget secondary(NodeEndpoint node, Api api) {
    return target(node, node.secondaryPort(), api);
  }

  private LinkTarget target(NodeEndpoint node, int port, Api api) {
    return new LinkTarget(node.peerId(), new InetSocketAddress(address(node), port), api);
  }

  private InetAddress address(NodeEndpoint node) {
    Inet4Address listed = Inet4Address.ofLiteral(node.address().toString());
    return publicAddress.filter(own -> own.has(listed)).isPresent()
        ? InetAddress.getLoopbackAddress()
        : listed;
  }
}
