package network.wcn.cli.admin;

import java.util.List;
import java.util.OptionalLong;
import network.wcn.app.base.command.CommandGroup;
import network.wcn.app.base.command.JsonObject;
import network.wcn.cli.contract.Change;
import network.wcn.cli.contract.ChangeOptions;
import network.wcn.cli.contract.ContractOptions;
import network.wcn.cli.contract.MigrationDisplay;
import network.wcn.cli.contract.NodePages;
import network.wcn.cli.probe.ReleaseCheck;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.SlotMask;
import network.wcn.domain.release.ReleaseRequirement;
import network.wcn.wire.onchain.KeyspaceCalls;
import network.wcn.wire.onchain.ReleaseSettings;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code wcn admin migration}: moves data to other operators, or spreads it in another way. */
@Command(
    name = "migration",
    description = "Moves shards between operators, or changes how they are placed.")
final class MigrationCommand extends CommandGroup {
  @Command(
      name = "plan",
      description =
          "Shows how much data a migration would move for each operator, without changing anything.")
  void plan(
      @Mixin ContractOptions contract,
      @Mixin KeyspaceOptions keyspace,
      @Mixin NodePages nodes,
      @Option(
              names = "--database-bytes",
              paramLabel = "N",
              description = "Size to assume for a database whose size no node reports.")
          @Nullable Long databaseBytes) {
    OptionalLong assumed =
        databaseBytes == null ? OptionalLong.empty() : OptionalLong.of(databaseBytes);
    contract.run(session -> {
      ServerStatus servers = ServerStatus.read(nodes);
      KeyspaceChange change = keyspace.change(contract, session, servers);
      contract.output().answer(new MigrationPreview(session, change, servers, assumed).json());
    });
  }

  @Command(
      name = "start",
      description = {
        "Starts a migration.",
        "Every operator that will hold data must be ready: its contract entry must be"
            + " readable, and all its nodes reachable and up to date. Departing operators may"
            + " be down. Before the first migration to a placement, every listed node and"
            + " client must support placements."
      })
  void start(
      @Mixin ChangeOptions contract,
      @Mixin KeyspaceOptions keyspace,
      @Mixin NodePages nodes,
      @Option(names = "--force", description = "Start even if operators are not ready.")
          boolean isForced,
      @Option(
              names = "--despite-maintenance",
              description =
                  "Start even if an operator holds the maintenance permit. The reference's"
                      + " contract does not support this.")
          boolean ignoresMaintenance,
      @Option(
              names = "--clients-upgraded",
              description =
                  "Confirm that every listed client supports placements. The nodes cannot check this.")
          boolean areClientsUpgraded,
      @Option(
              names = "--wait",
              description =
                  "Show progress until the migration ends, like wcn operator migration status"
                      + " --watch. Exits with status 1 if it is aborted.")
          boolean isAwaited) {
    contract.run(session -> {
      ServerStatus servers = ServerStatus.read(nodes);
      KeyspaceChange change = keyspace.change(contract, session, servers);
      List<ContractCall> calls =
          KeyspaceCalls.toPlace(session.view(), change.after()).stream()
              .map(call ->
                  ignoresMaintenance && call instanceof ContractCall.StartMigration(var next)
                      ? new ContractCall.ForceMigration(next)
                      : call)
              .toList();
      contract.check(session, calls);
      if (change.beginsPlacement()) {
        if (!areClientsUpgraded) {
          PlacementSupport.requireNoClients(session);
        }
        new ReleaseCheck(ReleaseRequirement.PLACEMENTS, isForced)
            .require(session, ReleaseCheck.allSlots(session), "placements");
      }
      SlotMask members = session.view().newestKeyspace().operators();
      List<Integer> joiners =
          change.after().slots().stream().filter(slot -> !members.contains(slot)).toList();
      ReleaseRequirement.ofMembers(
              ReleaseSettings.in(session.view().settings()),
              session.settings().allowsLongLifetimes())
          .ifPresent(requirement ->
              new ReleaseCheck(requirement, /* mayBeDown= */ false)
                  .require(session, joiners, "joining this network"));
      if (!isForced) {
        OperatorReadiness.require(session, change.after().slots(), servers);
      }
      JsonObject preview =
          new MigrationPreview(session, change, servers, OptionalLong.empty()).json();
      boolean isStarted =
          contract.change(
              session,
              calls.subList(0, calls.size() - 1),
              new Change(preview.toString(), preview, calls.getLast()));
      if (isStarted && isAwaited) {
        new MigrationDisplay(contract, session.awaitNewerView(), nodes).follow();
      } else if (isStarted && !contract.output().isJson()) {
        new MigrationDisplay(contract, session.awaitNewerView(), nodes).show();
      }
    });
  }

  @Command(
      name = "abort",
      description = {
        "Aborts the running migration.",
        "No data is lost: the previous replicas still hold everything, including writes"
            + " made during the migration."
      })
  void abort(@Mixin ChangeOptions contract) {
    contract.change(session -> {
      long id = session.view().migration().id();
      String idText = Long.toUnsignedString(id);
      return new Change(
          "Aborting migration " + idText,
          new JsonObject().put("id", idText),
          new ContractCall.AbortMigration(id));
    });
  }
}
