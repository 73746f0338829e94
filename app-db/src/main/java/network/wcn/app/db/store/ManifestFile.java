package network.wcn.app.db.store;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import network.wcn.app.db.manifest.Manifest;
import network.wcn.app.db.upgrade.OldStateFiles;
import network.wcn.domain.Bytes;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.replica.Replica;
import network.wcn.domain.replica.ReplicaEvent;
import network.wcn.port.storage.StoreException;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.port.storage.engine.StoreDirectory;
import network.wcn.port.time.WallClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the {@link Manifest} of an open database, and replaces its file atomically. After each
 * save, the {@link CommitFile} notes the manifest's number. Thread-safe.
 */
public final class ManifestFile {
  private static final Logger log = LoggerFactory.getLogger(ManifestFile.class);

  private final Path directory;
  private final CommitFile commits;
  private final AtomicLong actedAtSeconds;

  /** Read without the lock, because its holder may be writing to the disk. */
  private volatile Manifest current;

  /** The content of the file; empty if that is not known. */
  @GuardedBy("this")
  private Bytes saved = Bytes.empty();

  /** Nothing is saved while the store is closed, because its directory may be replaced then. */
  @GuardedBy("this")
  private boolean isOpen;

  ManifestFile(Path directory, CommitFile commits, Manifest found) {
    this.directory = directory;
    this.commits = commits;
    this.current = found;
    this.actedAtSeconds = new AtomicLong(found.actedAtSeconds());
  }

  /** Returns the manifest of a closed database; nothing if it is missing or damaged. */
  static Optional<Manifest> read(Path directory) throws IOException {
    OldStateFiles old = new OldStateFiles(directory);
    if (old.areInForce()) {
      return old.read();
    }
    Path file = directory.resolve(Manifest.NAME);
    return Files.isRegularFile(file)
        ? Manifest.decode(Bytes.wrap(Files.readAllBytes(file)))
        : Optional.empty();
  }

  /** Returns what replaces a manifest that is missing or damaged. */
  static Manifest substitute(WallClock clock) {
    return Manifest.first(Replica.lacking(MissingShards.all(0)), clock.unixSeconds());
  }

  /** Records a loss in a closed database by emptying its manifest. This needs no free space. */
  static void markLost(Path directory) throws IOException {
    String name = new OldStateFiles(directory).areInForce() ? OldStateFiles.MISSING : Manifest.NAME;
    if (Files.isDirectory(directory.resolve(name))) {
      return; // That is read as a loss already.
    }
    Path empty = directory.resolve(name + ".partial");
    FileTree.sync(Files.write(empty, new byte[0]));
    Files.move(empty, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    FileTree.sync(directory);
  }

  /** Gives the database in {@code staging} the manifest of {@code database} after {@code loss}. */
  public static void writeSuccessor(Path database, Path staging, ReplicaEvent loss, WallClock clock)
      throws IOException {
    Manifest old = substitute(clock);
    try {
      old = read(database).orElse(old);
    } catch (IOException e) {
      log.atWarn().setCause(e).log("Could not read the manifest of the database that is replaced");
    }
    Manifest next = old.on(loss).withNumber(old.number() + 1).withFiles(Set.of());
    FileTree.replace(staging.resolve(Manifest.NAME), next.encode());
    ReleaseMark.set(staging);
  }

  public Manifest get() {
    return current;
  }

  /**
   * Begins to save, after the store was opened with the manifest {@code found}. This converts a
   * directory of an earlier release. It does not count as using the database.
   *
   * @param position the commit position that the store has reached
   */
  synchronized void open(Manifest found, long position) {
    isOpen = true;
    saved = Bytes.empty();
    current =
        current.withNumber(Math.max(current.number(), found.number())).withFiles(found.files());
    // Save first. COMMITTED without a manifest is a loss, and a new directory has neither yet.
    boolean isSaved = trySave();
    commits.reset(position, isSaved ? current.number() : found.number());
    boolean _ = trySave();
    try {
      new OldStateFiles(directory).deleteIfConverted();
    } catch (IOException e) {
      log.atDebug().setCause(e).log("Could not delete the files of an earlier release");
    }
  }

  /** Applies {@code event} at once. If it cannot be saved, {@link #tick} tries again. */
  synchronized void apply(ReplicaEvent event) {
    Replica before = current.replica();
    current = current.on(event);
    if (!current.replica().hasSameContents(before)) {
      boolean _ = trySave();
    }
  }

  /**
   * Makes a change that takes effect only once it is saved.
   *
   * @throws StoreException if it cannot be saved
   */
  synchronized void changeDurably(UnaryOperator<Manifest> change) {
    try {
      save(withNewFiles(change.apply(current)));
    } catch (IOException e) {
      throw StoreDirectory.failed("saving the manifest of " + directory, e);
    }
  }

  /** Deletes one of the guarded files, whose absence is then no loss. */
  public synchronized void deleteFile(String name) throws IOException {
    Set<String> others = new HashSet<>(current.files());
    others.remove(name);
    save(current.withFiles(others));
    Files.deleteIfExists(directory.resolve(name));
    FileTree.sync(directory);
  }

  /**
   * Notes the time of a write, and returns the latest such time. It never blocks, and is saved by
   * the next {@link #tick}.
   */
  public long noteAction(long nowUnixSeconds) {
    return actedAtSeconds.accumulateAndGet(nowUnixSeconds, Math::max);
  }

  /** Notes the time of the database's latest use, which the next {@link #tick} saves. */
  synchronized void noteUse(long nowUnixSeconds) {
    current = current.withTimes(nowUnixSeconds, current.actedAtSeconds());
  }

  /** Saves what has changed. Call it every second. */
  synchronized void tick() {
    boolean _ = trySave();
  }

  /** Saves what has changed, and then nothing until the store is opened again. */
  synchronized void close() {
    boolean _ = trySave();
    isOpen = false;
  }

  @GuardedBy("this")
  private boolean trySave() {
    try {
      save(withNewFiles(current));
      return true;
    } catch (IOException e) {
      // The disk may be full, which must not keep the database from serving reads and deletes.
      log.atDebug().setCause(e).log("Could not save the manifest");
      return false;
    }
  }

  private Manifest withNewFiles(Manifest manifest) {
    return manifest.withFiles(
        Manifest.GUARDED_FILES.stream()
            .filter(
                name -> manifest.files().contains(name) || Files.exists(directory.resolve(name)))
            .collect(Collectors.toSet()));
  }

  @GuardedBy("this")
  private void save(Manifest changed) throws IOException {
    Manifest next = changed.withTimes(changed.usedAtSeconds(), actedAtSeconds.get());
    if (!next.encode().equals(saved)) {
      // A directory that was emptied must stay empty, or the engine would refuse to open it.
      if (!isOpen || !Files.exists(directory.resolve(StoreDirectory.FORMAT_FILE))) {
        throw new IOException("the database is not open");
      }
      next = next.withNumber(next.number() + 1);
      saved = Bytes.empty();
      FileTree.replace(directory.resolve(Manifest.NAME), next.encode());
      ReleaseMark.set(directory);
      saved = next.encode();
      commits.recordManifest(next.number());
    }
    current = next;
  }
}
