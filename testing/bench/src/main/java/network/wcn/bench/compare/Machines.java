package network.wcn.bench.compare;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * A private network of {@code wcn server} on loopback addresses, started by the commands that a
 * user types.
 */
public final class Machines {
  /** As in a devnet. By default each server would take the machine's memory for its own. */
  private static final long CACHE_BYTES = 200 << 20;

  private final Workplace place;
  private final Path directory;
  private final int count;
  private final SortedMap<Integer, ProcessHandle> running = new TreeMap<>();

  private Machines(Workplace place, int count) {
    this.place = place;
    this.directory = place.resolve("network");
    this.count = count;
  }

  /** Makes the network's folders, and starts nothing. */
  public static Machines create(Workplace place, int count, int basePort)
      throws IOException, InterruptedException {
    Machines machines = new Machines(place, count);
    ProcessBuilder init =
        Workplace.wcn("network", "init", "--out=" + machines.directory, "--base-port=" + basePort);
    IntStream.range(0, count).forEach(machine -> init.command().add("--host=" + host(machine)));
    String _ = place.run(init);
    return machines;
  }

  /** Makes a network, and returns when it serves. */
  public static Machines start(Workplace place, int count, int basePort)
      throws IOException, InterruptedException {
    Machines machines = create(place, count, basePort);
    for (int machine = 0; machine < count; machine++) {
      machines.startMachine(machine);
    }
    machines.awaitReady();
    return machines;
  }

  /** Returns the address of a machine; the first has the number 0. */
  public static String host(int machine) {
    return "127.0.0." + (machine + 1);
  }

  public void startMachine(int machine) throws IOException {
    ProcessBuilder server = Workplace.wcn("server", "--dir=" + directory.resolve(host(machine)));
    int loops = Math.max(1, Runtime.getRuntime().availableProcessors() / count);
    server.environment().putIfAbsent("EVENT_LOOPS", String.valueOf(loops));
    server.environment().putIfAbsent("ROCKSDB_BLOCK_CACHE_SIZE", String.valueOf(CACHE_BYTES));
    // For the calls without the library, which cannot open the client's private namespace.
    server.environment().put("AUTH_SHARED_NAMESPACE", "allow");
    running.put(machine, place.startServer(host(machine), server));
  }

  public void awaitReady() throws IOException, InterruptedException {
    place.await(Workplace.wcn("network", "status", "--wait", "--dir=" + directory), processes());
  }

  /** Starts the gateway of a checkout's {@code wcn}, which soon listens on {@code port}. */
  public ProcessHandle startGateway(Path checkout, int port) throws IOException {
    ProcessBuilder gateway = new ProcessBuilder(checkout.resolve("wcn").toString(), "gateway");
    gateway
        .environment()
        .putAll(
            Map.of(
                "WCN_CONFIG",
                clientFile().toString(),
                "GATEWAY_PORT",
                String.valueOf(port),
                "EVENT_LOOPS",
                "1"));
    return place.startServer("gateway-" + port, gateway);
  }

  public List<ProcessHandle> processes() {
    return List.copyOf(running.values());
  }

  public Path clientFile() {
    return directory.resolve("client.json");
  }
}
