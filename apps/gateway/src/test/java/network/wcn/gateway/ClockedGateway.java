package network.wcn.gateway;

import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import network.wcn.app.base.http.Readiness;
import network.wcn.app.base.lifecycle.Lifecycle;
import network.wcn.client.ClientClocks;
import network.wcn.client.Records;
import network.wcn.clientapp.ClientApp;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;

/** A gateway in this process that has its own clock, and a connection to it. */
final class ClockedGateway implements AutoCloseable {
  final Records records;
  final RespClient redis;
  private final Lifecycle lifecycle;

  /** {@code network} has the variables that name nodes, a client and a namespace. */
  ClockedGateway(Map<String, String> network, WallClock clock) throws IOException {
    Map<String, String> variables = new HashMap<>(network);
    variables.put("GATEWAY_PORT", "0");
    variables.put("WCN_OPERATION_TIMEOUT_MS", "60000");
    GatewaySettings settings = GatewaySettings.from(variables);
    Readiness readiness = new Readiness();
    lifecycle = new Lifecycle(readiness, Ticker.system());
    ClientApp app =
        new ClientApp(
            settings.app(),
            () -> ClientClocks.connect(settings.app().network().builder(), clock),
            lifecycle,
            readiness);
    records = app.records();
    GatewayServer gateway =
        new GatewayServer(
            settings, app, () -> Instant.EPOCH.plus(clock.unixMicros(), ChronoUnit.MICROS));
    redis = new RespClient(gateway.listen().port());
  }

  @Override
  public void close() throws IOException {
    redis.close();
    lifecycle.shutDown();
  }
}
