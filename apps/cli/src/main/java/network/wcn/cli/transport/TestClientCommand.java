package network.wcn.cli.transport;

import java.time.Duration;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.base.command.Output;
import network.wcn.client.ClientNode;
import network.wcn.domain.api.Api;
import network.wcn.domain.identity.PeerId;
import network.wcn.port.rpc.LinkSettings;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.Priority;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code wcn operator test-client}: sends many calls to a test server, to test the network between
 * two machines.
 */
@Command(
    name = "test-client",
    description = {
      "Generates load on a test server over many connections.",
      "Each connection deletes nonexistent keys, one at a time, until all calls are"
          + " sent, the time is up, or a signal arrives. The command then prints the totals."
    },
    footer = {
      "",
      "Exit status: 0 finished or stopped by a signal, 1 no connection in ten attempts, 2 usage error."
    })
public final class TestClientCommand implements Runnable {
  @Mixin private Output output = new Output();

  @Option(
      names = {"-a", "--server-address"},
      paramLabel = "IP:PORT",
      required = true,
      description = "Where the server listens.")
  private String address = "";

  @Option(
      names = "--peer-id",
      description =
          "Peer ID that the server printed (default: the ID of wcn operator test-server).")
  private @Nullable PeerId peerId;

  @Mixin private ConnectionOptions connection = new ConnectionOptions(Duration.ofSeconds(10));

  @Option(
      names = {"-n", "--num-concurrent-connections"},
      description = "Maximum concurrent connections (default ${DEFAULT-VALUE}).")
  private int connections = 100;

  @Option(
      names = {"-N", "--num-messages-per-connection"},
      description = "Calls per connection (default ${DEFAULT-VALUE}).")
  private long calls = 4_294_967_295L;

  @Option(
      names = {"-d", "--duration-secs"},
      description = "Duration of the test in seconds (default ${DEFAULT-VALUE}).")
  private long duration = 86_400;

  @Option(
      names = {"-i", "--reconnect-interval-ms"},
      description = "Time between two attempts to connect (default ${DEFAULT-VALUE}).")
  private long reconnectInterval = 1000;

  @Override
  public void run() {
    PeerId peer = peerId == null ? TestServerCommand.KEY.peerId() : peerId;
    LinkTarget target = new LinkTarget(peer, server(peer).address(), Api.DATABASE);
    LinkSettings settings =
        new LinkSettings(
            connection.timeout(),
            Duration.ofMillis(reconnectInterval),
            connection.maxConcurrentRpcs(),
            connection.idleTimeout(),
            Priority.HIGH);
    output.requireRange("--num-concurrent-connections", connections, 1, 65_535);
    output.requireRange("--reconnect-interval-ms", reconnectInterval, 1, Integer.MAX_VALUE);
    UntilSignal.run(() -> {
      DeletionLoad load = new DeletionLoad(connections);
      String end =
          output
              .progress()
              .during(
                  _ -> load.text(),
                  () -> load.run(target, settings, calls, Duration.ofSeconds(duration)));
      output.answer(load.text(), new JsonObject().put("end", end).putAll(load.json()));
    });
  }

  private ClientNode server(PeerId peer) {
    try {
      return ClientNode.parse(peer + "@" + address);
    } catch (IllegalArgumentException _) {
      throw output.wrongUsage("--server-address must be IP:PORT, got " + address);
    }
  }
}
