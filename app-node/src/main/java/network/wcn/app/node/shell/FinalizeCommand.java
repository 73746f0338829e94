package network.wcn.app.node.shell;

import java.time.Duration;
import java.util.Optional;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.base.command.Output;
import network.wcn.app.base.command.Printable;
import network.wcn.app.base.environment.BuildVersion;
import network.wcn.app.node.service.membership.ClusterLinks;
import network.wcn.app.node.service.repair.RepairCalls;
import network.wcn.app.node.settings.NodeSettings;
import network.wcn.app.node.wiring.NodeComponent;
import network.wcn.domain.api.Api;
import network.wcn.domain.release.Release;
import network.wcn.domain.release.ServerReleases;
import network.wcn.domain.repair.RepairReply;
import network.wcn.domain.repair.RepairRequest;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParentCommand;

/** {@code wcn node finalize}: checks that one operator's database has this release. */
@Command(
    name = "finalize",
    description = {
      "Checks that the operator's database uses the storage formats of this release.",
      "A database does so from its first start with a release, and afterwards does not start with an earlier one. The database must be running."
    })
final class FinalizeCommand implements Runnable {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

  @ParentCommand private NodeCommand parent = new NodeCommand();
  @Mixin private Output output = new Output();

  @Override
  public void run() {
    NodeSettings settings = NodeSettings.from(parent.variables());
    Release release = BuildVersion.current().release().withoutPatch();
    try (RpcTransport transport = NodeComponent.of(settings).transports().get();
        RpcLink database =
            transport.dial(settings.database().secondary(Api.DATABASE), ClusterLinks.BULK)) {
      if (!database.awaitOpen(Deadline.after(Ticker.system(), CONNECT_TIMEOUT))) {
        throw new CommandException(
            "the database at %s cannot be reached; check that it is running and that the DATABASE_* variables point to it"
                .formatted(database.target().address()));
      }
      if (releasesOf(database)
          .filter(running -> !running.installed().isBefore(release))
          .isEmpty()) {
        throw new CommandException(
            "the database does not run %s or later, or is in a switch. Upgrade and restart it first"
                .formatted(release));
      }
      output.answer(
          "The database is finalized at " + release + ".",
          new JsonObject().put("finalized", release));
    }
  }

  private static Optional<ServerReleases> releasesOf(RpcLink database) {
    return switch (RepairCalls.ask(database, new RepairRequest.GetStatus(), Ticker.system())) {
      case RepairReply.Status status -> status.releases();
      case RepairReply.Failed(String reason) ->
          throw new CommandException("the database failed: " + Printable.line(reason));
      default -> Optional.empty();
    };
  }
}
