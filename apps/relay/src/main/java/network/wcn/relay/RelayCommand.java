package network.wcn.relay;

import java.util.Map;
import network.wcn.app.base.command.CommandGroup;
import network.wcn.app.base.command.Output;
import network.wcn.app.base.command.SettingsOutput;
import network.wcn.app.base.command.TopLevelCommand;
import network.wcn.app.base.environment.Environment;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code wcn relay}: the commands of a relay. */
@Command(
    name = "relay",
    description =
        "Runs a relay between WalletConnect apps and wallets. Without a subcommand, it starts the server.",
    footer = {
      "",
      "Settings come from the server's environment variables (WCN_NODES, RELAY_URLS,"
          + " ...); see docs/use/relay.md.",
      "Exit status: 0 success, 1 failure, 2 usage error, 78 invalid settings."
    })
public final class RelayCommand extends CommandGroup implements TopLevelCommand {
  private final Map<String, String> variables;

  public RelayCommand() {
    this(System.getenv());
  }

  public RelayCommand(Map<String, String> variables) {
    this.variables = Map.copyOf(variables);
  }

  @Command(name = "config", description = "Shows and checks the settings, without secrets.")
  int config(@Mixin SettingsOutput output) {
    Environment in = new Environment(variables);
    RelaySettings _ = RelaySettings.read(in);
    return output.show(in);
  }

  @Command(
      name = "doctor",
      description = {
        "Checks the settings, the port and the network. Reports OK, WARN or FAIL for each check, with advice.",
        "Exits with status 1 if any check fails."
      })
  int doctor(@Mixin Output output) {
    return RelayDoctor.examine(new Environment(variables)).show(output);
  }
}
