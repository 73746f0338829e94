package network.wcn.app.server.wiring;

import java.util.List;
import network.wcn.port.rpc.LinkSettings;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.PeerFence;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcServer;
import network.wcn.port.rpc.RpcService;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.rpc.ServerSettings;
import network.wcn.port.time.Deadline;

/** Serves each port both over the network and, for the other servers of the process, in memory. */
record ServingInMemory(RpcTransport network, RpcTransport memory) implements RpcTransport {
  @Override
  public RpcServer serve(ServerSettings settings, List<RpcService> services) {
    RpcServer overNetwork = network.serve(settings, services);
    ServerSettings inMemory =
        new ServerSettings(
            settings.name() + "_memory",
            overNetwork.port(),
            settings.handshakeTimeout(),
            settings.maxConnections(),
            settings.maxConnectionsPerIp(),
            settings.maxConnectionRatePerIp(),
            settings.maxConcurrentRpcs(),
            settings.idleTimeout(),
            settings.priority());
    return new BothServers(overNetwork, memory.serve(inMemory, services));
  }

  @Override
  public RpcLink dial(LinkTarget target, LinkSettings settings) {
    return network.dial(target, settings);
  }

  @Override
  public RpcLink dialPerThread(LinkTarget target, LinkSettings settings) {
    return network.dialPerThread(target, settings);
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

  private record BothServers(RpcServer overNetwork, RpcServer inMemory) implements RpcServer {
    @Override
    public int port() {
      return overNetwork.port();
    }

    @Override
    public boolean drain(Deadline deadline) {
      boolean hasEndedInMemory = inMemory.drain(deadline);
      return overNetwork.drain(deadline) && hasEndedInMemory;
    }

    @Override
    public void close() {
      inMemory.close();
      overNetwork.close();
    }
  }
}
