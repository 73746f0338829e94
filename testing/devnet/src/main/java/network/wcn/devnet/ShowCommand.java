package network.wcn.devnet;

import network.wcn.app.base.command.JsonObject;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code wcn devnet show}: says what other commands need to know of one server. */
@Command(name = "show", description = "Shows one server's program, addresses and files.")
final class ShowCommand implements Runnable {
  @Mixin private DevnetCommand.ServerOptions where = new DevnetCommand.ServerOptions();

  @Override
  public void run() {
    Devnet devnet = where.devnet();
    DevnetFile file = devnet.network().read();
    ServerName name = where.server();
    DevnetFile.Server server = file.find(name).server();
    String peer = server.peerId() + "@" + server.address() + ":";
    JsonObject shown =
        new JsonObject()
            .put("server", name)
            .put("program", devnet.network().referenceServers().programOf(name))
            .put("running", devnet.isRunning(name))
            .put("primary", peer + server.primaryPort())
            .put("secondary", peer + server.secondaryPort())
            .put(
                "metrics",
                "http://" + DevnetPlan.LOOPBACK + ":" + server.metricsPort() + "/metrics")
            .put("log", ServerProcesses.log(file, name));
    file.regionOf(name).ifPresent(region -> shown.put("region", region));
    if (name.isVoter()) {
      shown.put("data", Program.JAVA.dataOf(server));
    }
    if (name.isDatabase()) {
      for (Program program : Program.values()) {
        shown.put(program + "_data", program.dataOf(server));
      }
    }
    where.answer(shown);
  }
}
