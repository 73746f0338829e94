package network.wcn.app.network.folder;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import network.wcn.adapter.raft.ViewBackup;
import network.wcn.adapter.raft.VoterAddress;
import network.wcn.app.base.input.TextFile;
import network.wcn.app.network.plan.Client;
import network.wcn.app.network.plan.Machine;
import network.wcn.app.network.plan.NetworkPlan;
import network.wcn.app.network.plan.Service;
import network.wcn.cli.setup.SecretFolder;
import network.wcn.cli.setup.SettingsText;
import network.wcn.domain.Bytes;
import network.wcn.domain.Sha256;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.wire.identity.SecretKey;

/**
 * Writes the folder that {@code wcn server --dir} runs. It holds the secrets of one machine only.
 */
public record FolderWriter(Path path, NetworkPlan plan, Machine machine) {
  /** Where the systemd unit and the container image expect the folder. */
  static final String INSTALLED = "/var/lib/wcn-server";

  private static final String DATABASE_FILE = "db.env";
  private static final String NODE_FILE = "node.env";
  private static final String VOTER_FILE = "voter.env";
  private static final String GENESIS = "genesis";
  private static final String BACKUP_SECRET = "backup-generated.secret";
  private static final String DATA = "data";
  private static final String BACKUPS = DATA + "/backups";

  /** The file of restored records that {@code wcn network restore} gives a machine to load. */
  public static final String RECORDS = "records";

  /** A marker file that keeps a machine from starting without its restored records. */
  public static final String AWAITS_RECORDS = "awaits-records";

  private static final int PASSWORD_BYTES = 16;

  /** Returns the names of all files and directories that a new folder can contain. */
  static Stream<String> names() {
    return Stream.concat(
        Stream.of(DATABASE_FILE, NODE_FILE, VOTER_FILE, GENESIS, BACKUP_SECRET, DATA),
        Stream.of(Service.values())
            .flatMap(service ->
                Stream.of(
                    service.text() + ".env",
                    service.text() + ".json",
                    ServiceCertificates.machineFile(service))));
  }

  /** Returns whether a server has stored anything in a folder. */
  static boolean hasRun(Path path) throws IOException {
    return Files.isDirectory(path.resolve(DATA)) && !FileTree.filesOf(path.resolve(DATA)).isEmpty();
  }

  public static boolean isFolder(Path path) {
    return Files.exists(path.resolve(NODE_FILE));
  }

  public static boolean isFolderOf(Path path, Machine machine) {
    return isFolder(path)
        && TextFile.read(path.resolve(NODE_FILE)).text().contains(machine.account().privateKey());
  }

  /**
   * Writes missing files. In existing files it updates only the settings that the plan has changed,
   * so the owner's custom settings are kept.
   *
   * @param genesis present only for a new network: a folder that is copied later must never
   *     bootstrap one
   * @param before how the folder was last written
   */
  public void write(Optional<ViewBackup> genesis, Optional<FolderWriter> before)
      throws IOException {
    List<Service> services =
        plan.services().stream()
            .filter(service -> before.stream().noneMatch(old -> old.isSwitchedOff(service)))
            .toList();
    SecretFolder.create(path.resolve(BACKUPS));
    // Never replaced, because existing backups need it.
    if (Files.notExists(path.resolve(BACKUP_SECRET))) {
      SecretFolder.write(path.resolve(BACKUP_SECRET), Bytes.utf8(backupSecret() + "\n"));
    }
    write(DATABASE_FILE, FolderWriter::database, before, new SettingsText());
    write(NODE_FILE, FolderWriter::node, before, providers());
    for (Service service : services) {
      if (!machine.isOnLoopback()) {
        SecretFolder.write(
            path.resolve(ServiceCertificates.machineFile(service)),
            Bytes.utf8(ServiceCertificates.of(plan, service).secretTextOf(machine)));
      }
      write(
          service.text() + ".env",
          writer -> writer.settingsOf(service),
          before,
          new SettingsText());
      SecretFolder.write(
          path.resolve(service.text() + ".json"),
          Bytes.utf8(plan.configOf(service.text()).orElseThrow().secretText()));
    }
    boolean bootstraps = machine.isVoter() && genesis.isPresent();
    if (machine.isVoter()) {
      write(
          VOTER_FILE,
          FolderWriter::voter,
          before,
          new SettingsText()
              .put("RAFT_OWNER", plan.owner().id())
              .put("RAFT_VOTERS", commaSeparated(plan.voters()))
              .put("RAFT_GENESIS", bootstraps ? GENESIS : ""));
    } else {
      Files.deleteIfExists(path.resolve(VOTER_FILE));
    }
    if (bootstraps) {
      SecretFolder.write(path.resolve(GENESIS), genesis.orElseThrow().encodeAsGenesis());
    } else {
      Files.deleteIfExists(path.resolve(GENESIS));
    }
    if (Files.notExists(path.resolve(RECORDS))) {
      Files.deleteIfExists(path.resolve(AWAITS_RECORDS));
    }
  }

  /** Returns whether the owner has deleted the file that starts a service. */
  private boolean isSwitchedOff(Service service) {
    return plan.services().contains(service)
        && Files.exists(path.resolve(service.text() + ".json"))
        && Files.notExists(path.resolve(service.text() + ".env"));
  }

  CustomFiles customFiles() {
    Map<String, SettingsText> generated =
        new HashMap<>(Map.of(DATABASE_FILE, database(), NODE_FILE, node()));
    plan.services().forEach(service -> generated.put(service.text() + ".env", settingsOf(service)));
    if (machine.isVoter()) {
      generated.put(VOTER_FILE, voter());
    }
    return new CustomFiles(path, generated);
  }

  /**
   * Removes what only the network's first start needs, and returns whether anything was removed.
   */
  boolean endBootstrap() throws IOException {
    boolean awaitedRecords = Files.deleteIfExists(path.resolve(AWAITS_RECORDS));
    // A machine that is replaced later would load records that have been deleted since.
    Files.deleteIfExists(path.resolve(RECORDS));
    Path file = path.resolve(VOTER_FILE);
    String old = Files.exists(file) ? TextFile.read(file).text() : "";
    String text = new SettingsText().put("RAFT_GENESIS", "").appliedTo(old);
    boolean hadGenesis = text.length() < old.length();
    if (hadGenesis) {
      SecretFolder.write(file, Bytes.utf8(text));
    }
    return hadGenesis || awaitedRecords;
  }

  /**
   * Creates a settings file, or updates the settings whose generated values differ from those of
   * {@code before}. The settings in {@code enforced} are always overwritten.
   */
  private void write(
      String name,
      Function<FolderWriter, SettingsText> generator,
      Optional<FolderWriter> before,
      SettingsText enforced)
      throws IOException {
    Path file = path.resolve(name);
    Optional<String> old =
        Files.exists(file) ? Optional.of(TextFile.read(file).text()) : Optional.empty();
    SettingsText allSettings = generator.apply(this);
    SettingsText changed =
        before
            .filter(_ -> old.isPresent())
            .map(generator)
            .map(allSettings::without)
            .orElse(allSettings);
    String text =
        enforced.appliedTo(old.map(changed::appliedTo).orElseGet(allSettings::secretText));
    if (!old.equals(Optional.of(text))) {
      SecretFolder.write(file, Bytes.utf8(text));
    }
  }

  private SettingsText database() {
    return SettingsText.database(
            machine.keys().database(), machine.databasePorts(), machine.node().peerId())
        .put("RPC_SERVER_BIND_ADDRESS", "127.0.0.1")
        .put("ADMIN_PASSWORD", passwordOf(machine.keys().database()))
        .put("ADMIN_SERVER_PORT", machine.adminPort())
        .put("ROCKSDB_DIR", DATA + "/db")
        .put("DUMP_DIR", BACKUPS)
        .put("ENCRYPTION_SECRET_FILE_PATH", BACKUP_SECRET);
  }

  /** Derived from the account's key, which a machine keeps when it is replaced or restored. */
  private String backupSecret() {
    return Sha256.of(Bytes.utf8("wcn database backup " + machine.account().privateKey())).toHex();
  }

  private SettingsText node() {
    return SettingsText.node(
            machine.keys().node(),
            machine.site().dialled(),
            machine.keys().database().peerId(),
            machine.databasePorts())
        .ports(machine.nodePorts())
        .put("RPC_SERVER_BIND_ADDRESS", boundAddress())
        .network(plan.address(), plan.clusterKey())
        .account(machine.account().privateKey())
        .put("REGION", machine.labels().region());
  }

  /** Returns the voters' URLs for the node, with the voter on its own machine first. */
  private SettingsText providers() {
    List<VoterAddress> voters =
        plan.voters().stream()
            .sorted(Comparator.comparing(voter -> !voter.equals(machine.voter())))
            .toList();
    return new SettingsText()
        .put("RPC_PROVIDER_URL", voters.getFirst())
        .put("RPC_PROVIDER_URL_FALLBACKS", commaSeparated(voters.subList(1, voters.size())));
  }

  private SettingsText voter() {
    return new SettingsText()
        .put("SECRET_KEY", machine.keys().voter().secretText())
        .put(
            "RAFT_DIR",
            DATA
                + "/voter"
                + (machine.keys().generation() == 1 ? "" : "-" + machine.keys().generation()))
        .put("RAFT_BIND_ADDRESS", boundAddress())
        .put("METRICS_SERVER_PORT", machine.voter().peerPort() + 1);
  }

  private SettingsText settingsOf(Service service) {
    String certificate = machine.isOnLoopback() ? "" : ServiceCertificates.machineFile(service);
    SettingsText text =
        new SettingsText()
            .put("WCN_CONFIG", service.text() + ".json")
            .put(service + "_BIND_ADDRESS", machine.isOnLoopback() ? machine.address() : "::")
            .put(service + "_PORT", service.portAt(machine))
            .put(service + "_TLS_CERT_FILE", certificate)
            .put(service + "_TLS_KEY_FILE", certificate);
    return switch (service) {
      case RELAY ->
          text.put("RELAY_URLS", machine.host().equals("127.0.0.1") ? "" : urlOf(service));
      case GATEWAY ->
          text.put(
              "GATEWAY_PASSWORD",
              machine.isOnLoopback()
                  ? ""
                  : passwordOf(
                      plan.client(service.text()).flatMap(Client::keys).orElseThrow().identity()));
    };
  }

  private String urlOf(Service service) {
    String certificate =
        plan.customSettingsOf(machine).entries().get(service.entryOf("TLS_CERT_FILE"));
    return service.urlAt(machine, !machine.isOnLoopback() && !"".equals(certificate));
  }

  /**
   * Derives a password from a secret key. Only the key's holder can compute it, and a recreated
   * folder gets the same one.
   */
  private static String passwordOf(SecretKey key) {
    return key.sign(Bytes.utf8("wcn network password")).slice(0, PASSWORD_BYTES).toHex();
  }

  /**
   * Returns the address to bind, or an empty string for all addresses. Only loopback machines bind
   * their own, because behind NAT a machine does not have the address that others dial.
   */
  private String boundAddress() {
    return machine.isOnLoopback() ? machine.address().toString() : "";
  }

  private static String commaSeparated(List<VoterAddress> voters) {
    return voters.stream().map(VoterAddress::toString).collect(joining(","));
  }
}
