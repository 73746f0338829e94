package network.wcn.app.db.store;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.FileDescriptor;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import network.wcn.domain.Bytes;
import network.wcn.port.backup.CopyableStore;
import network.wcn.port.storage.StoreException;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.port.storage.engine.StoreDirectory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the {@linkplain CopyableStore#commitPosition position} of the last acknowledged commit
 * outside the engine's files, in the file {@code COMMITTED}, so that {@link LossCheck} can detect
 * lost writes. It also keeps the number of the latest manifest, which reveals an older copy of
 * that. Thread-safe.
 *
 * <p>A position is written after the engine has synced its commit, and before the commit is
 * acknowledged. So the file is never ahead of an intact engine, whenever the power fails. It is
 * synced only once a second, so that a commit costs no second sync: it is exact after the process
 * was killed, and up to a second behind after a power cut.
 *
 * <p>The file has two slots, which are overwritten in turn, so that one is always whole. A slot is
 * the manifest's number (4 bytes), the position (8 bytes) and their CRC32C, all big-endian.
 * Releases without a manifest wrote the number 1.
 */
final class CommitFile implements AutoCloseable {
  static final String NAME = "COMMITTED";

  private static final Logger log = LoggerFactory.getLogger(CommitFile.class);

  private static final int SLOT_BYTES = 16;
  private static final int FILE_BYTES = 2 * SLOT_BYTES;

  private final Path path;

  /**
   * The open file, or null while it cannot be written. A {@code FileChannel} is avoided because an
   * interrupt would close it.
   */
  @GuardedBy("this")
  private @Nullable RandomAccessFile file;

  @GuardedBy("this")
  private long position;

  @GuardedBy("this")
  private int manifestNumber;

  @GuardedBy("this")
  private int nextSlot;

  @GuardedBy("this")
  private boolean isSynced = true;

  record Content(int manifestNumber, long position) {}

  CommitFile(Path directory) {
    this.path = directory.resolve(NAME);
  }

  /** Returns the later slot in {@code directory}; nothing if the file is missing or damaged. */
  static Optional<Content> read(Path directory) throws IOException {
    Path path = directory.resolve(NAME);
    if (!Files.exists(path) || Files.size(path) != FILE_BYTES) {
      return Optional.empty();
    }
    byte[] file = Files.readAllBytes(path);
    return IntStream.of(0, SLOT_BYTES)
        .mapToObj(at -> Arrays.copyOfRange(file, at, at + SLOT_BYTES))
        .filter(slot -> Arrays.equals(slot, slotOf(contentOf(slot))))
        .map(CommitFile::contentOf)
        .max(Comparator.comparingInt(Content::manifestNumber).thenComparingLong(Content::position));
  }

  private static Content contentOf(byte[] slot) {
    ByteBuffer fields = ByteBuffer.wrap(slot);
    return new Content(fields.getInt(), fields.getLong());
  }

  private static byte[] slotOf(Content content) {
    ByteBuffer slot =
        ByteBuffer.allocate(SLOT_BYTES)
            .putInt(content.manifestNumber())
            .putLong(content.position());
    CRC32C checksum = new CRC32C();
    checksum.update(slot.array(), 0, slot.position());
    return slot.putInt((int) checksum.getValue()).array();
  }

  /** Sets the content, even to lower numbers. If the write fails, later calls retry it. */
  synchronized void reset(long newPosition, int newManifestNumber) {
    closeFile();
    position = newPosition;
    manifestNumber = newManifestNumber;
    try {
      open();
    } catch (IOException e) {
      log.atDebug().addKeyValue("file", path).setCause(e).log("A file cannot be written yet");
    }
  }

  /**
   * Opens the file and writes the position. Overwrites in place if possible, which needs no free
   * space.
   */
  @GuardedBy("this")
  private void open() throws IOException {
    Bytes slot = Bytes.wrap(slotOf(new Content(manifestNumber, position)));
    if (!Files.isWritable(path) || Files.size(path) != FILE_BYTES) {
      FileTree.replace(path, slot.concat(slot));
    }
    RandomAccessFile opened = new RandomAccessFile(path.toFile(), "rw");
    try {
      opened.write(slot.concat(slot).toArray());
      opened.getFD().sync();
    } catch (IOException e) {
      opened.close();
      throw e;
    }
    file = opened;
  }

  /**
   * Records the position of a commit that is on stable storage.
   *
   * @throws StoreException if that fails; the commit must not be acknowledged then
   */
  synchronized void recordCommit(long committed) {
    boolean isNew = committed > position;
    position = Math.max(position, committed);
    try {
      if (file == null) {
        open();
      } else if (isNew) {
        writeSlot(file);
      }
    } catch (IOException e) {
      closeFile();
      throw StoreDirectory.failed("writing " + path, e);
    }
  }

  /** Records the number of a manifest that is on stable storage. A later call repeats a failure. */
  synchronized void recordManifest(int number) {
    manifestNumber = number;
    try {
      if (file != null) {
        writeSlot(file);
      }
    } catch (IOException e) {
      closeFile();
      log.atDebug().addKeyValue("file", path).setCause(e).log("A file cannot be written yet");
    }
  }

  @GuardedBy("this")
  private void writeSlot(RandomAccessFile open) throws IOException {
    open.seek((long) nextSlot * SLOT_BYTES);
    open.write(slotOf(new Content(manifestNumber, position)));
    nextSlot = 1 - nextSlot;
    isSynced = false;
  }

  /** Syncs the file without blocking commits. Call it every second. */
  void sync() {
    try {
      FileDescriptor unsynced = takeUnsynced();
      if (unsynced != null) {
        unsynced.sync();
      }
    } catch (IOException e) {
      throw StoreDirectory.failed("syncing " + path, e);
    }
  }

  private synchronized @Nullable FileDescriptor takeUnsynced() throws IOException {
    if (file == null || !Files.exists(path)) {
      reset(position, manifestNumber);
      return null;
    }
    boolean wasSynced = isSynced;
    isSynced = true;
    return wasSynced ? null : file.getFD();
  }

  @GuardedBy("this")
  private void closeFile() {
    try (RandomAccessFile open = file) {
      file = null;
      if (open != null && !isSynced) {
        open.getFD().sync();
      }
    } catch (IOException e) {
      log.atDebug().addKeyValue("file", path).setCause(e).log("A file was not closed cleanly");
    }
    isSynced = true;
  }

  @Override
  public synchronized void close() {
    closeFile();
  }
}
