package network.wcn.app.server.wiring;

import java.util.List;
import network.wcn.app.node.settings.NodeSettings;
import network.wcn.port.rpc.LinkSettings;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcServer;
import network.wcn.port.rpc.RpcService;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.rpc.ServerSettings;

/**
 * The transport of a machine's node: its own database is called in memory, all else over the
 * network.
 */
record NodeTransport(RpcTransport network, RpcTransport memory, NodeSettings.Database database)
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
    boolean isDatabase =
        target.equals(database.primary(target.api()))
            || target.equals(database.secondary(target.api()));
    return isDatabase ? memory : network;
  }

  @Override
  public void close() {
    memory.close();
    network.close();
  }
}
