package network.wcn.app.network;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import network.wcn.adapter.raft.ViewBackup;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.input.InputException;
import network.wcn.app.network.folder.NetworkDirectory;
import network.wcn.app.network.folder.NewDirectory;
import network.wcn.app.network.plan.Client;
import network.wcn.app.network.plan.CustomSettings;
import network.wcn.app.network.plan.Machine.Account;
import network.wcn.app.network.plan.NetworkPlan;
import network.wcn.app.network.plan.ObservedNetwork;
import network.wcn.cli.setup.SecretFolder;
import network.wcn.domain.Bytes;
import network.wcn.domain.child.KeySpaceRegistry;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.ContractSettings;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.release.NetworkReleases;
import network.wcn.domain.release.ReleaseFence;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.onchain.KeySpaceSettings;
import network.wcn.wire.onchain.OnChainData;
import network.wcn.wire.onchain.QuotaSettings;
import network.wcn.wire.onchain.ReleaseSettings;

/**
 * What has changed since a backup was made, and must not be undone by restoring it: revoked and new
 * clients, replaced keys, and namespaces that have moved to key spaces. The owner's directory knows
 * them from the view that it keeps beside the owner's key.
 *
 * @param latest the newest known state; empty if there is only a copy of the key
 * @param isSameNetwork whether that state is of the backup's network, and so certainly not older
 */
record LaterChanges(
    ContractView backup,
    NetworkPlan plan,
    Optional<ObservedNetwork> latest,
    boolean isSameNetwork) {
  /** The value of {@code --key-space} for a network without key spaces. */
  private static final String NONE = "none";

  private static final String SUPERSEDED = "superseded";

  /**
   * Returns the directory of the network that has replaced this key's. A restore to {@code target}
   * that was interrupted after it had left that note has replaced nothing, so the note is removed.
   */
  static Optional<Path> successorOf(Path keyFile, NetworkDirectory target) throws IOException {
    Path file = keyFile.resolveSibling(SUPERSEDED);
    if (Files.notExists(file)) {
      return Optional.empty();
    }
    Path later = Path.of(Files.readString(file));
    // A refused restore leaves an unfinished directory too, but without a key.
    if (later.equals(absolute(target.path()))
        && NewDirectory.isUnfinished(later)
        && Files.exists(target.keyFile("owner"))) {
      Files.delete(file);
      return Optional.empty();
    }
    return Optional.of(later);
  }

  private static Path absolute(Path directory) {
    return directory.toAbsolutePath().normalize();
  }

  static LaterChanges find(
      Path keyFile, ViewBackup backup, NetworkPlan sealed, boolean isSuperseded) {
    Optional<ViewBackup> related =
        read(keyFile.resolveSibling(NetworkDirectory.VIEW))
            .filter(view -> isRelated(view, backup, sealed.clusterKey()));
    // Even an outdated directory knows that the backup's owner key has been replaced.
    Account owner =
        related
            .filter(view -> mayBeNewer(view, backup))
            .map(view -> ownerOf(view.view(), sealed.owner(), keyFile))
            .orElse(sealed.owner());
    // A rehearsal has not seen what has changed in the real network since.
    boolean isRehearsal = Files.exists(keyFile.resolveSibling(NetworkDirectory.REHEARSAL));
    Optional<ViewBackup> saved =
        related.filter(
            view -> !isSuperseded && (!isRehearsal || view.network().equals(backup.network())));
    if (saved.filter(view -> hasMissedChanges(view, backup, sealed)).isPresent()) {
      throw new CommandException(
          "the backup has grants, revocations or child networks that this directory has not seen, and there may be later ones. Pass the --key-file in the directory that made the last change, or a copy of the key outside any directory");
    }
    return new LaterChanges(
        backup.view(),
        sealed.withOwner(owner),
        saved
            .map(view -> mayBeNewer(view, backup) ? view.view() : backup.view())
            .map(view -> ObservedNetwork.of(view, sealed.withOwner(owner))),
        saved.filter(view -> view.network().equals(backup.network())).isPresent());
  }

  /**
   * Notes in the owner's directory that a restored network has taken over. The directory then no
   * longer knows who has access.
   */
  void supersede(Path keyFile, NetworkDirectory successor, Consumer<String> warnings)
      throws IOException {
    successor.writeKey("owner", plan.owner());
    Path file = keyFile.resolveSibling(SUPERSEDED);
    try {
      if (latest.isPresent()) {
        SecretFolder.write(file, Bytes.utf8(absolute(successor.path()).toString()));
      }
    } catch (IOException e) {
      warnings.accept(
          "%s cannot be written, so use this directory for no other restore: %s"
              .formatted(file, InputException.describe(e)));
    }
  }

  /** The backup's key may have been rotated because it has leaked. */
  private static Account ownerOf(ContractView latest, Account ofBackup, Path keyFile) {
    if (latest.owner().equals(ofBackup.id())) {
      return ofBackup;
    }
    Path file = keyFile.resolveSibling("owner.key");
    return Optional.of(file)
        .filter(Files::exists)
        .map(Account::read)
        .filter(account -> account.id().equals(latest.owner()))
        .orElseThrow(() ->
            new CommandException(
                "the owner's key has been changed since the backup, so %s must be the key of %s"
                    .formatted(file, latest.owner())));
  }

  /** A restore changes a network's address, and keeps its cluster key. */
  private static boolean isRelated(ViewBackup saved, ViewBackup backup, ClusterKey key) {
    return saved.network().equals(backup.network())
        || saved.view().operatorSlots().stream()
            .flatMap(Optional::stream)
            .anyMatch(entry -> new OnChainData(key).matchesKey(entry).orElse(false));
  }

  private static boolean hasMissedChanges(ViewBackup saved, ViewBackup backup, NetworkPlan plan) {
    if (mayBeNewer(saved, backup)) {
      return false;
    }
    Set<PeerId> clients = ObservedNetwork.of(saved.view(), plan).listedClients();
    KeySpaceRegistry keySpaces = KeySpaceSettings.in(saved.view().settings());
    return !clients.equals(ObservedNetwork.of(backup.view(), plan).listedClients())
        || !keySpaces.equals(KeySpaceSettings.in(backup.view().settings()));
  }

  /** A network that was restored before has another address, and counts its versions anew. */
  private static boolean mayBeNewer(ViewBackup saved, ViewBackup backup) {
    return !saved.network().equals(backup.network())
        || saved.view().version().compareTo(backup.view().version()) > 0;
  }

  private static Optional<ViewBackup> read(Path file) {
    try {
      return Files.isRegularFile(file)
          ? Optional.of(ViewBackup.decode(Bytes.wrap(Files.readAllBytes(file))))
          : Optional.empty();
    } catch (IOException | MalformedMessageException e) {
      throw new CommandException(
          file
              + " cannot be read; repair it, or use a copy of the key in another directory: "
              + InputException.causeOf(e),
          e);
    }
  }

  /**
   * Returns the backup's network with these changes.
   *
   * @param keySpaces the values of {@code --key-space}
   * @param granted the values of {@code --grant}
   * @param warnings receives what the owner has to do about the changes
   */
  ObservedNetwork applied(List<String> keySpaces, List<String> granted, Consumer<String> warnings) {
    KeySpaceRegistry registry = registry(keySpaces);
    ObservedNetwork lost = ObservedNetwork.of(viewWith(registry), plan);
    NetworkPlan known =
        latest
            .map(ObservedNetwork::plan)
            .orElseGet(() -> withoutCustomAccess(lost.plan(), warnings));
    List<String> namesWithAccess = namesWithAccess(known, granted);
    for (KeySpaceRegistry.Entry entry : registry.entries()) {
      warnings.accept(
          "the namespace %s stays closed until you repeat key-space add %s, or key-space remove if it has left that key space"
              .formatted(entry.namespace(), entry.name()));
    }
    Set<PeerId> kept = latest.map(ObservedNetwork::listedClients).orElse(Set.of());
    Map<String, Client> clients = new LinkedHashMap<>(lost.plan().clients());
    clients.replaceAll((name, client) -> {
      if (!client.hasAccess() || kept.contains(client.peer())) {
        return client;
      }
      // A gateway's password and certificates come from its identity, even while it is revoked.
      Client renewed = client.renewed();
      return namesWithAccess.contains(name) ? renewed : renewed.withAccess(false);
    });
    known.clients().forEach(isSameNetwork ? clients::put : clients::putIfAbsent);
    ObservedNetwork next =
        new ObservedNetwork(
                lost.view(), lost.operators(), known.withMachines(known.remainingMachines()))
            .withClients(clients, kept);
    List<String> refused =
        Stream.concat(
                lost.listedClients().stream()
                    .filter(peer -> !kept.contains(peer))
                    .map(lost::nameOf),
                known.namesWithAccess().stream()
                    .filter(name -> !next.plan().namesWithAccess().contains(name)))
            .distinct()
            .toList();
    if (!refused.isEmpty()) {
      warnings.accept(
          "the old files of these clients no longer work, because %s: %s. The clients with access are %s, and the new directory has their files"
              .formatted(
                  latest.isPresent()
                      ? "they have been revoked"
                      : "only the owner's directory knows whom you have revoked since the backup",
                  String.join(", ", refused),
                  next.plan().namesWithAccess()));
    }
    return next;
  }

  /** Passwords and lists of clients that were set by hand may have been replaced since. */
  private static NetworkPlan withoutCustomAccess(NetworkPlan old, Consumer<String> warnings) {
    Map<OperatorId, CustomSettings> settings = new HashMap<>(old.customSettings());
    settings.replaceAll((_, custom) -> custom.withoutAccess());
    List<String> dropped =
        old.customSettings().values().stream()
            .flatMap(custom -> custom.withoutAccess().changedSince(custom).stream())
            .distinct()
            .sorted()
            .toList();
    if (!dropped.isEmpty()) {
      warnings.accept(
          "these settings are left out, because only the owner's directory knows whether you have changed them since the backup: %s. Check the files that they named, which are in the new directory, and set them again"
              .formatted(String.join(", ", dropped)));
    }
    return old.withCustomSettings(settings);
  }

  /**
   * Returns the clients that get access. A new identity is not enough for one that was revoked
   * after the backup, because its access would open its namespace for the leaked key too.
   */
  private List<String> namesWithAccess(NetworkPlan known, List<String> granted) {
    List<String> candidates = known.namesWithAccess();
    if (latest.isPresent()) {
      if (!granted.isEmpty()) {
        throw new CommandException(
            "the owner's directory knows which clients have access, so omit --grant");
      }
      return candidates;
    }
    if (!candidates.containsAll(granted) || (granted.isEmpty() && !candidates.isEmpty())) {
      throw new CommandException(
          "without the owner's directory, it is not known whom you have revoked since the backup. Pass --grant with those of these clients that keep their access: "
              + String.join(",", candidates));
    }
    return granted;
  }

  /**
   * Returns each namespace that was or is in a key space, closed. One that the backup lists and the
   * directory does not is kept too, because the directory may be that of an earlier network.
   */
  private KeySpaceRegistry registry(List<String> keySpaces) {
    if (latest.isEmpty() && keySpaces.isEmpty()) {
      throw new CommandException(
          "without the owner's directory, it is not known which namespaces have moved to child networks since the backup. Pass the --key-file in that directory, or --key-space NAME=CLIENT for each such namespace, or --key-space none");
    }
    KeySpaceRegistry known = KeySpaceSettings.in(backup.settings());
    KeySpaceRegistry later = KeySpaceSettings.in(latestSettings());
    for (String keySpace : keySpaces) {
      if (!keySpace.equals(NONE)) {
        later = withNamed(later, keySpace);
      }
    }
    return withDistinctNames(known, later).updatedBy(later).restored();
  }

  /** Lets the owner remove an entry again, and keep the key space that now has its name. */
  private static KeySpaceRegistry withDistinctNames(
      KeySpaceRegistry known, KeySpaceRegistry later) {
    // A name has at most 64 characters.
    return new KeySpaceRegistry(
        known.entries().stream()
            .map(entry ->
                later.named(entry.name()).isEmpty()
                    ? entry
                    : new KeySpaceRegistry.Entry(
                        "%.56s-removed".formatted(entry.name()),
                        entry.namespace(),
                        entry.sealedAddress()))
            .toList());
  }

  private KeySpaceRegistry withNamed(KeySpaceRegistry registry, String keySpace) {
    String[] words = keySpace.split("=", 2);
    Optional<SecretKey> key =
        words.length == 2 ? plan.client(words[1]).flatMap(Client::namespace) : Optional.empty();
    if (key.isEmpty()) {
      throw new CommandException(
          "--key-space must be none or NAME=CLIENT, with one of the backup's clients %s, got %s"
              .formatted(plan.clients().keySet(), keySpace));
    }
    try {
      Namespace namespace = Namespace.ofKey(key.get().publicKey());
      return registry.withPending(words[0], namespace).withoutReads(namespace);
    } catch (IllegalArgumentException e) {
      throw new CommandException(String.valueOf(e.getMessage()), e);
    }
  }

  private ContractSettings latestSettings() {
    return latest.map(ObservedNetwork::view).orElse(backup).settings();
  }

  /** Key spaces need native mode, which the backup may predate. */
  private ContractView viewWith(KeySpaceRegistry registry) {
    KeySpaceRegistry parents =
        KeySpaceSettings.parentsIn(backup.settings())
            .updatedBy(KeySpaceSettings.parentsIn(latestSettings()));
    ContractSettings settings =
        QuotaSettings.appliedTo(
            KeySpaceSettings.withParents(backup.settings(), parents),
            QuotaSettings.in(latestSettings(), plan.clusterKey()),
            plan.clusterKey());
    NetworkReleases releases = ReleaseSettings.in(settings);
    if (!registry.entries().isEmpty() || !parents.entries().isEmpty()) {
      settings = ReleaseSettings.appliedTo(settings, releases.finalizing(ReleaseFence.OWN));
    }
    return backup.withSettings(KeySpaceSettings.appliedTo(settings, registry));
  }
}
