package network.wcn.app.network.folder;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import network.wcn.adapter.raft.ViewBackup;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.network.health.MachineHealth;
import network.wcn.app.network.plan.Client;
import network.wcn.app.network.plan.CustomSettings;
import network.wcn.app.network.plan.Machine;
import network.wcn.app.network.plan.NetworkPlan;
import network.wcn.app.network.plan.PlanFile;
import network.wcn.app.network.plan.Service;
import network.wcn.cli.admin.SavedView;
import network.wcn.cli.file.NetworkFile;
import network.wcn.cli.setup.SecretFolder;
import network.wcn.client.ClientConfig;
import network.wcn.domain.Bytes;
import network.wcn.port.storage.engine.FileTree;

/**
 * The directory of a network on its owner's machine: a local copy of the plan that the network
 * stores, and the files generated from it.
 *
 * <pre>
 * owner/network.json   the plan, with all keys
 * owner/owner.key      the owner's key, from which everything else can be recreated
 * owner/view           an export of the view after the last change
 * owner/rehearsal      present if the network is the rehearsal of a restore
 * HOST/                each machine's folder, unless this directory itself is that folder
 * client.json          the first client
 * clients/NAME.json    the other clients
 * gateway-ca.pem       what TLS clients of the gateways trust; likewise relay-ca.pem
 * compose.yaml         optional, for Docker Compose
 * kubernetes.yaml      only if the machines are Kubernetes pods
 * prometheus.yml       optional, with prometheus-targets.yml
 * </pre>
 */
public record NetworkDirectory(Path path) {
  /** The name of the saved view, which is beside the owner's key. */
  public static final String VIEW = SavedView.NAME;

  /** The name of the client whose file is {@code client.json}. */
  public static final String FIRST_CLIENT = "client";

  private static final String OWNER = "owner";
  public static final String REHEARSAL = "rehearsal";
  private static final String CLIENTS = "clients";
  private static final String COMPOSE = "compose.yaml";
  static final String KUBERNETES = "kubernetes.yaml";
  private static final String PROMETHEUS = "prometheus.yml";
  private static final String TARGETS = "prometheus-targets.yml";
  static final List<String> RESERVED_NAMES =
      List.of(
          OWNER,
          CLIENTS,
          COMPOSE,
          KUBERNETES,
          PROMETHEUS,
          TARGETS,
          "client.json",
          ServiceCertificates.authorityFile(Service.GATEWAY),
          ServiceCertificates.authorityFile(Service.RELAY));

  public Path planFile() {
    return path.resolve(OWNER, "network.json");
  }

  public Path folder(Machine machine) {
    return FolderWriter.isFolderOf(path, machine) ? path : path.resolve(machine.host());
  }

  /** Returns what may be deleted once a machine is removed; never the owner's keys. */
  public Path filesOf(Machine machine) {
    return folder(machine).equals(path) ? path.resolve("data") : folder(machine);
  }

  public Path keyFile(String name) {
    return path.resolve(OWNER, name + ".key");
  }

  public void writeKey(String name, Machine.Account account) throws IOException {
    write(keyFile(name), account.privateKey() + "\n");
  }

  public void saveView(ViewBackup view) throws IOException {
    SecretFolder.write(path.resolve(OWNER, VIEW), view.encode());
  }

  /** Returns the file of the saved view, if that is newer than {@code view}. */
  public Optional<Path> newerViewThan(ViewBackup view) {
    return SavedView.newerThan(view, path.resolve(OWNER));
  }

  public void markAsRehearsal() throws IOException {
    write(path.resolve(OWNER, REHEARSAL), "");
  }

  public boolean isRehearsal() {
    return Files.exists(path.resolve(OWNER, REHEARSAL));
  }

  Path authorityFile(Service service) {
    return path.resolve(ServiceCertificates.authorityFile(service));
  }

  public Path clientFile(String name) {
    return name.equals(FIRST_CLIENT)
        ? path.resolve("client.json")
        : path.resolve(CLIENTS, name + ".json");
  }

  public NetworkPlan read() {
    if (NewDirectory.isUnfinished(path)) {
      throw new CommandException(
          path + " is incomplete; repeat the interrupted command that was creating it");
    }
    if (!Files.exists(planFile())) {
      throw new CommandException(
          "there is no "
              + planFile()
              + "; set --dir to the directory created by wcn network init, or rebuild it with wcn network pull");
    }
    NetworkPlan plan = PlanFile.read(planFile());
    Map<String, Client> clients = new LinkedHashMap<>(plan.clients());
    // Release 0.4.0 stored client keys only in the clients' files.
    clients.replaceAll(
        (name, client) -> client.keys().isPresent() ? client : client.withKeysOf(keysInFile(name)));
    return plan.withClients(clients);
  }

  private Optional<Client.Keys> keysInFile(String name) {
    return client(name)
        .flatMap(file -> file.namespaceKey().map(key -> new Client.Keys(file.secretKey(), key)));
  }

  /**
   * Locks out other commands that change the network, until the result is closed or this process
   * ends.
   */
  public Closeable lock() throws IOException {
    NetworkPlan _ = read();
    Path place = path.resolve(OWNER, "LOCK");
    FileChannel file = FileChannel.open(place, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    FileTree.inheritOwner(place);
    if (file.tryLock() == null) {
      file.close();
      throw new CommandException(
          "another command is changing this network; wait for it, or stop it and repeat it later");
    }
    return file;
  }

  /** Fails if creating a new network here would overwrite anything. */
  void requireNoConflict(NetworkPlan plan) {
    if (Files.exists(planFile())) {
      throw new CommandException(
          path
              + " holds a network already, and its keys are never replaced; name another directory");
    }
    plan.machines().forEach(this::requireNoConflict);
    RESERVED_NAMES.forEach(name -> requireAbsent(path.resolve(name)));
  }

  /** Fails if a new machine's folder already exists, or has a reserved name. */
  public void requireNoConflict(Machine machine) {
    if (RESERVED_NAMES.contains(machine.host())) {
      throw new CommandException(
          "a machine's directory cannot be called " + machine.host() + "; name it by its address");
    }
    requireAbsent(folder(machine));
  }

  private static void requireAbsent(Path place) {
    if (Files.exists(place)) {
      throw new CommandException(place + " already exists; move it away");
    }
  }

  /**
   * Renames a machine's folder, rather than writing a new one, so that the owner's custom settings
   * are kept.
   */
  public void renameFolder(Machine machine, String host) throws IOException {
    Path old = path.resolve(machine.host());
    if (host.equals(machine.host()) || !Files.exists(old)) {
      return;
    }
    if (Files.exists(old.resolve("data", "db")) && MachineHealth.of(machine).isReachable()) {
      throw new CommandException(
          machine.host() + " is running in " + old + ", which must be renamed; stop it first");
    }
    requireAbsent(path.resolve(host));
    Files.move(old, path.resolve(host));
    FileTree.sync(path);
  }

  /** Writes a new network. */
  public void create(NetworkPlan plan, ViewBackup genesis) throws IOException {
    saveView(genesis);
    writeAll(plan, Optional.of(genesis));
  }

  /** Makes every later change write the files for Docker Compose too. */
  public void enableCompose() throws IOException {
    write(path.resolve(COMPOSE), "");
  }

  /** Stores the plan of a bootstrapped network, and brings all other files up to date. */
  public void save(NetworkPlan plan) throws IOException {
    writeAll(plan, Optional.empty());
  }

  /**
   * Makes sure that later copies of the machines' directories cannot bootstrap the network again.
   * Call it once all machines are ready.
   *
   * @return whether the Kubernetes manifest has changed
   */
  public boolean endBootstrap() throws IOException {
    NetworkPlan plan = read();
    boolean hasChanged = false;
    for (Machine machine : plan.remainingMachines()) {
      hasChanged |= new FolderWriter(folder(machine), plan, machine).endBootstrap();
    }
    if (!hasChanged || !Kubernetes.hasOnlyPods(plan)) {
      return false;
    }
    write(path.resolve(KUBERNETES), new Kubernetes(this, plan).secretText());
    return true;
  }

  /** Writes all files, the plan last, so that a directory with a plan is always complete. */
  private void writeAll(NetworkPlan plan, Optional<ViewBackup> genesis) throws IOException {
    NetworkPlan before = Files.exists(planFile()) ? PlanFile.read(planFile()) : plan;
    if (!before.owner().id().equals(plan.owner().id())) {
      writeKey(before.owner().id().toString(), before.owner());
    }
    writeKey(OWNER, plan.owner());
    for (Machine machine : plan.remainingMachines()) {
      writeFolder(machine, before, plan, genesis);
    }
    for (String name : plan.namesWithAccess()) {
      writeClient(plan, name);
    }
    if (!plan.remainingMachines().stream().allMatch(Machine::isOnLoopback)) {
      for (Service service : plan.services()) {
        write(authorityFile(service), ServiceCertificates.of(plan, service).authority());
      }
    }
    if (Files.exists(path.resolve(COMPOSE))) {
      writeCompose(plan);
    }
    if (Files.exists(path.resolve(TARGETS))) {
      writeTargets(plan);
    }
    if (Kubernetes.hasOnlyPods(plan)) {
      write(path.resolve(KUBERNETES), new Kubernetes(this, plan).secretText());
    }
    write(planFile(), PlanFile.secretText(plan));
  }

  /**
   * Writes a machine's folder. A new folder is written under a temporary name and then renamed,
   * because otherwise its missing files would look like settings that the owner has deleted.
   */
  private void writeFolder(
      Machine machine, NetworkPlan before, NetworkPlan plan, Optional<ViewBackup> genesis)
      throws IOException {
    Path folder = folder(machine);
    boolean isNew = Files.notExists(folder, LinkOption.NOFOLLOW_LINKS);
    Path target = isNew ? path.resolve(machine.host() + ".partial") : folder;
    if (isNew) {
      FileTree.remove(target);
    }
    CustomSettings currentSettings =
        FolderWriter.isFolder(target) ? before.customSettingsOf(machine) : CustomSettings.NONE;
    FolderWriter writer = new FolderWriter(target, plan, machine);
    writer.write(
        genesis,
        before
            .findByAccount(machine.account().id())
            .map(former -> new FolderWriter(target, before, former)));
    writer.customFiles().write(currentSettings, plan.customSettingsOf(machine));
    if (isNew) {
      Files.move(target, folder);
      FileTree.sync(path);
    }
  }

  /**
   * Writes a client's file. An existing file keeps its namespace, whose key may be stored nowhere
   * else.
   */
  private void writeClient(NetworkPlan plan, String name) throws IOException {
    Optional<ClientConfig> planned = plan.configOf(name);
    Optional<ClientConfig> old = client(name);
    Optional<ClientConfig> next =
        old.map(file ->
                new ClientConfig(
                    plan.clientNodes(),
                    planned.orElse(file).secretKey(),
                    file.clusterKey(),
                    file.namespace(),
                    file.namespaceKey()))
            .or(() -> planned);
    if (!next.equals(old)) {
      write(clientFile(name), next.orElseThrow().secretText());
    }
  }

  private void writeCompose(NetworkPlan plan) throws IOException {
    write(
        path.resolve(COMPOSE),
        ToolSettings.compose(plan.remainingMachines(), machine -> "./" + machine.host()));
    for (Machine machine : plan.remainingMachines()) {
      write(folder(machine).resolve(COMPOSE), ToolSettings.compose(List.of(machine), _ -> "."));
    }
  }

  /**
   * Writes the Prometheus files with ordinary permissions: they hold no secrets, and Prometheus
   * runs as its own user.
   */
  public void writePrometheus(NetworkPlan plan) throws IOException {
    FileTree.replace(
        path.toAbsolutePath().resolve(PROMETHEUS), Bytes.utf8(ToolSettings.prometheus(TARGETS)));
    writeTargets(plan);
  }

  private void writeTargets(NetworkPlan plan) throws IOException {
    FileTree.replace(
        path.toAbsolutePath().resolve(TARGETS), Bytes.utf8(ToolSettings.prometheusTargets(plan)));
  }

  /** Returns a client's file, unless the owner has removed it from the directory. */
  public Optional<ClientConfig> client(String name) {
    return Stream.of(clientFile(name))
        .filter(Files::exists)
        .findFirst()
        .map(file ->
            NetworkFile.read(file)
                .clientConfig()
                .orElseThrow(
                    () -> new CommandException(file + " is not a client configuration file")));
  }

  private static void write(Path file, String text) throws IOException {
    SecretFolder.write(file, Bytes.utf8(text));
  }
}
