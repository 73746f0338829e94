package network.wcn.gateway;

import java.util.LinkedHashMap;
import java.util.Map;
import network.wcn.app.base.command.CommandGroup;
import network.wcn.app.base.command.Output;
import network.wcn.app.base.command.SettingsOutput;
import network.wcn.app.base.command.TopLevelCommand;
import network.wcn.app.base.doctor.Checkup;
import network.wcn.app.base.environment.Environment;
import network.wcn.app.base.input.ProcessText;
import network.wcn.clientapp.ClientAppDoctor;
import network.wcn.clientapp.NamespaceChoice;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code wcn gateway}: the commands that check a gateway. {@link Main} starts one. */
@Command(
    name = "gateway",
    description = "Runs a gateway for Redis clients. Without a subcommand, it starts the server.",
    footer = {
      "",
      "Settings come from environment variables (WCN_CONFIG, GATEWAY_PORT, GATEWAY_PASSWORD, ...).",
      "Exit status: 0 success, 1 failure, 2 usage error, 78 invalid settings."
    })
public final class GatewayCommand extends CommandGroup implements TopLevelCommand {
  private final Map<String, String> variables;

  public GatewayCommand() {
    this(ProcessText.environment());
  }

  public GatewayCommand(Map<String, String> variables) {
    this.variables = Map.copyOf(variables);
  }

  @Command(name = "config", description = "Shows and checks the settings, without secrets.")
  int config(@Mixin SettingsOutput output) {
    Environment in = new Environment(variables);
    GatewaySettings _ = GatewaySettings.read(in);
    return output.show(in);
  }

  @Command(
      name = "doctor",
      description = {
        "Checks the settings, port, certificate and each user's namespace, and lists refused commands. Reports OK,"
            + " WARN or FAIL for each check.",
        "Exits with status 1 if any check fails."
      })
  int doctor(@Mixin Output output) {
    Environment in = new Environment(variables);
    GatewaySettings settings = GatewaySettings.read(in);
    Map<String, NamespaceChoice> namespaces = new LinkedHashMap<>();
    settings.users().forEach(user -> namespaces.put("user " + user.name(), user.namespace()));
    Checkup checkup = ClientAppDoctor.examine(in, settings.app(), namespaces);
    checkup.addAll(RefusalCheck.examine(settings));
    return checkup.show(output);
  }
}
