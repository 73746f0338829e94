package network.wcn.gateway;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import network.wcn.app.base.command.CommandGroup;
import network.wcn.app.base.command.Output;
import network.wcn.app.base.command.SettingsOutput;
import network.wcn.app.base.command.TopLevelCommand;
import network.wcn.app.base.doctor.Checkup;
import network.wcn.app.base.environment.Environment;
import network.wcn.app.base.input.ProcessText;
import network.wcn.client.WcnClient;
import network.wcn.clientapp.ClientAppDoctor;
import network.wcn.clientapp.NamespaceChoice;
import network.wcn.clientapp.NetworkAccess;
import network.wcn.gateway.command.NamespaceSource;
import network.wcn.gateway.command.NamespaceTarget;
import network.wcn.gateway.command.Store;
import network.wcn.gateway.copy.Copier;
import network.wcn.gateway.copy.CopyReport;
import network.wcn.gateway.copy.FileSource;
import network.wcn.gateway.copy.FileTarget;
import network.wcn.gateway.copy.RedisAddress;
import network.wcn.gateway.copy.RedisConnection;
import network.wcn.gateway.copy.RedisSource;
import network.wcn.gateway.copy.RedisTarget;
import network.wcn.gateway.copy.Source;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code wcn gateway}: the commands that check a gateway and move its data. {@link Main} starts
 * one.
 */
@Command(
    name = "gateway",
    description = "Runs a gateway for Redis clients. Without a subcommand, it starts the server.",
    footer = {
      "",
      "Settings come from environment variables (WCN_CONFIG, GATEWAY_PORT, GATEWAY_PASSWORD, ...).",
      "Exit status: 0 success, 1 failure, 2 usage error, 78 invalid settings."
    })
public final class GatewayCommand extends CommandGroup implements TopLevelCommand {
  private static final String SKIPS =
      "Lists each skipped key on standard error, and then exits with status 1. It is safe to repeat after an interruption.";

  private final Map<String, String> variables;
  private final Function<NetworkAccess, WcnClient> connector;

  public GatewayCommand() {
    this(ProcessText.environment());
  }

  public GatewayCommand(Map<String, String> variables) {
    this(variables, NetworkAccess::connect);
  }

  GatewayCommand(Map<String, String> variables, Function<NetworkAccess, WcnClient> connector) {
    this.variables = Map.copyOf(variables);
    this.connector = connector;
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

  @Command(
      name = "copy",
      description = {
        "Copies strings and hashes with their TTLs from or to a running Redis or Valkey.",
        SKIPS
      },
      footer = {
        "",
        "URL is redis://[USER:PASSWORD@]HOST[:PORT][/DB], or rediss:// for TLS. Without DB, all databases are copied. The password can also be in REDISCLI_AUTH."
      })
  int copy(
      @Option(
              names = "--from",
              paramLabel = "URL",
              description = "Copy from this server into the namespace.")
          Optional<String> from,
      @Option(
              names = "--to",
              paramLabel = "URL",
              description = "Copy the namespace to this server.")
          Optional<String> to,
      @Mixin CopyOptions options) {
    if (from.isPresent() == to.isPresent()) {
      throw options.wrongUsage("give either --from or --to");
    }
    Optional<String> password = Optional.ofNullable(ProcessText.environment().get("REDISCLI_AUTH"));
    RedisAddress address =
        options.checked(() -> RedisAddress.parse(from.orElseGet(to::orElseThrow), password));
    return options.run(
        variables,
        connector,
        (store, report) -> {
          if (from.isPresent()) {
            copyFrom(address, store, report);
          } else {
            copyTo(address, store, report);
          }
        });
  }

  private static void copyFrom(RedisAddress address, Store store, CopyReport report) {
    try (RedisConnection first = RedisConnection.open(address);
        RedisConnection second = RedisConnection.open(address)) {
      Copier.copy(
          new RedisSource(first, second, address.database(), report),
          new NamespaceTarget(store, report),
          report);
    }
  }

  private static void copyTo(RedisAddress address, Store store, CopyReport report) {
    try (RedisConnection server = RedisConnection.open(address)) {
      Copier.copy(
          new NamespaceSource(store, address.database(), report),
          new RedisTarget(server, report),
          report);
    }
  }

  @Command(
      name = "export",
      description = {"Writes the namespace to a JSON Lines file.", SKIPS})
  int exportFile(
      @Parameters(paramLabel = "FILE", description = "The file to create or replace.") Path file,
      @Mixin CopyOptions options) {
    return options.run(
        variables,
        connector,
        (store, report) -> {
          Source source = new NamespaceSource(store, Optional.empty(), report);
          FileTarget.create(file, report, target -> Copier.copy(source, target, report));
        });
  }

  @Command(
      name = "import",
      description = {"Writes the keys of a JSON Lines file to the namespace.", SKIPS})
  int importFile(
      @Parameters(paramLabel = "FILE", description = "A file in the format of export.") Path file,
      @Mixin CopyOptions options) {
    return options.run(
        variables,
        connector,
        (store, report) ->
            Copier.copy(new FileSource(file, report), new NamespaceTarget(store, report), report));
  }
}
