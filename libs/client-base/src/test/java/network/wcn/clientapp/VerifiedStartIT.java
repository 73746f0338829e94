package network.wcn.clientapp;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import network.wcn.app.base.environment.Environment;
import network.wcn.app.base.http.Readiness;
import network.wcn.app.base.lifecycle.Lifecycle;
import network.wcn.app.node.service.LocalNetwork;
import network.wcn.client.ClientNode;
import network.wcn.client.WcnClient;
import network.wcn.client.WcnClientBuilder;
import network.wcn.domain.api.Api;
import network.wcn.domain.membership.NetworkSettings;
import network.wcn.harness.Extended;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Starts a server with a verified namespace before most of its bootstrap nodes. */
@Timeout(120)
@Extended
class VerifiedStartIT {
  private final Readiness readiness = new Readiness();
  private final Lifecycle lifecycle = new Lifecycle(readiness, Ticker.system());

  @TempDir private Path directory;

  @Test
  void theServerWaitsUntilEnoughNodesAgree() throws IOException {
    NetworkSettings allowed = NetworkSettings.DEFAULTS.withVerifiedNamespaces(true);
    try (LocalNetwork network = new LocalNetwork(directory, 3, WallClock.system(), allowed)) {
      network.stop("node1", "node2");
      AtomicInteger polls = new AtomicInteger();
      WcnClientBuilder builder =
          WcnClient.builder()
              .secretKey(LocalNetwork.CLIENT)
              .clusterKey(LocalNetwork.CLUSTER_KEY)
              .transport(startingNodesAtTheSecond(polls, network))
              .connectTimeout(Duration.ofSeconds(3));
      for (int slot = 0; slot < 3; slot++) {
        LinkTarget node = network.node(slot, Api.CLUSTER);
        builder.bootstrap(new ClientNode(Optional.empty(), node.peer(), node.address()));
      }
      try {
        ClientApp app = new ClientApp(settings(), builder::connect, lifecycle, readiness);

        assertTrue(app.records().async().namespace().isVerified());
      } finally {
        lifecycle.shutDown();
      }
    }
  }

  private static RpcTransport startingNodesAtTheSecond(AtomicInteger polls, LocalNetwork network) {
    RpcTransport real = LocalNetwork.transport(LocalNetwork.CLIENT);
    return (RpcTransport)
        Proxy.newProxyInstance(
            RpcTransport.class.getClassLoader(),
            new Class<?>[] {RpcTransport.class},
            (_, method, arguments) -> {
              boolean isPoll =
                  Thread.currentThread().getName().equals("wcn-client-view")
                      && arguments[0].equals(network.node(1, Api.CLUSTER));
              if (isPoll && polls.incrementAndGet() == 2) {
                Thread.ofPlatform().start(() -> start(network));
              }
              return method.invoke(real, arguments);
            });
  }

  private static void start(LocalNetwork network) {
    try {
      network.startNode(1);
      network.startNode(2);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private static ClientAppSettings settings() {
    Map<String, String> variables = AppNetwork.offlineVariables();
    variables.remove("WCN_NAMESPACE");
    variables.put("WCN_VERIFIED_NAMESPACE_KEY", LocalNetwork.key(1).secretText());
    variables.put(
        "WCN_CLUSTER_SMART_CONTRACT_ENCRYPTION_KEY", LocalNetwork.CLUSTER_KEY.secretText());
    variables.merge(
        "WCN_NODES",
        LocalNetwork.key(2).peerId() + "@127.0.0.1:9",
        (one, other) -> one + "," + other);
    Environment in = new Environment(variables);
    return in.finish(ClientAppSettings.read(in, new ListenerSettings.Defaults("ECHO", 0, 2)));
  }
}
