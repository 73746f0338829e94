package network.wcn.app.network;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import network.wcn.app.backup.AccountCipher;
import network.wcn.app.backup.BackupName;
import network.wcn.app.backup.BackupReader;
import network.wcn.app.backup.BackupStore;
import network.wcn.app.backup.FolderStore;
import network.wcn.app.backup.S3Settings;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.base.command.ProgressLine;
import network.wcn.app.base.command.WorkProgress;
import network.wcn.app.base.environment.Environment;
import network.wcn.app.base.input.InputException;
import network.wcn.app.base.input.UserPath;
import network.wcn.app.network.folder.NewDirectory;
import network.wcn.app.network.plan.CustomSettings;
import network.wcn.app.network.plan.Machine;
import network.wcn.app.network.plan.Machine.Account;
import network.wcn.app.network.plan.NetworkPlan;
import network.wcn.app.network.plan.ObservedNetwork;
import network.wcn.app.network.plan.SealedPlan;
import network.wcn.app.network.running.Restoration;
import network.wcn.cli.admin.KnownView;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.ContractView;
import network.wcn.wire.onchain.KeySpaceSettings;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code wcn network restore}: writes the directory of a new network that contains everything in a
 * backup. It only checks that no machine of the old network is still running.
 */
@Command(
    name = "restore",
    description = {
      "Restores a network from a backup, onto the same or different machines.",
      "Like init, it writes a directory for each machine. Each directory contains that"
          + " machine's share of the records."
    })
final class RestoreCommand implements Callable<Integer> {
  @Mixin private NewNetworkOptions options = new NewNetworkOptions();

  @Parameters(
      paramLabel = "BACKUP",
      description =
          "A backup file or s3://BUCKET/PREFIX/NAME.wcn. To restore the newest scheduled"
              + " backup, pass its directory or s3://BUCKET/PREFIX.")
  private String source = "";

  @Option(
      names = "--key-file",
      required = true,
      paramLabel = "FILE",
      description =
          "The file owner/owner.key from the time of the backup. If it is a copy outside the owner's directory, all clients get new files.")
  private Path keyFile = Path.of("");

  @Option(
      names = "--new-keys",
      description =
          "Generate new keys even for machines whose host is unchanged. Clients then need"
              + " the new configuration files.")
  private boolean renewsKeys;

  @Option(
      names = "--key-space",
      split = ",",
      paramLabel = "NAME=CLIENT",
      description =
          "A child network that has got this client's namespace since the backup, or \"none\". Required without the owner's directory.")
  private List<String> keySpaces = List.of();

  @Option(
      names = "--grant",
      split = ",",
      paramLabel = "CLIENT",
      description =
          "A client that keeps its access; the others are revoked. Required without the owner's directory.")
  private List<String> granted = List.of();

  @Option(
      names = "--rehearsal",
      description =
          "Make a copy beside the running network, without scheduled backups. This is implied if only the new machines are on loopback.")
  private boolean rehearses;

  @Override
  public Integer call() {
    Account owner = Account.read(keyFile);
    NetworkPlan freshPlan = options.plan();
    try {
      if (S3Settings.isUrl(source)) {
        restoreFromBucket(owner, freshPlan);
      } else if (Files.isDirectory(UserPath.parse(source))) {
        restoreNewest(new FolderStore(UserPath.parse(source)), owner, freshPlan);
      } else {
        restore(new FolderStore(Path.of("")), UserPath.parse(source).toString(), owner, freshPlan);
      }
    } catch (IOException e) {
      throw new CommandException(source + " was not restored: " + InputException.describe(e), e);
    }
    return ExitStatus.DONE;
  }

  private void restoreFromBucket(Account owner, NetworkPlan freshPlan) throws IOException {
    boolean isFile = source.matches("s3://.+/.+\\.wcn");
    int end = isFile ? source.lastIndexOf('/') : source.length();
    Environment in = new Environment(System.getenv());
    try (BackupStore bucket = in.finish(S3Settings.read(source.substring(0, end), in)).open()) {
      if (isFile) {
        restore(bucket, source.substring(end + 1), owner, freshPlan);
      } else {
        restoreNewest(bucket, owner, freshPlan);
      }
    }
  }

  private void restoreNewest(BackupStore store, Account owner, NetworkPlan freshPlan)
      throws IOException {
    String file = BackupName.newestAmong(store.names(), Instant.now()).file();
    try {
      restore(store, file, owner, freshPlan);
    } catch (IOException e) {
      throw new IOException(
          "of its backups, %s is the newest, and %s".formatted(file, InputException.describe(e)),
          e);
    }
  }

  private static boolean isOnLoopback(NetworkPlan plan) {
    return plan.machines().stream().allMatch(Machine::isOnLoopback);
  }

  private ObservedNetwork forRehearsal(ObservedNetwork lost) {
    Map<OperatorId, CustomSettings> settings = new HashMap<>(lost.plan().customSettings());
    if (settings.values().stream().anyMatch(CustomSettings::schedulesBackups)) {
      options.warn("this is a rehearsal, so the new machines make no scheduled backups");
    }
    settings.replaceAll((_, custom) -> custom.withoutBackups());
    return new ObservedNetwork(
        lost.view(), lost.operators(), lost.plan().withCustomSettings(settings));
  }

  /** Old machines would keep acknowledging writes that the new network never gets. */
  private void requireStopped(ContractView view, NetworkPlan plan) {
    List<String> running =
        options.during(
            "Checking that the old machines are stopped",
            () -> KnownView.runningNodes(view, plan.clusterKey()));
    if (!running.isEmpty()) {
      throw new CommandException(
          "these nodes of the old network are running, and their clients' writes would be lost. Stop them, or pass --rehearsal: "
              + String.join(", ", running));
    }
  }

  private void restore(BackupStore store, String name, Account owner, NetworkPlan freshPlan)
      throws IOException {
    WorkProgress progress = new WorkProgress();
    Optional<Path> successor = LaterChanges.successorOf(keyFile, options.directory());
    successor.ifPresent(later ->
        options.warn(
            "an earlier restore has replaced this network, so its key counts as a copy. If you still have %s, use the key in there"
                .formatted(later)));
    try (InputStream file = store.open(name).reporting(progress, "Writing the machines' records");
        NewDirectory newDirectory = NewDirectory.begin(options.directory(), freshPlan)) {
      BackupReader backup = new BackupReader(file);
      ContractView view = backup.header().view().view();
      NetworkPlan sealed =
          SealedPlan.open(view, owner)
              .orElseThrow(() ->
                  new IOException(
                      ("it needs the key of %s, but %s is the key of %s. After a key rotation, the"
                              + " previous key is kept as owner/%1$s.key")
                          .formatted(view.owner(), keyFile, owner.id())));
      LaterChanges changes =
          LaterChanges.find(keyFile, backup.header().view(), sealed, successor.isPresent());
      ObservedNetwork lost = changes.applied(keySpaces, granted, options::warn);
      boolean isRehearsal = rehearses || (isOnLoopback(freshPlan) && !isOnLoopback(sealed));
      if (isRehearsal) {
        lost = forRehearsal(lost);
      } else {
        requireStopped(view, sealed);
        changes
            .latest()
            .map(ObservedNetwork::view)
            .filter(latest -> !latest.equals(view))
            .ifPresent(latest -> requireStopped(latest, sealed));
      }
      // Only the owner's directory knows which machines have been swapped out since the backup.
      Restoration restoration =
          new Restoration(
              lost, freshPlan, options.replicas(), renewsKeys || changes.latest().isEmpty());
      restoration.warnings().forEach(options::warn);
      AccountCipher cipher =
          sealed
              .findByAccount(backup.header().maker())
              .map(Machine::account)
              .orElse(owner)
              .cipher();
      long records;
      try (ProgressLine.Ticking _ =
          options.progress().ticking(_ -> progress.text().orElseThrow())) {
        records = restoration.distributeRecords(backup, cipher, options.directory());
      }
      if (records == 0 && KeySpaceSettings.in(lost.view().settings()).entries().isEmpty()) {
        options.warn(
            "the backup contains no records. If the network had lost its data by then, restore an older one");
      }
      if (!changes.plan().owner().id().equals(owner.id())) {
        // A later restore of the same backup needs it.
        options.directory().writeKey(owner.id().toString(), owner);
      }
      if (isRehearsal) {
        options.directory().markAsRehearsal();
      } else {
        changes.supersede(keyFile, options.directory(), options::warn);
      }
      options.create(
          newDirectory,
          restoration.plan(),
          restoration.genesis(),
          List.of(
              String.format(
                  Locale.ROOT,
                  "The directories contain %,d records, backed up at %s. Copy them only to"
                      + " machines that are stopped and empty.",
                  records,
                  backup.header().begunAt()),
              "The clients with access are %s. Revoke any that another copy of the owner's directory has revoked."
                  .formatted(restoration.plan().namesWithAccess()),
              "Once wcn network status finds all machines ready, it deletes the records here. Then restart"
                  + " the clients with the configuration files from this directory."),
          new JsonObject()
              .put("records", records)
              .put("backed_up_at", backup.header().begunAt().toString()));
    }
  }
}
