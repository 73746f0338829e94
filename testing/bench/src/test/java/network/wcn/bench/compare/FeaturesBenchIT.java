package network.wcn.bench.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import network.wcn.bench.load.ResourceUse;
import network.wcn.devnet.ProjectDirectory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures each {@link Feature} on several Redis servers in turn. {@code -Dwcn.servers} lists them:
 * built checkouts, and the programs {@code valkey-server} and {@code kvrocks}. A checkout runs
 * {@code -Dwcn.machines} machines.
 */
@Timeout(value = 60, unit = TimeUnit.MINUTES)
class FeaturesBenchIT {
  private static final int BASE_PORT = 24_000;
  private static final int PORTS_PER_SERVER = 1_000;
  private static final int CONNECTIONS = 16;

  private record Server(Store store, List<GatewayLine> lines, boolean needsWarmUp) {}

  private final List<Workspace> places = new ArrayList<>();

  @AfterEach
  void stopServers() {
    places.forEach(Workspace::close);
  }

  @Test
  void everyServerStoresTheData(@TempDir Path directory) throws Exception {
    List<String> names =
        List.of(System.getProperty("wcn.servers", ProjectDirectory.root().toString()).split(","));
    List<Server> servers = new ArrayList<>();
    for (String name : names) {
      Server server = start(name, directory.resolve("server-" + servers.size()));
      GatewayLine line = server.lines.getFirst();
      Feature.setUp().forEach(command -> line.call(List.of(command)));
      assertEquals(List.of(":5000", ":5000"), line.call(List.of("HLEN hash", "SCARD set")));
      servers.add(server);
    }

    Duration turn = Rate.WARM_UP.dividedBy(Feature.ALL.size());
    for (Server server : servers.stream().filter(Server::needsWarmUp).toList()) {
      for (Feature feature : Feature.ALL) {
        String _ = measure(feature, server, turn);
      }
    }

    System.out.println("Per second, and CPU microseconds without compiling, for " + names);
    for (Feature feature : Feature.ALL) {
      StringBuilder row = new StringBuilder("%-22s".formatted(feature.name()));
      for (Server server : servers) {
        row.append("%20s".formatted(measure(feature, server, Rate.ROUND)));
      }
      System.out.println(row);
    }
  }

  private Server start(String name, Path directory) throws IOException, InterruptedException {
    boolean isValkey = name.endsWith("valkey-server");
    boolean isCheckout = !isValkey && !name.endsWith("kvrocks");
    int basePort = BASE_PORT + PORTS_PER_SERVER * places.size();
    places.add(isCheckout ? new Workspace(directory, Path.of(name)) : new Workspace(directory));
    RedisServers starter = new RedisServers(places.getLast(), basePort);
    Store store =
        isCheckout
            ? starter.startGateways(Integer.getInteger("wcn.machines", 1))
            : isValkey ? starter.startValkey(name) : starter.startKvrocks(name);
    int port = isCheckout ? starter.gatewayPort(0) : basePort;
    return new Server(
        store, Stream.generate(() -> GatewayLine.to(port)).limit(CONNECTIONS).toList(), isCheckout);
  }

  private static String measure(Feature feature, Server server, Duration duration)
      throws IOException {
    if (server.lines.getFirst().call(feature.requests().get()).getLast().startsWith("-")) {
      return "refused";
    }
    List<ProcessHandle> processes = server.store.processes();
    ResourceUse before = ResourceUse.of(processes);
    ResourceUse compilersBefore = ResourceUse.ofCompilers(processes);
    Rate rate =
        Rate.of(
            CONNECTIONS,
            duration,
            caller ->
                assertEquals(
                    List.of(),
                    server.lines.get(caller).call(feature.requests().get()).stream()
                        .filter(reply -> reply.startsWith("-"))
                        .toList()));
    double cpuMicros =
        ResourceUse.of(processes).cpuMicrosSince(before)
            - ResourceUse.ofCompilers(processes).cpuMicrosSince(compilersBefore);
    return "%.0f %7.0f".formatted(rate.perSecond(), cpuMicros / rate.steps());
  }
}
