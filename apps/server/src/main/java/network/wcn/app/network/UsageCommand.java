package network.wcn.app.network;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.network.health.PageReader;
import network.wcn.app.network.plan.NetworkPlan;
import network.wcn.app.node.service.usage.UsageTable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code wcn network usage}. It needs one running machine, and no majority of voters. */
@Command(
    name = "usage",
    description =
        "Shows the records, bytes, operations and limits of each client's namespace, largest first.")
final class UsageCommand implements Runnable {
  @Mixin private DirectoryOptions options = new DirectoryOptions();

  @Override
  public void run() {
    NetworkPlan plan = options.directory().read();
    JsonNode page =
        ask(plan)
            .orElseThrow(
                () -> new CommandException("no machine reports usage; see wcn network status"));
    UsageTable.show(page, options);
  }

  /**
   * Returns the usage page of the first machine that serves one. That machine queries the others.
   */
  private Optional<JsonNode> ask(NetworkPlan plan) {
    return options.during(
        "Asking the machines",
        () ->
            plan.machines().stream()
                .map(machine -> PageReader.DEFAULT.read(machine, UsageTable.PATH).join())
                .filter(UsageTable::isPage)
                .findFirst());
  }
}
