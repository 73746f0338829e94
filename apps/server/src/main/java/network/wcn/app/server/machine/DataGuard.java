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

/** Keeps a machine from starting with data that the other machines cannot put right. */
final class DataGuard {
  private DataGuard() {}

  /**
   * Changes nothing on the disk.
   *
   * @throws ConfigurationException if a new network's folder has the data of an old one, or the
   *     only machine of a network has lost its own, or a restored machine lacks its records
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

  /** If all replicas of a shard started empty, they would take it for an empty shard. */
  private static void requireRestoredRecords(MachineSettings settings) {
    MachineFolder folder = settings.folder();
    if (folder.has(MachineFolder.AWAITS_RECORDS)
        && !folder.has(MachineFolder.RECORDS)
        && isEmpty(settings.database().storage().directory())) {
      throw refusal(
          folder.path().resolve(MachineFolder.RECORDS),
          "is missing, and this machine has not loaded its share of the backup",
          "the file that wcn network restore wrote: copy it here. If the restored network is"
              + " already serving, delete "
              + MachineFolder.AWAITS_RECORDS
              + " to rebuild from the other machines");
    }
  }

  /** An old voter would keep the others from founding, and an old database serves nobody. */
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

  /** With nobody to refill it, the machine would answer that no record exists. */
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
      return Optional.empty(); // It is new, or the voter says what is wrong with it.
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
