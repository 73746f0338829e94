package network.wcn.app.server.wiring;

import network.wcn.adapter.memory.MemoryNetwork;
import network.wcn.adapter.memory.MemorySettings;
import network.wcn.adapter.memory.MemoryTransport;
import network.wcn.app.base.memory.MemoryBudget;
import network.wcn.app.db.wiring.DatabaseComponent;
import network.wcn.app.node.wiring.NodeComponent;
import network.wcn.app.server.machine.MachineServer;
import network.wcn.app.server.machine.MachineSettings;
import network.wcn.domain.identity.PeerId;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.time.Ticker;

/** Makes a machine from the components of its database and node, which it connects in memory. */
public record MachineComponent(MachineServer machine) {

  public static MachineComponent of(MachineSettings settings) {
    MemoryNetwork network = new MemoryNetwork();
    PeerId database = settings.database().common().secretKey().peerId();
    PeerId node = settings.node().common().secretKey().peerId();
    return new MachineComponent(
        new MachineServer(
            settings,
            DatabaseComponent.of(
                    settings.database(),
                    (quic, metrics) ->
                        new DatabaseTransport(quic, inMemory(network, database, metrics)))
                .server(),
            NodeComponent.of(
                settings.node(),
                (quic, metrics) ->
                    new NodeTransport(
                        quic, inMemory(network, node, metrics), settings.node().database()))));
  }

  private static RpcTransport inMemory(MemoryNetwork network, PeerId identity, Metrics metrics) {
    // The node holds the same bytes, and all of its peers share this one connection.
    long waitingBytes = 2 * MemoryBudget.ofProcess().transportBytes();
    return new MemoryTransport(
        network, new MemorySettings(identity, waitingBytes, metrics, Ticker.system()));
  }
}
