package network.wcn.relay;

import java.util.Map;
import network.wcn.app.base.command.CommandGroup;
import network.wcn.app.base.command.Output;
import network.wcn.app.base.command.SettingsOutput;
import network.wcn.app.base.command.TopLevelCommand;
import network.wcn.app.base.environment.Environment;
import network.wcn.app.base.input.ProcessText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code wcn relay}: the commands of a relay. */
@Command(
    name = "relay",
    description =
        "Carries messages between WalletConnect apps and wallets. Without a command it runs.",
    footer = {
      "",
      "Settings are the server's variables (WCN_NODES, RELAY_URLS, ...); see docs/use/relay.md.",
      "Exit status: 0 done, 1 failed, 2 wrong usage, 78 wrong settings."
    })
public final class RelayCommand extends CommandGroup implements TopLevelCommand {
  private final Map<String, String> variables;

  public RelayCommand() {
    this(ProcessText.environment());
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
        "Checks the settings, the port and the network: OK, WARN or FAIL, and what to do.",
        "Exit status 1 after a FAIL."
      })
  int doctor(@Mixin Output output) {
    return RelayDoctor.examine(new Environment(variables)).show(output);
  }
}
