package network.wcn.gateway;

import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import network.wcn.app.base.command.CommandGroup;
import network.wcn.app.base.command.Output;
import network.wcn.app.base.command.SettingsOutput;
import network.wcn.app.base.command.TopLevelCommand;
import network.wcn.app.base.doctor.Checkup;
import network.wcn.app.base.environment.Environment;
import network.wcn.app.base.input.StandardStreams;
import network.wcn.client.WcnClient;
import network.wcn.clientapp.ClientAppDoctor;
import network.wcn.clientapp.NamespaceChoice;
import network.wcn.clientapp.NetworkAccess;
import network.wcn.gateway.command.NamespaceLookup;
import network.wcn.gateway.command.NamespaceSource;
import network.wcn.gateway.command.NamespaceTarget;
import network.wcn.gateway.copy.ClusterSource;
import network.wcn.gateway.copy.Copier;
import network.wcn.gateway.copy.CopyReport;
import network.wcn.gateway.copy.FileSource;
import network.wcn.gateway.copy.FileTarget;
import network.wcn.gateway.copy.RedisAddress;
import network.wcn.gateway.copy.RedisLookup;
import network.wcn.gateway.copy.RedisServer;
import network.wcn.gateway.copy.RedisSource;
import network.wcn.gateway.copy.RedisTarget;
import network.wcn.gateway.copy.Source;
import network.wcn.gateway.copy.Target;
import network.wcn.gateway.store.Store;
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
    this(System.getenv());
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
        "Copies strings, hashes, sets and sorted sets with their TTLs from or to a running Redis or Valkey.",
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
      @Option(
              names = "--single-shard",
              description = "Copy from this server only, and not from its whole cluster.")
          boolean isSingleShard,
      @Mixin RedisOptions redis,
      @Mixin VerifyOptions passes,
      @Mixin CopyOptions options) {
    if (from.isPresent() == to.isPresent()) {
      throw options.wrongUsage("give either --from or --to");
    }
    Optional<String> password = Optional.ofNullable(System.getenv("REDISCLI_AUTH"));
    RedisAddress address =
        options.checked(() -> RedisAddress.parse(from.orElseGet(to::orElseThrow), password));
    RedisServer.Options access = redis.resolve(address, options);
    return options.run(
        variables,
        connector,
        (store, report) -> {
          try (RedisServer server = new RedisServer(address, access, report)) {
            if (from.isPresent()) {
              copyInto(
                  store,
                  () ->
                      isSingleShard
                          ? new RedisSource(server, report)
                          : new ClusterSource(server, report),
                  /* isRedis= */ true,
                  passes,
                  report);
            } else {
              passes.run(
                  () -> new NamespaceSource(store, address.database(), report),
                  () -> new RedisTarget(server, report),
                  () -> new RedisLookup(server),
                  report);
            }
          }
        });
  }

  private static void copyInto(
      Store store,
      Supplier<Source> source,
      boolean isRedis,
      VerifyOptions passes,
      CopyReport report) {
    passes.run(
        source,
        () -> new NamespaceTarget(store, report, /* hasOneTypePerKey= */ isRedis),
        () -> new NamespaceLookup(store),
        report);
  }

  @Command(
      name = "export",
      description = {"Writes the namespace to a JSON Lines file.", SKIPS})
  int exportFile(
      @Parameters(
              paramLabel = "FILE",
              description = "The file to create or replace, or - for standard output.")
          Path file,
      @Mixin CopyOptions options) {
    Optional<PrintWriter> out =
        StandardStreams.isNamedBy(file) ? Optional.of(options.takeOutput()) : Optional.empty();
    return options.run(
        variables,
        connector,
        (store, report) -> {
          Source source = new NamespaceSource(store, Optional.empty(), report);
          Consumer<Target> copy = target -> Copier.copy(source, target, report);
          out.ifPresentOrElse(
              printer -> FileTarget.print(printer, report, copy),
              () -> FileTarget.create(file, report, copy));
        });
  }

  @Command(
      name = "import",
      description = {"Writes the keys of a JSON Lines file to the namespace.", SKIPS})
  int importFile(
      @Parameters(
              paramLabel = "FILE",
              description = "A file in the format of export, or - for standard input.")
          Path file,
      @Mixin VerifyOptions passes,
      @Mixin CopyOptions options) {
    if (passes.readsSourceTwice()
        && (StandardStreams.isNamedBy(file)
            || (Files.exists(file) && !Files.isRegularFile(file)))) {
      throw options.wrongUsage(
          "--verify cannot read a pipe twice; import without it, and then run the command again with --verify-only");
    }
    return options.run(
        variables,
        connector,
        (store, report) ->
            copyInto(
                store, () -> new FileSource(file, report), /* isRedis= */ false, passes, report));
  }
}
