package network.wcn.bench.compare;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import network.wcn.cli.setup.SettingsText;

/** Starts the contenders that speak the Redis protocol. All fsync each write before they reply. */
record RedisServers(Workspace place, int basePort) {
  private static final String HOST = "127.0.0.1";

  /** Puts the gateway ports between the ports of the first machine and those of the second. */
  private static final int GATEWAY_OFFSET = 90;

  /**
   * High, because each Kvrocks worker blocks until its fsync ends, so writes share an fsync only if
   * they run on different workers.
   */
  private static final int KVROCKS_WORKERS = 64;

  Store startValkey(String program) throws IOException, InterruptedException {
    ProcessBuilder command =
        new ProcessBuilder(
            program,
            "--bind",
            HOST,
            "--port",
            String.valueOf(basePort),
            "--appendonly",
            "yes",
            "--appendfsync",
            "always",
            "--save",
            "",
            "--dir",
            place.resolve(".").toString());
    return startSingle("valkey", command);
  }

  Store startKvrocks(String program) throws IOException, InterruptedException {
    Path settings =
        Files.write(
            place.resolve("kvrocks.conf"),
            List.of(
                "bind " + HOST,
                "port " + basePort,
                "dir \"" + place.resolve("data") + "\"",
                "log-dir stdout",
                "workers " + KVROCKS_WORKERS,
                "rocksdb.write_options.sync yes"));
    return startSingle("kvrocks", new ProcessBuilder(program, "-c", settings.toString()));
  }

  private Store startSingle(String name, ProcessBuilder command)
      throws IOException, InterruptedException {
    List<ProcessHandle> server = List.of(place.startServer(name, command));
    return new GoClientStore(
        place, server, "redis", List.of(place.awaitPort(HOST, basePort, server)));
  }

  /** Starts machines that each run a gateway in their {@code wcn server}. */
  Store startGateways(int count) throws IOException, InterruptedException {
    Machines machines = Machines.create(place, count, basePort, "--gateway");
    for (int machine = 0; machine < count; machine++) {
      Path file = machines.folder(machine).resolve("gateway.env");
      Files.writeString(
          file,
          new SettingsText()
              .put("GATEWAY_BIND_ADDRESS", HOST)
              .put("GATEWAY_PORT", String.valueOf(gatewayPort(machine)))
              .appliedTo(Files.readString(file)));
      machines.startMachine(machine);
    }
    machines.awaitReady();
    List<String> gateways = new ArrayList<>();
    for (int machine = 0; machine < count; machine++) {
      gateways.add(place.awaitPort(HOST, gatewayPort(machine), machines.processes()));
    }
    return new GoClientStore(place, machines.processes(), "redis", gateways);
  }

  int gatewayPort(int machine) {
    return basePort + GATEWAY_OFFSET + machine;
  }
}
