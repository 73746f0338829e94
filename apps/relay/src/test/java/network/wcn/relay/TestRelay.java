package network.wcn.relay;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import network.wcn.app.base.http.Readiness;
import network.wcn.app.base.lifecycle.Lifecycle;
import network.wcn.client.WcnClient;
import network.wcn.clientapp.ClientApp;
import network.wcn.port.time.Ticker;

/** A relay in this process, on ports that the system chooses. */
final class TestRelay implements AutoCloseable {
  private final Readiness readiness = new Readiness();
  private final Lifecycle lifecycle = new Lifecycle(readiness, Ticker.system());
  private final ClientApp app;
  private final RelayServer server;

  TestRelay(Map<String, String> variables, Function<RelaySettings, WcnClient> connector) {
    Map<String, String> all = new HashMap<>(variables);
    all.put("RELAY_PORT", "0");
    all.put("EVENT_LOOPS", "1");
    RelaySettings settings = RelaySettings.from(all);
    this.app = new ClientApp(settings.app(), () -> connector.apply(settings), lifecycle, readiness);
    this.server = new RelayServer(settings, app, lifecycle);
  }

  String url() {
    return "ws://127.0.0.1:" + server.port();
  }

  /** Returns the value of a series, which is 0 before its first event. */
  double metric(String series) {
    return app.metrics()
        .text()
        .lines()
        .filter(line -> line.startsWith(series + " "))
        .mapToDouble(line -> Double.parseDouble(line.substring(series.length())))
        .sum();
  }

  @Override
  public void close() {
    lifecycle.shutDown();
  }
}
