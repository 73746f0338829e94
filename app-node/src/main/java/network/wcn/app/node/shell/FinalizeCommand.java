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

/** {@code wcn node finalize}: finalizes a release for one operator's database. */
@Command(
    name = "finalize",
    description = {
      "Lets the operator's database use the storage formats of this release. This cannot be undone.",
      "It is meant for mixed networks, whose owner cannot finalize a release. Afterwards the"
          + " database does not start with an earlier release. The database must be running."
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
      if (ask(database, new RepairRequest.GetStatus())
          .filter(running -> !running.installed().isBefore(release))
          .isEmpty()) {
        throw new CommandException(
            "the database does not run %s or later, or is in a switch. Upgrade and restart it first"
                .formatted(release));
      }
      Release finalized =
          ask(database, new RepairRequest.Finalize(release))
              .flatMap(ServerReleases::finalized)
              .filter(saved -> !saved.isBefore(release))
              .orElseThrow(() ->
                  new CommandException("the database could not save the change; check its disk"));
      output.answer(
          "The database is finalized at " + finalized + ".",
          new JsonObject().put("finalized", finalized));
    }
  }

  private static Optional<ServerReleases> ask(RpcLink database, RepairRequest request) {
    return switch (RepairCalls.ask(database, request, Ticker.system())) {
      case RepairReply.Status status -> status.releases();
      case RepairReply.Failed(String reason) ->
          throw new CommandException("the database failed: " + Printable.line(reason));
      default -> Optional.empty();
    };
  }
}
