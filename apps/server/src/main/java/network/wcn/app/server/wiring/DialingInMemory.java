package network.wcn.app.server.wiring;

import java.util.List;
import java.util.function.Predicate;
import network.wcn.port.rpc.LinkSettings;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.PeerFence;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcServer;
import network.wcn.port.rpc.RpcService;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.rpc.ServerSettings;

/** A transport that dials targets in this process in memory, and all others over the network. */
record DialingInMemory(RpcTransport network, RpcTransport memory, Predicate<LinkTarget> isLocal)
    implements RpcTransport {
  @Override
  public RpcServer serve(ServerSettings settings, List<RpcService> services) {
    return network.serve(settings, services);
  }

  @Override
  public RpcLink dial(LinkTarget target, LinkSettings settings) {
    return transportTo(target).dial(target, settings);
  }

  @Override
  public RpcLink dialPerThread(LinkTarget target, LinkSettings settings) {
    return transportTo(target).dialPerThread(target, settings);
  }

  private RpcTransport transportTo(LinkTarget target) {
    return isLocal.test(target) ? memory : network;
  }

  @Override
  public void addFence(PeerFence fence) {
    network.addFence(fence);
  }

  @Override
  public void removeFence(PeerFence fence) {
    network.removeFence(fence);
  }

  @Override
  public void close() {
    memory.close();
    network.close();
  }
}
