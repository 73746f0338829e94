package network.wcn.app.network;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.wcn.adapter.raft.ViewBackup;
import network.wcn.app.base.command.CommandException;
import network.wcn.cli.file.NetworkFile;
import network.wcn.cli.setup.SecretFolder;
import network.wcn.client.ClientConfig;
import network.wcn.client.ClientNode;
import network.wcn.domain.Bytes;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.wire.identity.SecretKey;

/**
 * The directory of a network on its owner's machine.
 *
 * <pre>
 * owner/network.json   the plan, with all keys
 * HOST/                the folder of each machine
 * client.json          the first client
 * clients/NAME.json    the others
 * compose.yaml         if the owner wants it
 * prometheus.yml       likewise, with prometheus-targets.yml
 * </pre>
 */
record NetworkDirectory(Path path) {
  /** The name of the client whose file is {@code client.json}. */
  static final String FIRST_CLIENT = "client";

  private static final String OWNER = "owner";
  private static final String CLIENTS = "clients";
  private static final String COMPOSE = "compose.yaml";
  private static final String PROMETHEUS = "prometheus.yml";
  private static final String TARGETS = "prometheus-targets.yml";
  private static final List<String> OWN_NAMES =
      List.of(OWNER, CLIENTS, COMPOSE, PROMETHEUS, TARGETS, "client.json");

  /**
   * Returns {@code text} if a client can have it as its name, which is a part of a file's name.
   *
   * @throws IllegalArgumentException if not
   */
  static String clientName(String text) {
    if (!text.matches("[a-z0-9][a-z0-9_-]{0,63}")) {
      throw new IllegalArgumentException(
          "a client's name has up to 64 lower-case letters, digits, hyphens and underscores, got \""
              + text
              + "\"");
    }
    return text;
  }

  Path planFile() {
    return path.resolve(OWNER, "network.json");
  }

  Path folder(Machine machine) {
    return path.resolve(machine.host());
  }

  Path clientFile(String name) {
    return name.equals(FIRST_CLIENT)
        ? path.resolve("client.json")
        : path.resolve(CLIENTS, name + ".json");
  }

  NetworkPlan read() {
    if (!Files.exists(planFile())) {
      throw new CommandException(
          "there is no "
              + planFile()
              + "; give --dir the directory that wcn network init has written");
    }
    return PlanFile.read(planFile());
  }

  /**
   * Keeps other commands from changing the network, until the result is closed or this process
   * ends.
   */
  Closeable lock() throws IOException {
    NetworkPlan _ = read();
    FileChannel file =
        FileChannel.open(
            path.resolve(OWNER, "LOCK"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    if (file.tryLock() == null) {
      file.close();
      throw new CommandException(
          "another command is changing this network; wait for it, or stop it and repeat it later");
    }
    return file;
  }

  /** Refuses a directory in which a new network would replace anything. */
  void requireRoomFor(NetworkPlan plan) {
    if (Files.exists(planFile())) {
      throw new CommandException(
          path
              + " holds a network already, and its keys are never replaced; name another directory");
    }
    plan.machines().forEach(this::requireRoomFor);
    OWN_NAMES.forEach(name -> requireAbsent(path.resolve(name)));
  }

  /** Refuses a new machine whose folder is taken. */
  void requireRoomFor(Machine machine) {
    if (OWN_NAMES.contains(machine.host())) {
      throw new CommandException(
          "a machine's folder cannot be called " + machine.host() + "; name it by its address");
    }
    requireAbsent(folder(machine));
  }

  private static void requireAbsent(Path place) {
    if (Files.exists(place)) {
      throw new CommandException(place + " exists already; move it away");
    }
  }

  /** Makes room for new keys in a machine's folder; refuses if a server has run there. */
  void removeKeysOf(Machine machine) throws IOException {
    Path data = folder(machine).resolve("data");
    if (Files.exists(data) && !FileTree.filesOf(data).isEmpty()) {
      throw new CommandException(data + " belongs to the old keys; move it away");
    }
    FileTree.remove(folder(machine));
  }

  /** Writes a new network. The plan comes last: a directory that has one is whole. */
  void create(NetworkPlan plan, ViewBackup genesis, ClientConfig client) throws IOException {
    writeClient(FIRST_CLIENT, client);
    writeFolders(plan, Optional.of(genesis));
    write(planFile(), PlanFile.secretText(plan));
  }

  /** Stores the plan of a network that has been founded, and brings all other files up to date. */
  void save(NetworkPlan plan) throws IOException {
    write(planFile(), PlanFile.secretText(plan));
    writeFolders(plan, Optional.empty());
    for (String name : plan.clients().keySet()) {
      Optional<ClientConfig> old = client(name);
      if (old.isPresent() && !old.get().nodes().equals(nodes(plan))) {
        writeClient(name, old.get().withNodes(nodes(plan)));
      }
    }
    if (Files.exists(path.resolve(COMPOSE))) {
      writeCompose(plan);
    }
    if (Files.exists(path.resolve(TARGETS))) {
      writeTargets(plan);
    }
  }

  private void writeFolders(NetworkPlan plan, Optional<ViewBackup> genesis) throws IOException {
    for (Machine machine : plan.staying()) {
      new FolderWriter(folder(machine), plan, machine).write(genesis);
    }
  }

  void writeCompose(NetworkPlan plan) throws IOException {
    write(path.resolve(COMPOSE), ToolSettings.compose(plan));
  }

  /** The files have no secret, and Prometheus runs as a user of its own. */
  void writePrometheus(NetworkPlan plan) throws IOException {
    FileTree.replace(
        path.toAbsolutePath().resolve(PROMETHEUS), Bytes.utf8(ToolSettings.prometheus(TARGETS)));
    writeTargets(plan);
  }

  private void writeTargets(NetworkPlan plan) throws IOException {
    FileTree.replace(
        path.toAbsolutePath().resolve(TARGETS), Bytes.utf8(ToolSettings.prometheusTargets(plan)));
  }

  /** Returns a client with a new key, for the private namespace of {@code namespaceKey}. */
  static ClientConfig newClient(NetworkPlan plan, SecretKey namespaceKey) {
    return new ClientConfig(
        nodes(plan),
        SecretKey.random(),
        Optional.of(plan.clusterKey()),
        Optional.empty(),
        Optional.of(namespaceKey));
  }

  private static List<ClientNode> nodes(NetworkPlan plan) {
    return plan.staying().stream().map(Machine::clientNode).toList();
  }

  /** Returns a client's file, unless the owner has taken it away. */
  Optional<ClientConfig> client(String name) {
    return Stream.of(clientFile(name))
        .filter(Files::exists)
        .findFirst()
        .map(file ->
            NetworkFile.read(file)
                .clientConfig()
                .orElseThrow(() -> new CommandException(file + " is not the file of a client")));
  }

  void writeClient(String name, ClientConfig client) throws IOException {
    write(clientFile(name), client.secretText());
  }

  private static void write(Path file, String text) throws IOException {
    SecretFolder.write(file, Bytes.utf8(text));
  }
}
