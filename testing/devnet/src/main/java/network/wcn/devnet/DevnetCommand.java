package network.wcn.devnet;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.CommandShell;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.base.command.Output;
import network.wcn.app.base.command.TopLevelCommand;
import network.wcn.app.node.shell.NodeCommand;
import network.wcn.cli.contract.OptionTypes;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/**
 * {@code wcn devnet}: runs a whole network on this machine, and stops, kills or replaces its
 * servers.
 */
@Command(
    name = "devnet",
    description = {
      "Starts a development network on this machine, with a separate process for each database and node.",
      "Data is kept in --dir across restarts. Ctrl-C stops all processes."
    },
    subcommands = {
      SwitchCommand.class,
      ShowCommand.class,
      EnvCommand.class,
      CutCommand.class,
      NextEpochCommand.class,
      SkipCommand.class,
      StrangerCommand.class
    },
    mixinStandardHelpOptions = true,
    scope = ScopeType.INHERIT)
public final class DevnetCommand implements Runnable, TopLevelCommand {
  private static final String SERVER = "A server, such as 3/db, 3/node-1 or voter-2.";
  private static final String SERVERS =
      "A server such as 3/db, 3/node-1 or voter-2, a region such as us, or \"chain\" (with Raft, all voters).";
  private static final String OPERATOR = "The operator's number, counting from 1.";

  @Mixin private DirectoryOption directoryOption = new DirectoryOption();

  @Mixin private ShapeOptions shape = new ShapeOptions();

  @Option(
      names = "--memory",
      paramLabel = "MIB",
      description = "Total memory for all servers, in MiB (default: 240 per server).")
  private Optional<Integer> memory = Optional.empty();

  @Mixin private ReferenceOptions reference = new ReferenceOptions();

  @Option(
      names = "--incentives",
      description = "Permanently add staking, rewards and an oracle. See the next-epoch command.")
  private boolean hasIncentives;

  @Option(
      names = "--open",
      description =
          "Create an open network, which has no owner. Implies --incentives. See the"
              + " stranger and skip commands.")
  private boolean isOpen;

  @Option(
      names = "--relay",
      description =
          "Permanently add two relays for WalletConnect apps and wallets. See examples/relay.")
  private boolean hasRelays;

  @Option(names = "--gateway", description = "Permanently add a gateway for Redis clients.")
  private boolean hasGateway;

  @Option(
      names = "--detach",
      description = "Return once the network is ready, and leave it running in the background.")
  private boolean detach;

  /** A command's output, plus the {@code --dir} option that locates the network. */
  static class DirectoryOption extends Output {
    @Option(
        names = "--dir",
        paramLabel = "DIR",
        description =
            "The network's directory (default: .build/devnet in the checkout, or under"
                + " ~/.wcn if wcn is installed).")
    private @Nullable Path directory;

    final Path directory() {
      return directory != null ? directory : ProjectDirectory.defaultDevnetDirectory();
    }

    /** Returns the network on which a subcommand works. */
    final Devnet devnet() {
      // Otherwise "devnet --dir DIR stop" would stop the default network.
      List<OptionSpec> misplacedOptions =
          command().parent().commandLine().getParseResult().matchedOptions();
      if (!misplacedOptions.isEmpty()) {
        throw wrongUsage(
            "%s has no effect before \"%s\"; options go after it"
                .formatted(misplacedOptions.getFirst().longestName(), command().name()));
      }
      Devnet devnet = new Devnet(directory());
      if (!devnet.network().exists()) {
        throw new CommandException("there is no network in " + directory());
      }
      return devnet;
    }

    /**
     * Returns the selected servers that are running, or those that are not. Throws if there are
     * none.
     */
    final List<ServerName> select(String text, boolean running) {
      ServerSelection selection = checked(() -> ServerSelection.parse(text));
      Devnet devnet = devnet();
      Set<ServerName> runningServers = devnet.running().keySet();
      List<ServerName> names =
          selection.in(devnet.network().read()).stream()
              .filter(name -> runningServers.contains(name) == running)
              .toList();
      if (names.isEmpty()) {
        throw new CommandException(
            selection + (running ? " is not running" : " is already running"));
      }
      return names;
    }
  }

  static final class ServerConverter implements ITypeConverter<ServerName> {
    @Override
    public ServerName convert(String text) throws Exception {
      return OptionTypes.converter(ServerName::parse).convert(text);
    }
  }

  static final class ServerOptions extends DirectoryOption {
    @Parameters(paramLabel = "SERVER", description = SERVER, converter = ServerConverter.class)
    private ServerName server = ServerName.CHAIN;

    ServerName server() {
      return server;
    }
  }

  @Override
  public void run() {
    Devnet devnet = new Devnet(directoryOption.directory());
    boolean isNew = !devnet.network().exists();
    if (!isNew) {
      prepareRestart(devnet);
    } else {
      DevnetFile file = newFile(devnet.network().directory());
      requireUsableChain(file);
      ReferenceServers referenceServers = reference.ofNew(file, directoryOption);
      devnet.network().create(file);
      devnet.network().write(referenceServers);
      devnet.forceNewDatabasesOnline();
    }
    if ((hasIncentives || isOpen) && devnet.network().read().findIncentives().isEmpty()) {
      devnet
          .network()
          .update(file -> file.withIncentives(DevnetIncentives.generate(file, isNew, isOpen)));
    }
    if (hasRelays) {
      devnet.network().update(file -> file.withApps(DevnetApps.RELAYS));
    }
    if (hasGateway) {
      devnet.network().update(file -> file.withApps(List.of(ServerName.GATEWAY)));
    }
    warnOfLittleMemory(devnet.network().read().memoryMib());
    new DevnetSession(devnet, directoryOption, directoryOption.directory()).run(detach);
  }

  private void requireUsableChain(DevnetFile file) {
    if (ChainKind.of(file) == ChainKind.ANVIL && ProjectDirectory.installation().isPresent()) {
      throw directoryOption.wrongUsage(
          "anvil is not in the package: use --chain raft, or a checkout");
    }
    if (ChainKind.of(file) == ChainKind.RAFT && hasIncentives) {
      throw directoryOption.wrongUsage(
          "--incentives needs contracts on an EVM chain: --chain anvil");
    }
    if (isOpen && (ChainKind.of(file) == ChainKind.RAFT || file.replicas() != null)) {
      throw directoryOption.wrongUsage(
          "--open needs --chain anvil, and spreads five replicas evenly: no regions or --replicas");
    }
  }

  DevnetPlan plan(Path directory) {
    DevnetPlan plan = shape.plan(directory, memory, directoryOption);
    checkMemory(plan.memoryMib(), plan.operatorCount() * (plan.nodesPerOperator() + 1));
    return plan;
  }

  /** Returns the file of a new network with these options. */
  DevnetFile newFile(Path directory) {
    return plan(directory)
        .generate()
        .withReplicas(shape.replicas(directoryOption))
        .withCompatibleMode(reference.needsCompatibleMode());
  }

  private void warnOfLittleMemory(int neededMib) {
    long machineMib =
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize() >> 20;
    if (neededMib > machineMib) {
      directoryOption.note(
          "Warning: the servers may take %d MiB, and this machine has %d; lower --memory or --operators."
              .formatted(neededMib, machineMib));
    }
  }

  /**
   * Prepares to restart an existing network. Its {@link ShapeOptions} must stay the same, but its
   * memory may change.
   */
  private void prepareRestart(Devnet devnet) {
    DevnetFile file = devnet.network().read();
    shape.requireSame(file, directoryOption);
    if (isOpen && !file.hasNoOwner()) {
      throw directoryOption.wrongUsage("--open is for a new network; use another --dir");
    }
    requireUsableChain(file);
    ReferenceServers referenceServers =
        reference.ofExisting(file, devnet.network().referenceServers(), directoryOption);
    devnet.checkStartable();
    devnet.network().write(referenceServers);
    memory.ifPresent(mib -> {
      checkMemory(mib, file.servers().size());
      devnet.network().update(current -> current.withMemory(mib));
    });
  }

  private void checkMemory(int mib, int serverCount) {
    MemoryPlan _ = directoryOption.checked(() -> new MemoryPlan(mib, serverCount));
  }

  @Command(
      name = "status",
      description = "Shows every server of a network; exit status 1 unless all are ready.")
  int status(@Mixin DirectoryOption options) {
    List<DevnetTable.Row> rows = new DevnetTable(options.devnet()).rows();
    boolean allReady = rows.stream().allMatch(row -> row.state().equals("ready"));
    options.answer(
        String.join("\n", DevnetTable.lines(rows)),
        new JsonObject()
            .put("ready", allReady)
            .put("servers", rows.stream().map(DevnetTable.Row::json).toList()));
    return allReady ? ExitStatus.DONE : ExitStatus.FAILED;
  }

  @Command(
      name = "stop",
      description =
          "Gracefully stops all processes of a network, or only the named ones. Data is kept.")
  void stop(
      @Mixin DirectoryOption options,
      @Parameters(paramLabel = "SERVER", arity = "0..1", description = SERVERS)
          Optional<String> servers) {
    int forced =
        servers.isPresent()
            ? options.devnet().stop(options.select(servers.get(), /* running= */ true))
            : options.devnet().stop();
    options.answer(
        forced == 0 ? "stopped" : "stopped, " + forced + " processes by force",
        new JsonObject().put("stopped", true).put("forced", forced));
  }

  @Command(name = "kill", description = "Kills a server or a whole region, as a crash would.")
  void kill(
      @Mixin DirectoryOption options,
      @Parameters(paramLabel = "SERVER", description = SERVERS) String servers) {
    List<ServerName> names = options.select(servers, /* running= */ true);
    options.devnet().kill(names);
    options.answer(
        "killed " + String.join(", ", texts(names)),
        new JsonObject().put("killed", servers).put("servers", texts(names)));
  }

  @Command(
      name = "start",
      description = "Starts a server or a whole region again, and waits until it is ready.")
  void start(
      @Mixin DirectoryOption options,
      @Parameters(paramLabel = "SERVER", description = SERVERS) String servers) {
    List<ServerName> names = options.select(servers, /* running= */ false);
    options.devnet().start(names);
    options.answer(
        "started " + String.join(", ", texts(names)),
        new JsonObject().put("started", servers).put("servers", texts(names)));
  }

  private static List<String> texts(List<ServerName> names) {
    return names.stream().map(ServerName::toString).toList();
  }

  @Command(
      name = "join",
      description =
          "Adds a new operator with its own servers, or one that left earlier, and waits"
              + " until it has copied its share of the data.")
  void join(
      @Mixin DirectoryOption options,
      @Parameters(
              paramLabel = "N",
              arity = "0..1",
              description = "Number of an operator that left earlier.")
          Optional<Integer> operator,
      @Option(
              names = "--program",
              paramLabel = "PROGRAM",
              description = "What a new operator runs: java (default) or reference.")
          Optional<Program> program,
      @Mixin ReferenceOptions.Directory programs) {
    if (operator.isPresent() && (program.isPresent() || programs.isGiven())) {
      throw options.wrongUsage(
          "--program and --reference are for a new operator; for others use wcn devnet switch");
    }
    NetworkChanges changes = new NetworkChanges(options.devnet(), options);
    ReferenceServers referenceServers =
        programs.applyTo(options.devnet().network().referenceServers());
    int number =
        operator.orElseGet(() -> changes.add(program.orElse(Program.JAVA), referenceServers));
    changes.join(number);
    options.answer("operator " + number + " joined", new JsonObject().put("joined", number));
  }

  @Command(
      name = "leave",
      description = {
        "Lets the others take over an operator's data, and waits until they have it.",
        "Its servers keep running, and its nodes still serve clients."
      })
  void leave(
      @Mixin DirectoryOption options,
      @Parameters(paramLabel = "N", description = OPERATOR) int operator) {
    new NetworkChanges(options.devnet(), options).leave(operator);
    options.answer("operator " + operator + " left", new JsonObject().put("left", operator));
  }

  @Command(
      name = "replace",
      description = {
        "Kills an operator's servers and deletes its data.",
        "A new operator takes its place and its number, and gets the data from the others."
      })
  void replace(
      @Mixin DirectoryOption options,
      @Parameters(paramLabel = "N", description = OPERATOR) int operator) {
    new NetworkChanges(options.devnet(), options).replace(operator);
    options.answer(
        "operator " + operator + " was replaced", new JsonObject().put("replaced", operator));
  }

  @Command(
      name = "roll",
      description = {
        "Performs a rolling restart of all servers with the current build.",
        "If it is interrupted, call it again."
      })
  void roll(@Mixin DirectoryOption options) {
    new NetworkChanges(options.devnet(), options).roll();
    options.answer("every server runs the current build", new JsonObject().put("rolled", true));
  }

  @Command(
      name = "refill",
      description = {
        "Rebuilds an operator's database from the other replicas, by running wcn node"
            + " refill as its first node.",
        "The database must be running."
      })
  int refill(@Mixin ServerOptions options) {
    if (!options.server.isDatabase()) {
      throw options.wrongUsage("a database name must look like 3/db, got " + options.server);
    }
    Devnet devnet = options.devnet();
    DevnetFile file = devnet.network().read();
    Map<String, String> nodeEnvironment =
        new ServerCommand(devnet.network().directory(), file)
            .environment(file.find(ServerName.node(options.server.operator(), 1)).name());
    CommandLine refill =
        CommandShell.of(new NodeCommand(nodeEnvironment))
            .setOut(options.command().commandLine().getOut())
            .setErr(options.command().commandLine().getErr());
    return options.isJson() ? refill.execute("refill", "--json") : refill.execute("refill");
  }
}
