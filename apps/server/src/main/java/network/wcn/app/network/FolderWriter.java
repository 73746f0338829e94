package network.wcn.app.network;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import network.wcn.adapter.raft.ViewBackup;
import network.wcn.adapter.raft.VoterAddress;
import network.wcn.app.base.input.TextFile;
import network.wcn.cli.setup.SecretFolder;
import network.wcn.cli.setup.SettingsText;
import network.wcn.domain.Bytes;

/**
 * Writes the folder that {@code wcn server --dir} runs. It holds the secrets of one machine only.
 */
record FolderWriter(Path path, NetworkPlan plan, Machine machine) {
  /** Where the package's unit and the image expect the folder. */
  static final String INSTALLED = "/var/lib/wcn-server";

  private static final String DATABASE = "db.env";
  private static final String NODE = "node.env";
  private static final String VOTER = "voter.env";
  private static final String GENESIS = "genesis";
  private static final String DATA = "data";
  private static final String BACKUPS = DATA + "/backups";

  /**
   * Writes the files that are missing. In the others it changes only the lists of voters, so the
   * owner's own settings stay.
   *
   * @param genesis only for a new network: a folder that is copied later must never found one
   */
  void write(Optional<ViewBackup> genesis) throws IOException {
    SecretFolder.create(path.resolve(BACKUPS));
    write(DATABASE, database(), new SettingsText());
    write(NODE, node(), providers());
    boolean founds = machine.isVoter() && genesis.isPresent();
    if (machine.isVoter()) {
      write(
          VOTER,
          voter(),
          new SettingsText()
              .put("RAFT_VOTERS", list(plan.voters()))
              .put("RAFT_GENESIS", founds ? GENESIS : ""));
    } else {
      Files.deleteIfExists(path.resolve(VOTER));
    }
    if (founds) {
      SecretFolder.write(path.resolve(GENESIS), genesis.orElseThrow().encode());
    } else {
      Files.deleteIfExists(path.resolve(GENESIS));
    }
  }

  private void write(String name, SettingsText first, SettingsText current) throws IOException {
    Path file = path.resolve(name);
    Optional<String> old =
        Files.exists(file) ? Optional.of(TextFile.read(file).text()) : Optional.empty();
    String text = current.appliedTo(old.orElseGet(first::secretText));
    if (!old.equals(Optional.of(text))) {
      SecretFolder.write(file, Bytes.utf8(text));
    }
  }

  private SettingsText database() {
    return SettingsText.database(
            machine.keys().database(), machine.databasePorts(), machine.node().peerId())
        .put("RPC_SERVER_BIND_ADDRESS", "127.0.0.1")
        .put("ADMIN_SERVER_PORT", machine.adminPort())
        .put("ROCKSDB_DIR", DATA + "/db")
        .put("DUMP_DIR", BACKUPS);
  }

  private SettingsText node() {
    return SettingsText.node(
            machine.keys().node(),
            machine.address().toString(),
            machine.keys().database().peerId(),
            machine.databasePorts())
        .ports(machine.nodePorts())
        .put("RPC_SERVER_BIND_ADDRESS", boundAddress())
        .network(plan.address(), plan.clusterKey())
        .account(machine.account().privateKey())
        .put("REGION", machine.labels().region());
  }

  /** A node asks the voter on its own machine first. */
  private SettingsText providers() {
    List<VoterAddress> voters =
        plan.voters().stream()
            .sorted(Comparator.comparing(voter -> !voter.equals(machine.voter())))
            .toList();
    return new SettingsText()
        .put("RPC_PROVIDER_URL", voters.getFirst())
        .put("RPC_PROVIDER_URL_FALLBACKS", list(voters.subList(1, voters.size())));
  }

  private SettingsText voter() {
    return new SettingsText()
        .put("SECRET_KEY", machine.keys().voter().secretText())
        .put("RAFT_DIR", DATA + "/voter")
        .put("RAFT_OWNER", plan.owner().id())
        .put("RAFT_BIND_ADDRESS", boundAddress())
        .put("METRICS_SERVER_PORT", machine.voter().peerPort() + 1);
  }

  /** Others bind all addresses: behind NAT a machine does not have the one that it is called at. */
  private String boundAddress() {
    return machine.isOnLoopback() ? machine.address().toString() : "";
  }

  private static String list(List<VoterAddress> voters) {
    return voters.stream().map(VoterAddress::toString).collect(joining(","));
  }
}
