package network.wcn.devnet;

import java.util.List;
import network.wcn.app.base.command.JsonObject;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code wcn devnet switch}: lets an operator rehearse a change of implementation. */
@Command(
    name = "switch",
    description = {
      "Restarts one server as wcn-java or as the reference implementation, with the same key and ports.",
      "No data is copied: each kind of database has a directory of its own."
    })
final class SwitchCommand implements Runnable {
  private static final int MAX_PORT = 65_535;

  @Mixin private DevnetCommand.ServerOptions where = new DevnetCommand.ServerOptions();
  @Mixin private ReferenceOptions.Directory programs = new ReferenceOptions.Directory();

  @Option(
      names = "--to",
      required = true,
      paramLabel = "PROGRAM",
      description = "What it runs from now on: java or reference.")
  private Program program = Program.JAVA;

  @Option(
      names = "--beside",
      paramLabel = "PORT",
      description =
          "Start the new database on PORT and the next two ports, and keep the old one"
              + " running. Nodes use the new one after their next restart. See docs/deploy/switching.md.")
  private @Nullable Integer besidePort;

  @Override
  public void run() {
    Devnet devnet = where.devnet();
    ServerName name = where.server();
    if (!name.hasOperator()) {
      throw where.wrongUsage("the reference has only databases and nodes, no " + name);
    }
    DevnetFile.Server server = devnet.network().read().find(name).server();
    // Check the directory of the reference's programs before any server is stopped.
    ReferenceServers choice =
        programs
            .applyTo(devnet.network().referenceServers())
            .with(List.of(name), program)
            .checked(devnet.network().read());
    if (name.isDatabase()) {
      where.printText(name + " will serve what is in " + program.dataOf(server));
    }
    if (besidePort != null) {
      startBeside(devnet, name, choice, besidePort);
      return;
    }
    boolean isStarted = where.during("Switching " + name, () -> devnet.switchProgram(name, choice));
    where.answer(
        name + " runs the " + program + " program" + (isStarted ? "" : " from the next start on"),
        new JsonObject().put("switched", name).put("program", program).put("started", isStarted));
  }

  private void startBeside(Devnet devnet, ServerName name, ReferenceServers choice, int port) {
    if (!name.isDatabase() || devnet.network().referenceServers().programOf(name) == program) {
      throw where.wrongUsage("--beside is for a database that runs the other program now");
    }
    where.requireRange("--beside", port, 1, MAX_PORT - 2);
    DevnetFile.Server old = devnet.network().read().find(name).server();
    long oldPid = where.during("Starting " + name, () -> devnet.startBeside(name, choice, port));
    String peer = old.peerId() + "@" + old.address() + ":";
    where.answer(
        new JsonObject()
            .put("switched", name)
            .put("program", program)
            .put("started", true)
            .put("new", peer + port)
            .put("old", peer + old.primaryPort())
            .put("old_pid", oldPid));
  }
}
