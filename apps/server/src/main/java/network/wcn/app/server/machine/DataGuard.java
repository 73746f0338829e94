package network.wcn.app.server.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import network.wcn.adapter.raft.ViewBackup;
import network.wcn.adapter.raft.VoterConfig;
import network.wcn.app.base.environment.ConfigurationException;
import network.wcn.app.base.environment.Problem;
import network.wcn.app.voter.VoterSettings;
import network.wcn.app.voter.wiring.RaftVoter;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.instance.DirectoryIdentity;
import network.wcn.port.storage.engine.FileTree;

/**
 * Keeps a machine from starting with wrong or missing data that the other machines cannot repair.
 */
final class DataGuard {
  private DataGuard() {}

  /**
   * Checks the machine's data without changing anything on disk.
   *
   * @throws ConfigurationException if a new network's folder holds the data of an old network, if
   *     the only machine of a network has lost its data, or if a restored machine lacks its records
   */
  static void check(MachineSettings settings) {
    requireRestoredRecords(settings);
    Optional<VoterConfig> voter = settings.voter().flatMap(VoterSettings::config);
    if (voter.flatMap(VoterConfig::firstView).isPresent()
        || settings.folder().has(MachineFolder.RECORDS)) {
      requireOwnNetwork(settings, voter);
    } else {
      settings.onlyVoter().ifPresent(only -> requireData(settings, only));
    }
  }

  /**
   * Fails if restored records are missing. If all replicas of a shard started without them, they
   * would treat the shard as empty. A database that has files may be left from a failed load, but
   * it starts only after a complete one. The marker alone does not tell, because Kubernetes puts it
   * back at every start.
   */
  private static void requireRestoredRecords(MachineSettings settings) {
    MachineFolder folder = settings.folder();
    if (folder.has(MachineFolder.AWAITS_RECORDS)
        && !folder.has(MachineFolder.RECORDS)
        && !settings.hasDatabaseStarted()) {
      throw refusal(
          folder.path().resolve(MachineFolder.RECORDS),
          "is missing, and this machine has not loaded its share of the backup",
          "the file that wcn network restore wrote: copy it here. If the restored network is"
              + " already serving, delete "
              + MachineFolder.AWAITS_RECORDS
              + " to rebuild from the other machines");
    }
  }

  /**
   * Fails on data of another network. Its voter state would block the bootstrap, and its database
   * would serve no requests.
   */
  private static void requireOwnNetwork(MachineSettings settings, Optional<VoterConfig> voter) {
    OperatorId network = settings.node().chain().contract();
    settings
        .databaseIdentity()
        .flatMap(DirectoryIdentity::owner)
        .map(owner -> owner.network().contract())
        .or(() -> voter.flatMap(DataGuard::storedView).map(ViewBackup::network))
        .filter(found -> !found.equals(network))
        .ifPresent(found -> {
          throw refusal(
              settings.folder().data(),
              "belongs to the network %s, but the settings are for %s".formatted(found, network),
              "data of this network: move the directory away, or restore the settings that belong to it");
        });
  }

  /**
   * Fails if a lone machine has lost its data. With no replica to rebuild from, it would reply that
   * no record exists.
   */
  private static void requireData(MachineSettings settings, VoterConfig voter) {
    Path database = settings.database().storage().directory();
    String remedy = "the machine's data: mount its disk, or see docs/operate/recovery.md#lost-data";
    if (isEmpty(voter.directory())) {
      throw refusal(
          voter.directory(), "is missing or empty, and voter.env names no other voter", remedy);
    }
    if (isEmpty(database)
        && storedView(voter).filter(stored -> settings.isOnlyReplica(stored.view())).isPresent()) {
      throw refusal(database, "is missing or empty, and was the only replica", remedy);
    }
  }

  private static Optional<ViewBackup> storedView(VoterConfig voter) {
    try {
      return RaftVoter.export(voter.directory());
    } catch (IOException _) {
      return Optional.empty(); // The directory is new, or the voter will report the error.
    }
  }

  private static boolean isEmpty(Path directory) {
    try {
      return List.of("lost+found").containsAll(FileTree.namesIn(directory));
    } catch (IOException _) {
      return Files.notExists(directory);
    }
  }

  private static ConfigurationException refusal(Path place, String found, String expected) {
    return new ConfigurationException(List.of(new Problem(place.toString(), found, expected)));
  }
}
