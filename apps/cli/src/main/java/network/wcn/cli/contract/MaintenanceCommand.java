package network.wcn.cli.contract;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.CommandGroup;
import network.wcn.app.base.command.JsonObject;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.ContractCall;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * {@code wcn operator maintenance} and {@code wcn admin maintenance}: takes or returns the permit
 * to stop servers. One operator at a time has it. The owner may take it, too, and end anyone's
 * maintenance.
 */
@Command(
    name = "maintenance",
    description = "The permit to take servers down; one operator at a time has it.")
public final class MaintenanceCommand extends CommandGroup {
  @Command(name = "start", description = "Takes the permit.")
  void start(@Mixin ChangeOptions contract) {
    contract.change(session -> {
      requireMember(contract, session);
      if (session.view().migration().isRunning()) {
        // The contract would allow it.
        throw new CommandException(
            "a migration runs, and operators that pull need each other; wait until it has completed"
                + " (wcn operator migration status)");
      }
      OperatorId account = session.account();
      String text =
          "Starting maintenance of "
              + account
              + ": nobody else can maintain and no migration can start before it is finished";
      return change(true, account, text);
    });
  }

  @Command(name = "finish", description = "Gives it back; the owner ends anyone's maintenance.")
  void finish(@Mixin ChangeOptions contract) {
    contract.change(session -> {
      requireMember(contract, session);
      Optional<OperatorId> holder = session.view().maintenance();
      if (holder.isEmpty()) {
        throw new CommandException("nobody maintains: there is nothing to finish");
      }
      return change(false, holder.get(), "Finishing the maintenance of " + holder.get());
    });
  }

  private static void requireMember(ContractOptions contract, ContractSession session) {
    if (!contract.isOwner()) {
      session.self();
    }
  }

  private static Change change(boolean isRunning, OperatorId holder, String text) {
    return new Change(
        text,
        new JsonObject().put("maintenance", isRunning).put("by", holder),
        new ContractCall.SetMaintenance(isRunning));
  }

  @Command(name = "status", description = "Prints who has it, and for how long.")
  void status(@Mixin ContractOptions contract, @Mixin NodePages nodes) {
    contract.run(session -> {
      Optional<OperatorId> holder = session.view().maintenance();
      Optional<Duration> age =
          holder
              .map(_ -> nodes.find("/status", contract).at("/maintenance/seconds"))
              .filter(JsonNode::isNumber)
              .map(seconds -> Duration.ofSeconds(seconds.asLong()));
      contract
          .output()
          .answer(
              "Maintenance: "
                  + holder.map(id -> "In progress\n" + label(session, id)).orElse("None")
                  + age.map(time -> "\nFor " + Amounts.time(time)).orElse(""),
              new JsonObject()
                  .put("in_progress", holder.isPresent())
                  .put("by", holder)
                  .put("seconds", age.map(Duration::toSeconds)));
    });
  }

  private static String label(ContractSession session, OperatorId id) {
    OptionalInt slot = session.view().slotOf(id);
    if (slot.isPresent()) {
      return session.label(slot.getAsInt());
    }
    return id + (id.equals(session.view().owner()) ? " (the owner)" : " (no operator)");
  }
}
