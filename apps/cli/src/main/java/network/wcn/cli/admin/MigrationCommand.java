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
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.SlotMask;
import network.wcn.wire.onchain.KeyspaceCalls;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code wcn admin migration}: moves data to other operators, or spreads it in another way. */
@Command(
    name = "migration",
    description = "Moves data to other operators, or spreads it in another way.")
final class MigrationCommand extends CommandGroup {
  @Command(
      name = "plan",
      description = "Prints what a migration would move, by operator; changes nothing.")
  void plan(
      @Mixin ContractOptions contract,
      @Mixin KeyspaceOptions keyspace,
      @Mixin NodePages nodes,
      @Option(
              names = "--database-bytes",
              paramLabel = "N",
              description = "Assumed size of each database whose size no node tells.")
          @Nullable Long databaseBytes) {
    OptionalLong assumed = optional(databaseBytes);
    contract.run(session -> {
      ServerStatus known = ServerStatus.of(nodes);
      KeyspaceChange change = keyspace.change(contract, session, known);
      contract.output().answer(new MigrationPreview(session, change, known, assumed).json());
    });
  }

  @Command(
      name = "start",
      description = {
        "Starts a migration.",
        "Every operator that will hold data must be ready: its data readable, every node of it",
        "reachable and up to date. Those that leave may be down. Before the first placement,",
        "every listed node and client must know it."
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
                  "Start although an operator has the maintenance permit. The contract, or all voters, must be ours, of 0.5.0 or later.")
          boolean ignoresMaintenance,
      @Option(
              names = "--clients-upgraded",
              description =
                  "Confirm that every listed client knows placement; no node can tell that.")
          boolean areClientsUpgraded,
      @Option(
              names = "--wait",
              description = {
                "Show the progress until the migration ends, as wcn operator migration status --watch;",
                "exit status 1 if it is aborted."
              })
          boolean isAwaited,
      @Option(names = "--database-bytes", hidden = true) @Nullable Long databaseBytes) {
    if (databaseBytes != null) {
      contract
          .output()
          .note("Warning: --database-bytes is deprecated here; give it to migration plan");
    }
    contract.run(session -> {
      ServerStatus known = ServerStatus.of(nodes);
      KeyspaceChange change = keyspace.change(contract, session, known);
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
        PlacementSupport.requireNodes(session, isForced);
      }
      if (session.settings().allowsLongLifetimes()) {
        SlotMask members = session.view().newestKeyspace().operators();
        LifetimeSupport.require(
            session,
            change.after().slots().stream().filter(slot -> !members.contains(slot)).toList());
      }
      if (!isForced) {
        OperatorReadiness.require(session, change.after().slots(), known);
      }
      JsonObject preview =
          new MigrationPreview(session, change, known, optional(databaseBytes)).json();
      boolean isStarted =
          contract.change(
              session,
              calls.subList(0, calls.size() - 1),
              new Change(preview.toString(), preview, calls.getLast()));
      if (isStarted && isAwaited) {
        new MigrationDisplay(contract, session.changed(), nodes).follow();
      } else if (isStarted && !contract.output().isJson()) {
        new MigrationDisplay(contract, session.changed(), nodes).show();
      }
    });
  }

  @Command(
      name = "abort",
      description = {
        "Aborts the migration that runs.",
        "The operators from before it hold all data, what was written meanwhile too."
      })
  void abort(@Mixin ChangeOptions contract) {
    contract.change(session -> {
      long id = session.view().migration().id();
      String shown = Long.toUnsignedString(id);
      return new Change(
          "Aborting migration " + shown,
          new JsonObject().put("id", shown),
          new ContractCall.AbortMigration(id));
    });
  }

  private static OptionalLong optional(@Nullable Long value) {
    return value == null ? OptionalLong.empty() : OptionalLong.of(value);
  }
}
