package network.wcn.app.network;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import network.wcn.adapter.raft.ViewBackup;
import network.wcn.app.base.input.InputException;
import network.wcn.app.network.folder.NetworkDirectory;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.domain.membership.ContractSettings;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.KeySpaceRegistry;
import network.wcn.domain.release.ReleaseFence;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.encryption.KeySpaceAddress;
import network.wcn.wire.onchain.KeySpaceSettings;
import network.wcn.wire.onchain.ReleaseSettings;

/**
 * The key spaces that were registered after a backup was made. Without them, a restored network
 * would serve their namespaces itself, with the records of that time. They are taken from the view
 * that the owner's directory keeps beside the owner's key.
 *
 * @param removed the backup's entries that this view no longer has. They are restored all the same,
 *     because the backup has none of their records
 */
record LaterRegistrations(KeySpaceRegistry registry, KeySpaceRegistry removed) {
  static final String REMINDER =
      "If a key space was registered or removed after that time, check wcn network key-space list before you start its clients. Otherwise they may get outdated records; see docs/deploy/key-spaces.md#restoring.";

  /** Returns none if the view is missing, older than the backup, or of an unrelated network. */
  static LaterRegistrations find(
      Path keyFile, ViewBackup backup, ClusterKey clusterKey, Consumer<String> warnings) {
    KeySpaceRegistry known = KeySpaceSettings.in(backup.view().settings());
    KeySpaceRegistry latest =
        read(keyFile.resolveSibling(NetworkDirectory.VIEW), warnings)
            .filter(saved -> mayBeNewer(saved, backup))
            .map(saved -> KeySpaceSettings.in(saved.view().settings()))
            .orElse(known);
    KeySpaceRegistry registered =
        latest.without(entry -> KeySpaceAddress.open(entry.sealedAddress(), clusterKey).isEmpty());
    return new LaterRegistrations(
        registered.without(known.entries()::contains),
        new KeySpaceRegistry(
            known.entries().stream()
                .filter(entry -> !entry.isPending() && registered.find(entry.namespace()).isEmpty())
                .map(entry -> registered.named(entry.name()).isEmpty() ? entry : renamed(entry))
                .toList()));
  }

  /** Lets the owner remove this entry again, and keep the key space that now has its name. */
  private static KeySpaceRegistry.Entry renamed(KeySpaceRegistry.Entry entry) {
    // A name has at most 64 characters.
    String name = "%.56s-removed".formatted(entry.name());
    return new KeySpaceRegistry.Entry(name, entry.namespace(), entry.sealedAddress());
  }

  /** A network that was restored before has another address, and counts its versions anew. */
  private static boolean mayBeNewer(ViewBackup saved, ViewBackup backup) {
    return !saved.network().equals(backup.network())
        || saved.view().version().compareTo(backup.view().version()) > 0;
  }

  private static Optional<ViewBackup> read(Path file, Consumer<String> warnings) {
    try {
      return Files.isRegularFile(file)
          ? Optional.of(ViewBackup.decode(Bytes.wrap(Files.readAllBytes(file))))
          : Optional.empty();
    } catch (IOException | MalformedMessageException e) {
      warnings.accept(
          file
              + " cannot be read, so only the backup's key spaces are restored: "
              + InputException.causeOf(e));
      return Optional.empty();
    }
  }

  /**
   * Also switches to native mode, which the registrations needed and the backup may predate.
   * Clients would otherwise treat the key spaces' atomic keys as separate fields.
   */
  ContractView appliedTo(ContractView view) {
    if (registry.entries().isEmpty() && removed.entries().isEmpty()) {
      return view;
    }
    ContractSettings settings =
        ReleaseSettings.appliedTo(
            view.settings(), ReleaseSettings.in(view.settings()).finalizing(ReleaseFence.OWN));
    return view.withSettings(
        KeySpaceSettings.appliedTo(
            settings, KeySpaceSettings.in(settings).updatedBy(removed).updatedBy(registry)));
  }

  List<String> warnings() {
    return Stream.concat(
            describe(
                registry,
                "the namespace %s stays in the key space %s, as the owner's directory says. Any records of it in the backup are not served"),
            describe(
                removed,
                "the namespace %s is restored in the key space %s, although the owner's directory does not list it there. If you had removed it, remove it again before you start its clients"))
        .toList();
  }

  private static Stream<String> describe(KeySpaceRegistry registry, String format) {
    return registry.entries().stream()
        .map(entry -> format.formatted(entry.namespace(), entry.name()));
  }
}
