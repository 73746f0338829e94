package network.wcn.app.db.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import network.wcn.app.db.manifest.Manifest;
import network.wcn.app.db.upgrade.OldStateFiles;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.replica.LossRules;
import network.wcn.domain.replica.ReplicaEvent;
import network.wcn.port.backup.StoreEngine;
import network.wcn.port.storage.StoreException;
import network.wcn.port.storage.engine.ProcessLock;
import network.wcn.port.storage.engine.StoreDirectory;
import network.wcn.port.time.WallClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks that a closed database still holds every write that it has acknowledged, and all its
 * safeguards. If not, all of its shards are marked as missing, and it serves no reads.
 *
 * <p>The check runs before the engine opens the files, because opening removes the evidence of a
 * loss. {@link LossRules} evaluates that evidence.
 *
 * @param manifest includes the loss, if there is one. Empty if the directory never had a manifest
 * @param isLost whether the check has found a loss
 * @param position the {@linkplain CommitFile commit position} that the files are known to reach
 * @see "docs/operate/recovery.md#lost-files"
 */
record LossCheck(Optional<Manifest> manifest, boolean isLost, long position) {
  private static final Logger log = LoggerFactory.getLogger(LossCheck.class);
  private static final LossCheck UNUSED = new LossCheck(Optional.empty(), /* isLost= */ false, 0);

  /** Throws {@link StoreException} if the database cannot be opened at all. */
  static LossCheck run(StoreEngine engine, Path directory, WallClock clock) {
    if (!Files.exists(directory.resolve(StoreDirectory.FORMAT_FILE))) {
      return UNUSED; // The engine makes a new database, or refuses the directory.
    }
    try (ProcessLock _ = StoreDirectory.lock(directory)) {
      return runLocked(engine, directory, clock);
    } catch (IOException e) {
      throw StoreDirectory.failed("checking " + directory, e);
    }
  }

  private static LossCheck runLocked(StoreEngine engine, Path directory, WallClock clock)
      throws IOException {
    OldStateFiles old = new OldStateFiles(directory);
    Optional<Manifest> saved = ManifestFile.read(directory);
    Optional<CommitFile.Content> committed = CommitFile.read(directory);
    long position = committed.map(CommitFile.Content::position).orElse(0L);
    Optional<String> loss;
    if (saved.isEmpty() && !(old.areInForce() && old.wereNeverWritten())) {
      loss = Optional.of("the manifest of " + directory + " is missing, damaged or marks a loss");
    } else {
      // A restored or salvaged database has acknowledged nothing before it is first opened.
      boolean isUnopened = saved.filter(LossCheck::isOfUnopenedDatabase).isPresent();
      loss = isUnopened ? Optional.empty() : engine.findLoss(directory, position);
      loss = loss.or(() -> saved.flatMap(manifest -> findLostFile(directory, manifest, committed)));
      if (loss.isEmpty()) {
        return new LossCheck(saved, /* isLost= */ false, position);
      }
      mark(directory);
    }
    log.atError()
        .addKeyValue("cause", loss.orElseThrow())
        .addKeyValue(
            "advice", "find out what modified the files: see docs/operate/recovery.md#lost-files")
        .log("The database may have lost writes, and answers no reads until it is rebuilt");
    Manifest known = saved.orElseGet(() -> ManifestFile.substitute(clock));
    int number =
        Math.max(known.number(), committed.map(CommitFile.Content::manifestNumber).orElse(0));
    return new LossCheck(
        Optional.of(
            known
                .on(new ReplicaEvent.Lost(clock.unixMicros()))
                .withNumber(number)
                .withFiles(Set.of())),
        /* isLost= */ true,
        0);
  }

  private static boolean isOfUnopenedDatabase(Manifest manifest) {
    return manifest.files().isEmpty() && manifest.replica().missing().shards().equals(ShardSet.ALL);
  }

  /** Returns which of the files beside the engine's is missing, damaged or an older copy. */
  private static Optional<String> findLostFile(
      Path directory, Manifest manifest, Optional<CommitFile.Content> committed) {
    OptionalInt committedNumber =
        committed.stream().mapToInt(CommitFile.Content::manifestNumber).findAny();
    return switch (LossRules.checkManifest(
        manifest.number(), manifest.files().contains(CommitFile.NAME), committedNumber)) {
      case ROLLED_BACK -> Optional.of(directory.resolve(Manifest.NAME) + " is an older copy");
      case POSITION_MISSING ->
          Optional.of(directory.resolve(CommitFile.NAME) + " is missing or damaged");
      case INTACT ->
          manifest.files().stream()
              .filter(name ->
                  name.equals(GcFile.NAME)
                      ? GcFile.read(directory).isEmpty()
                      : !Files.exists(directory.resolve(name)))
              .findAny()
              .map(name -> directory.resolve(name) + " is missing or damaged");
    };
  }

  /**
   * Saves the loss. On a read-only disk that fails, but the evidence stays, and the next check
   * finds it again.
   */
  private static void mark(Path directory) {
    try {
      ManifestFile.markLost(directory);
    } catch (IOException e) {
      StoreException fault = StoreDirectory.failed("recording a loss of writes in " + directory, e);
      if (fault.kind() != StoreException.Kind.READ_ONLY) {
        throw fault;
      }
    }
  }
}
