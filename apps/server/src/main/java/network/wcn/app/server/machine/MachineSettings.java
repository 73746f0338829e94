package network.wcn.app.server.machine;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import network.wcn.adapter.raft.VoterConfig;
import network.wcn.app.backup.AccountCipher;
import network.wcn.app.backup.ScheduleSettings;
import network.wcn.app.base.environment.ConfigurationException;
import network.wcn.app.base.environment.Environment;
import network.wcn.app.base.environment.Problem;
import network.wcn.app.base.lifecycle.CommonSettings;
import network.wcn.app.base.lifecycle.StartException;
import network.wcn.app.base.memory.MemoryBudget;
import network.wcn.app.base.memory.StorageCores;
import network.wcn.app.db.settings.DatabaseSettings;
import network.wcn.app.db.store.IdentityFile;
import network.wcn.app.network.folder.NewDirectory;
import network.wcn.app.node.settings.NodeSettings;
import network.wcn.app.voter.VoterSettings;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.instance.DirectoryIdentity;
import network.wcn.domain.instance.DirectoryOwner;
import network.wcn.domain.membership.ContractView;
import network.wcn.gateway.GatewaySettings;
import network.wcn.relay.RelaySettings;

/**
 * The settings of a machine's servers.
 *
 * @param files the variables and problems of each settings file, by file name
 */
public record MachineSettings(
    MachineFolder folder,
    DatabaseSettings database,
    NodeSettings node,
    Optional<VoterSettings> voter,
    Optional<RelaySettings> relay,
    Optional<GatewaySettings> gateway,
    Optional<ScheduleSettings> backup,
    Map<String, Environment> files) {

  /**
   * Variables that need a different value for each server, and so must not be set in the process's
   * environment.
   */
  private static final List<String> PER_SERVER_VARIABLES =
      List.of(
          "SECRET_KEY", "SECRET_KEY_FILE", "PRIMARY_RPC_SERVER_PORT", "SECONDARY_RPC_SERVER_PORT");

  /**
   * Returns the settings in {@code folder}.
   *
   * @throws ConfigurationException with everything that is wrong
   */
  public static MachineSettings from(MachineFolder folder) {
    MachineSettings settings = read(folder);
    List<Problem> problems = new ArrayList<>();
    settings.files.forEach((file, in) ->
        in.problems().forEach(problem -> problems.add(withSource(folder, file, problem))));
    if (!problems.isEmpty()) {
      throw new ConfigurationException(problems.stream().distinct().toList());
    }
    settings.files.values().forEach(in -> in.finishAndWarn(settings));
    return settings;
  }

  /**
   * Returns {@code problem} labelled with its source, a file or the environment, since the files
   * share variable names.
   */
  private static Problem withSource(MachineFolder folder, String file, Problem problem) {
    String source = folder.environment().containsKey(problem.variable()) ? "environment" : file;
    return problem.variable().contains(file)
        ? problem
        : new Problem(
            problem.variable() + " (" + source + ")", problem.given(), problem.expected());
  }

  /**
   * Reads the settings; problems are noted in {@link #files}.
   *
   * @throws ConfigurationException if this is not a machine's folder, or the environment sets a
   *     variable that must be set per server
   */
  public static MachineSettings read(MachineFolder folder) {
    requireUsable(folder);
    Map<String, Environment> files = new LinkedHashMap<>();
    Environment databaseVariables = folder.open(MachineFolder.DATABASE, databaseDefaults());
    files.put(MachineFolder.DATABASE, databaseVariables);
    DatabaseSettings database = DatabaseSettings.read(databaseVariables);
    Environment nodeVariables = folder.open(MachineFolder.NODE, Map.of());
    files.put(MachineFolder.NODE, nodeVariables);
    NodeSettings node = NodeSettings.read(nodeVariables);
    if (databaseVariables.problems().isEmpty() && nodeVariables.problems().isEmpty()) {
      requireOwnDatabase(nodeVariables, node.database(), database.common());
    }
    if (folder.has(MachineFolder.BACKUP) && node.chain().signerKey().isEmpty()) {
      nodeVariables.problem(
          "SMART_CONTRACT_SIGNER_PRIVATE_KEY",
          "is not set",
          "the key that wcn network wrote; it encrypts the backups of backup.env");
    }
    Stream.of(MachineFolder.VOTER, MachineFolder.RELAY, MachineFolder.GATEWAY, MachineFolder.BACKUP)
        .filter(folder::has)
        .forEach(file -> files.put(file, folder.open(file, Map.of())));
    Function<String, Optional<Environment>> optionalFile =
        file -> Optional.ofNullable(files.get(file));
    return new MachineSettings(
        folder,
        database,
        node,
        optionalFile.apply(MachineFolder.VOTER).map(VoterSettings::read),
        optionalFile.apply(MachineFolder.RELAY).map(RelaySettings::read),
        optionalFile.apply(MachineFolder.GATEWAY).map(GatewaySettings::read),
        optionalFile
            .apply(MachineFolder.BACKUP)
            .map(in -> ScheduleSettings.read(in, folder.path())),
        Collections.unmodifiableMap(files));
  }

  /** Returns whether the database server has ever run. Loading restored records does not count. */
  boolean hasDatabaseStarted() {
    return hasDatabaseServed() || databaseIdentity().isPresent();
  }

  /** Returns whether a node has ever used the database. */
  boolean hasDatabaseServed() {
    return switch (new IdentityFile(database.storage().directory()).read()) {
      case IdentityFile.Content.Absent() -> false;
      case IdentityFile.Content.Damaged _ -> true;
      case IdentityFile.Content.Intact intact -> intact.identity().owner().isPresent();
    };
  }

  Optional<DirectoryIdentity> databaseIdentity() {
    return new IdentityFile(database.storage().directory()).identity();
  }

  /** Returns the operator of this machine, which its database knows once it has served. */
  public Optional<OperatorId> operator() {
    return databaseIdentity().flatMap(DirectoryIdentity::owner).map(DirectoryOwner::operator);
  }

  /** Returns the machine's voter if it is the only voter in its settings. */
  Optional<VoterConfig> onlyVoter() {
    return voter.flatMap(VoterSettings::config).filter(own -> own.others().isEmpty());
  }

  /**
   * Returns whether this machine holds the only replica. The view alone is not enough: machines
   * that are joining a single machine also see one replica, but know other voters.
   */
  boolean isOnlyReplica(ContractView view) {
    return onlyVoter().isPresent() && view.keyspaceInForce().operators().count() == 1;
  }

  AccountCipher cipher() {
    return new AccountCipher(
        node.chain()
            .signerKey()
            .orElseThrow(
                () -> new StartException("node.env has no SMART_CONTRACT_SIGNER_PRIVATE_KEY")));
  }

  private static void requireUsable(MachineFolder folder) {
    List<Problem> problems = new ArrayList<>();
    if (NewDirectory.isUnfinished(folder.path())) {
      problems.add(
          new Problem(
              "--dir " + folder.path(),
              "is incomplete, because its first start was interrupted",
              "that command with --single to be repeated"));
    } else if (!folder.has(MachineFolder.DATABASE) || !folder.has(MachineFolder.NODE)) {
      problems.add(
          new Problem(
              "--dir " + folder.path(),
              "has no db.env and node.env that %s can read"
                  .formatted(System.getProperty("user.name")),
              "a machine's directory created by wcn network init, or --single to create a single-machine network"));
    }
    folder.environment().keySet().stream()
        .filter(name -> PER_SERVER_VARIABLES.contains(name.toUpperCase(Locale.ROOT)))
        .sorted()
        .forEach(name ->
            problems.add(
                new Problem(
                    name,
                    "is set in the environment, where it would apply to all servers in this process",
                    "it to be set only in the directory's files")));
    if (!problems.isEmpty()) {
      throw new ConfigurationException(problems);
    }
  }

  private static void requireOwnDatabase(
      Environment in, NodeSettings.Database configured, CommonSettings actual) {
    requireEqual(in, "DATABASE_PEER_ID", configured.peerId(), actual.secretKey().peerId());
    requireEqual(
        in, "DATABASE_PRIMARY_RPC_SERVER_PORT", configured.primaryPort(), actual.primaryPort());
    requireEqual(
        in,
        "DATABASE_SECONDARY_RPC_SERVER_PORT",
        configured.secondaryPort(),
        actual.secondaryPort());
  }

  private static <T> void requireEqual(Environment in, String name, T given, T expected) {
    if (!given.equals(expected)) {
      in.problem(name, "does not match the database in db.env", expected.toString());
    }
  }

  /**
   * Returns the database's defaults within a machine. The database shares the process's memory, and
   * serves the node's requests on the node's event loops, so its own loop serves only commands.
   */
  private static Map<String, String> databaseDefaults() {
    MemoryBudget memory = MemoryBudget.ofProcess();
    int cores = StorageCores.count();
    int threads = memory.maxCompactionThreads();
    return Map.of(
        "EVENT_LOOPS",
        "1",
        "ROCKSDB_BLOCK_CACHE_SIZE",
        Long.toString(memory.sharedBlockCacheBytes()),
        "ROCKSDB_WRITE_BUFFER_SIZE",
        Long.toString(memory.sharedWriteBufferBytes()),
        "ROCKSDB_MAX_WRITE_BUFFER_NUMBER",
        "4",
        "ROCKSDB_MAX_BACKGROUND_JOBS",
        Integer.toString(Math.min(4 * cores, 2 * threads)),
        "ROCKSDB_MAX_SUBCOMPACTIONS",
        Integer.toString(Math.min(cores, threads)));
  }
}
