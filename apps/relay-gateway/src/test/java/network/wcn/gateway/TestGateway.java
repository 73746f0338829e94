package network.wcn.gateway;

import java.io.IOException;
import java.util.Map;
import network.wcn.app.base.http.Readiness;
import network.wcn.app.base.lifecycle.Lifecycle;
import network.wcn.client.InMemoryNetwork;
import network.wcn.clientapp.AppNetwork;
import network.wcn.clientapp.ClientApp;
import network.wcn.port.time.Ticker;

/** A gateway on a free port, on a network in memory whose clock the test moves. */
final class TestGateway implements AutoCloseable {
  final InMemoryNetwork network = new InMemoryNetwork();
  final ClientApp app;
  final int port;

  private final Lifecycle lifecycle;

  TestGateway(Map<String, String> more) {
    Map<String, String> variables = AppNetwork.offlineVariables();
    variables.put("GATEWAY_PORT", "0");
    if (more.containsKey("WCN_PRIVATE_NAMESPACE_KEY")) {
      variables.remove("WCN_NAMESPACE");
    }
    variables.putAll(more);
    GatewaySettings settings = GatewaySettings.from(variables);
    Readiness readiness = new Readiness();
    this.lifecycle = new Lifecycle(readiness, Ticker.system());
    this.app = new ClientApp(settings.app(), network::connect, lifecycle, readiness);
    this.port = new GatewayServer(settings, app, network::now).listen().port();
  }

  RespClient connect() throws IOException {
    return new RespClient(port);
  }

  @Override
  public void close() {
    lifecycle.shutDown();
  }
}
