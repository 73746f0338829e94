package network.wcn.gateway;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import network.wcn.app.base.http.Readiness;
import network.wcn.app.base.lifecycle.Lifecycle;
import network.wcn.clientapp.AppNetwork;
import network.wcn.port.time.Ticker;

/** A gateway on a free port, with real nodes and databases in this process. */
final class RealGateway implements AutoCloseable {
  final int port;

  private final AppNetwork network;
  private final Lifecycle lifecycle;

  RealGateway(Path directory, Map<String, String> more) throws IOException {
    this.network = new AppNetwork(directory, 3);
    Map<String, String> variables = network.variables();
    variables.put("GATEWAY_PORT", "0");
    variables.putAll(more);
    Readiness readiness = new Readiness();
    this.lifecycle = new Lifecycle(readiness, Ticker.system());
    this.port = GatewayServer.start(GatewaySettings.from(variables), lifecycle, readiness).port();
  }

  @Override
  public void close() {
    lifecycle.shutDown();
    network.close();
  }
}
