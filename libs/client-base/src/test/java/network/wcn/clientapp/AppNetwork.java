package network.wcn.clientapp;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.wcn.app.node.service.LocalNetwork;
import network.wcn.app.node.service.TestNetwork;
import network.wcn.domain.api.Api;
import network.wcn.domain.membership.NetworkSettings;
import network.wcn.domain.record.TimeToLive;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.time.WallClock;
import network.wcn.tck.process.TestPorts;

/** Real nodes and databases in this process, and the variables with which a server uses them. */
public final class AppNetwork implements AutoCloseable {
  private final LocalNetwork network;
  private final int running;

  /** Starts {@code running} of five operators; three are a quorum. */
  public AppNetwork(Path directory, int running) throws IOException {
    this.network =
        new LocalNetwork(
            directory,
            running,
            WallClock.system(),
            NetworkSettings.DEFAULTS.withMaxTtl(TimeToLive.UNLIMITED));
    this.running = running;
  }

  /** Returns right variables that name no running node: for a server on a network in memory. */
  public static Map<String, String> offlineVariables() {
    return variables(LocalNetwork.nodeKey(0).peerId() + "@127.0.0.1:" + TestPorts.reserve());
  }

  /** Returns the variables that name this network, a client and a namespace; a map to add to. */
  public Map<String, String> variables() {
    return variablesOf(network, running);
  }

  /** Returns the same for the first {@code running} nodes of any local network. */
  public static Map<String, String> variablesOf(LocalNetwork network, int running) {
    return variables(
        IntStream.range(0, running)
            .mapToObj(slot -> node(network, slot))
            .collect(Collectors.joining(",")));
  }

  private static Map<String, String> variables(String nodes) {
    return new HashMap<>(
        Map.of(
            "WCN_NODES", nodes,
            "WCN_CLIENT_SECRET_KEY", LocalNetwork.CLIENT.secretText(),
            "WCN_NAMESPACE", TestNetwork.NAMESPACE.toString()));
  }

  private static String node(LocalNetwork network, int slot) {
    LinkTarget node = network.node(slot, Api.COORDINATOR);
    return node.peer() + "@127.0.0.1:" + node.address().getPort();
  }

  /** Returns the servers, to stop and start them. */
  public LocalNetwork servers() {
    return network;
  }

  @Override
  public void close() {
    network.close();
  }
}
