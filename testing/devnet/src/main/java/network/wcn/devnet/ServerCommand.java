package network.wcn.devnet;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.wcn.adapter.evm.signing.ChainSigner;

/** Builds the command line and environment with which a server of a devnet is started. */
final class ServerCommand {
  private static final int CHAIN_HEAP_MIB = 48;

  /** The limit of the heap, and of direct memory, for a voter and for {@link WanRelay}. */
  private static final int INFRASTRUCTURE_MIB = 128;

  /**
   * {@code setsid} shields a server from Ctrl-C, so that the devnet can stop the servers in order.
   * Batch scheduling saves context switches, because a server does not preempt another for every
   * packet.
   */
  private static final List<String> COMMAND_PREFIX = List.of("setsid", "chrt", "--batch", "0");

  /** By default the reference drops a peer after 200 or 500 ms: too soon on one shared machine. */
  private static final String REFERENCE_IDLE_TIMEOUT_MILLIS = "5000";

  /** The system property that tests set instead of the variable {@code WCN_JVM}. */
  static final String JVM_PROPERTY = "wcn.jvm";

  /**
   * The value that selects the Java options of installed servers, instead of those for a quick
   * start.
   */
  static final String PACKAGED_JVM = "packaged";

  /** The system property that tests set instead of the variable {@code EVENT_LOOPS}. */
  static final String EVENT_LOOPS_PROPERTY = "wcn.eventLoops";

  /** The most event loops that a server uses by default on a dedicated machine. */
  private static final int MAX_EVENT_LOOPS = 8;

  private final Path directory;
  private final DevnetFile file;
  private final MemoryPlan memory;
  private final ServerClasses classes = ServerClasses.find();

  ServerCommand(Path directory, DevnetFile file) {
    this.directory = directory;
    this.file = file;
    this.memory = new MemoryPlan(file.memoryMib(), file.servers().size());
  }

  /**
   * Returns the prefix of a server's name on its command line, which identifies this devnet's
   * processes.
   */
  static String marker(Path directory) {
    return "-Dwcn.devnet=" + directory + "#";
  }

  /** Returns the command line of one of the reference's programs. */
  static List<String> command(Path executable) {
    return Stream.concat(COMMAND_PREFIX.stream(), Stream.of(executable.toString())).toList();
  }

  List<String> command(ServerName name) {
    List<String> command = new ArrayList<>(COMMAND_PREFIX);
    command.add(ProjectDirectory.java());
    command.add(marker(directory) + name);
    command.addAll(
        switch (name.role()) {
          case CHAIN -> jvmFlags(CHAIN_HEAP_MIB, memory.directMiB());
          case VOTER, WAN -> jvmFlags(INFRASTRUCTURE_MIB, INFRASTRUCTURE_MIB);
          case DATABASE, NODE, ORACLE, RELAY, GATEWAY ->
              jvmFlags(memory.heapMiB(), memory.directMiB());
        });
    command.addAll(classArchive());
    Optional.ofNullable(System.getenv("JAVA_OPTS"))
        .filter(options -> !options.isBlank())
        .ifPresent(options -> command.addAll(List.of(options.strip().split("\\s+"))));
    String config = directory.resolve(DevnetFile.NAME).toString();
    command.addAll(
        switch (name.role()) {
          case CHAIN -> List.of(ChainMain.class.getName(), config);
          case WAN -> List.of(WanRelay.class.getName(), config);
          case VOTER -> List.of("network.wcn.app.voter.Main");
          case DATABASE -> List.of("network.wcn.app.db.Main");
          case NODE -> List.of("network.wcn.app.node.Main");
          case RELAY -> List.of("network.wcn.relay.Main");
          case GATEWAY -> List.of("network.wcn.gateway.Main");
          case ORACLE -> List.of("network.wcn.app.node.Main", "oracle", "run");
        });
    return command;
  }

  /**
   * Returns the flags for a class-data sharing (CDS) archive, which makes starts faster. {@code
   * ./wcn} makes it at each build. If it is missing or does not fit, as in an IDE, Java starts
   * without it.
   */
  private List<String> classArchive() {
    Path archive =
        classes.archive().orElseGet(() -> ProjectDirectory.buildDirectory().resolve("classes.jsa"));
    return List.of("-XX:SharedArchiveFile=" + archive, "-Xlog:disable");
  }

  private List<String> jvmFlags(int heapMib, long directMib) {
    if (PACKAGED_JVM.equals(System.getProperty(JVM_PROPERTY, System.getenv("WCN_JVM")))) {
      return List.of(
          "@" + ProjectDirectory.serverOptions(),
          "@" + ProjectDirectory.serverOptions().resolveSibling("tuning.options"),
          "-Djava.library.path=" + classes.libraryPath());
    }
    return List.of(
        "@" + ProjectDirectory.serverOptions(),
        "-Djava.library.path=" + classes.libraryPath(),
        // The collector and the sizes keep each of the many JVMs small.
        "-XX:+UseSerialGC",
        // The objects of the CDS archive, about 12 MB, must fit into the first old generation.
        "-Xms" + Math.min(32, heapMib) + "m",
        "-Xmx" + heapMib + "m",
        "-Xss512k",
        "-XX:MaxDirectMemorySize=" + directMib + "m",
        "-XX:ReservedCodeCacheSize=48m",
        // Use only the fast JIT compiler: a devnet runs 16 JVMs on one machine.
        "-XX:TieredStopAtLevel=1");
  }

  /** Returns the environment of a Java server. */
  Map<String, String> environment(ServerName name) {
    Map<String, String> environment = new LinkedHashMap<>();
    environment.put("CLASSPATH", classes.classPath());
    environment.putAll(settings(name, Program.JAVA));
    return environment;
  }

  /** Returns the variables of a server. Its key and ports are the same for either program. */
  Map<String, String> settings(ServerName name, Program program) {
    Map<String, String> settings = new LinkedHashMap<>();
    switch (name.role()) {
      case CHAIN, WAN -> {}
      case VOTER -> putVoter(settings, file.find(name).server());
      case ORACLE -> putOracle(settings, name);
      case RELAY -> new DevnetApps(file).putRelay(settings, name);
      case GATEWAY -> new DevnetApps(file).putGateway(settings);
      case DATABASE, NODE -> putOperatorServer(settings, name, program);
    }
    return settings;
  }

  private void putVoter(Map<String, String> environment, DevnetFile.Server voter) {
    environment.put("SECRET_KEY", voter.secretKey());
    environment.put("RAFT_DIR", Program.JAVA.dataOf(voter).toString());
    environment.put("RAFT_VOTERS", DevnetChain.urls(file.chain().voters()));
    environment.put(
        "RAFT_OWNER", ChainSigner.of(file.chain().ownerPrivateKey()).account().toString());
    environment.put("RAFT_BIND_ADDRESS", voter.address());
    environment.put("METRICS_SERVER_PORT", String.valueOf(voter.metricsPort()));
  }

  private void putOperatorServer(Map<String, String> settings, ServerName name, Program program) {
    DevnetFile.Server server = file.find(name).server();
    DevnetFile.Operator operator = file.operators().get(name.operator() - 1);
    putServer(settings, server);
    if (name.isDatabase()) {
      putDatabase(settings, program.dataOf(server));
      // During a switch, the new database calls the old one with the same key.
      settings.put(
          "ALLOWED_PEER_IDS",
          Stream.concat(operator.nodes().stream(), Stream.of(server))
              .map(DevnetFile.Server::peerId)
              .distinct()
              .collect(Collectors.joining(",")));
    } else {
      putNode(settings, operator, name.index());
    }
    switch (program) {
      case JAVA -> {
        settings.put("SHUTDOWN_GRACE_SECS", "5");
        // With regions, WanRelay listens on the same ports at the node's published address.
        settings.put("RPC_SERVER_BIND_ADDRESS", DevnetPlan.LOOPBACK);
        settings.put("EVENT_LOOPS", eventLoops());
        putTransport(settings, name.operator());
        if (!name.isDatabase()) {
          putRewards(settings);
        }
      }
      case REFERENCE -> putReference(settings, name);
    }
  }

  /** Passes on {@code EVENT_LOOPS}, or else gives each server its share of the cores. */
  private String eventLoops() {
    String given = System.getProperty(EVENT_LOOPS_PROPERTY, System.getenv("EVENT_LOOPS"));
    int cores = Runtime.getRuntime().availableProcessors();
    return given != null ? given : String.valueOf(eventLoops(cores, file.servers().size()));
  }

  /**
   * Returns the number of event loops per server. More loops than cores only add context switches.
   */
  static int eventLoops(int cores, int servers) {
    return Math.clamp(cores / servers, 1, MAX_EVENT_LOOPS);
  }

  private void putRewards(Map<String, String> environment) {
    DevnetFile.Incentives incentives = file.incentives();
    if (incentives != null && incentives.rewardsAddress() != null) {
      environment.put("REWARDS_CONTRACT_ADDRESS", incentives.rewardsAddress());
      environment.put("ORACLE_URL", incentives.oracleUrl());
      environment.put("REWARDS_POLL_INTERVAL_SECS", "15");
    }
  }

  private void putOracle(Map<String, String> environment, ServerName name) {
    DevnetFile.Server server = file.find(name).server();
    DevnetFile.Incentives incentives = file.findIncentives().orElseThrow();
    putCluster(environment);
    environment.put("SECRET_KEY", server.secretKey());
    environment.put("METRICS_SERVER_PORT", String.valueOf(server.metricsPort()));
    environment.put("REWARDS_CONTRACT_ADDRESS", String.valueOf(incentives.rewardsAddress()));
    environment.put("ORACLE_DIR", server.dir());
    environment.put(
        "ORACLE_SIGNER_PRIVATE_KEY",
        Objects.requireNonNull(incentives.oracles().get(name)).privateKey());
    for (DevnetFile.NamedServer other : file.oracles()) {
      if (!other.name().equals(name)) {
        environment.put("ORACLE_PEER_URLS", "http://127.0.0.1:" + other.server().metricsPort());
        environment.put("ORACLE_PEER_IDS", other.server().peerId());
      }
    }
    environment.put("ORACLE_SUBMIT_DELAY_SECS", "0");
    // "wcn devnet next-epoch" skips most of a week.
    environment.put("ORACLE_MIN_OBSERVED_PERCENT", "0");
    environment.put("ORACLE_FOLLOW_CHAIN_CLOCK", "true");
  }

  private void putCluster(Map<String, String> environment) {
    environment.put("SMART_CONTRACT_ADDRESS", file.chain().contractAddress());
    environment.put("SMART_CONTRACT_ENCRYPTION_KEY", file.encryptionKey());
    environment.put("RPC_PROVIDER_URL", file.chain().rpcProviderUrl());
    Optional.ofNullable(file.chain().rpcProviderUrlFallbacks())
        .ifPresent(urls -> environment.put("RPC_PROVIDER_URL_FALLBACKS", urls));
  }

  private void putReference(Map<String, String> environment, ServerName name) {
    if (name.isDatabase()) {
      environment.put("DB_MAX_IDLE_CONNECTION_TIMEOUT_MS", REFERENCE_IDLE_TIMEOUT_MILLIS);
      environment.put("ROCKSDB_ROW_CACHE_SIZE", String.valueOf(memory.writeBufferBytes()));
    } else {
      environment.put("MAX_IDLE_CONNECTION_TIMEOUT_MS", REFERENCE_IDLE_TIMEOUT_MILLIS);
    }
  }

  /**
   * Passes on {@code WCN_TRANSPORT}. Several comma-separated names are assigned to operators
   * round-robin. Tests set the system property {@code wcn.transport} instead.
   */
  private static void putTransport(Map<String, String> environment, int operator) {
    String given = System.getProperty("wcn.transport", System.getenv("WCN_TRANSPORT"));
    if (given != null) {
      List<String> names = List.of(given.split(",", -1));
      environment.put("WCN_TRANSPORT", names.get((operator - 1) % names.size()));
    }
  }

  private static void putServer(Map<String, String> environment, DevnetFile.Server server) {
    environment.put("SECRET_KEY", server.secretKey());
    environment.put("PRIMARY_RPC_SERVER_PORT", String.valueOf(server.primaryPort()));
    environment.put("SECONDARY_RPC_SERVER_PORT", String.valueOf(server.secondaryPort()));
    environment.put("METRICS_SERVER_PORT", String.valueOf(server.metricsPort()));
  }

  private void putDatabase(Map<String, String> environment, Path data) {
    environment.put("ROCKSDB_DIR", data.toString());
    environment.put("ROCKSDB_BLOCK_CACHE_SIZE", String.valueOf(memory.blockCacheBytes()));
    environment.put("ROCKSDB_WRITE_BUFFER_SIZE", String.valueOf(memory.writeBufferBytes()));
    environment.put("ROCKSDB_MAX_WRITE_BUFFER_NUMBER", "4");
    environment.put("ROCKSDB_NUM_CALLBACK_THREADS", "4");
    environment.put("ROCKSDB_MAX_BACKGROUND_JOBS", "2");
    environment.put("ROCKSDB_INCREASE_PARALLELISM", "2");
  }

  private void putNode(Map<String, String> environment, DevnetFile.Operator operator, int number) {
    DevnetFile.Server database = operator.database();
    environment.put("DATABASE_RPC_SERVER_ADDRESS", database.address());
    environment.put("DATABASE_PEER_ID", database.peerId());
    environment.put("DATABASE_PRIMARY_RPC_SERVER_PORT", String.valueOf(database.primaryPort()));
    environment.put("DATABASE_SECONDARY_RPC_SERVER_PORT", String.valueOf(database.secondaryPort()));
    putCluster(environment);
    operator
        .findRegion()
        .ifPresent(region -> {
          environment.put("REGION", region.toString());
          environment.put("ORGANIZATION", operator.name());
        });
    if (number == 1) {
      environment.put("SMART_CONTRACT_SIGNER_PRIVATE_KEY", operator.privateKey());
    }
  }
}
