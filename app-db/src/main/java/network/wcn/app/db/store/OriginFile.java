package network.wcn.app.db.store;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import network.wcn.app.base.input.InputException;
import network.wcn.domain.Bytes;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.replica.ReferenceOrigin;
import network.wcn.domain.replica.ShardChange;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.port.time.WallClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Persists which shards were recently copied from the reference implementation, and so may lack
 * tombstones (see {@link ReferenceOrigin}).
 *
 * <p>The file {@code ORIGIN} holds the format number 1 as a byte, the time in 8 bytes, the bitmap
 * of shards, and the XXH3-64 of the preceding bytes. A database that has never copied from the
 * reference has no such file, and a backup has it only while the copy is recent. Thread-safe.
 */
public final class OriginFile {
  static final String NAME = "ORIGIN";

  private static final Logger log = LoggerFactory.getLogger(OriginFile.class);
  private static final byte FORMAT = 1;
  private static final int SHARDS_OFFSET = 1 + Long.BYTES;
  private static final int HASH_OFFSET = SHARDS_OFFSET + ShardSet.SIZE_BYTES;

  private final Path directory;
  private final WallClock clock;

  /** Read without the lock, because its holder may be writing to the disk. */
  private volatile ReferenceOrigin origin;

  @GuardedBy("this")
  private ReferenceOrigin saved;

  /** Reads the file. If it is damaged, all shards count as copied now. */
  public OriginFile(Path directory, WallClock clock) {
    this.directory = directory;
    this.clock = clock;
    try {
      this.origin = decode(Bytes.wrap(Files.readAllBytes(directory.resolve(NAME))));
      this.saved = origin;
    } catch (NoSuchFileException _) {
      this.origin = ReferenceOrigin.NONE;
      this.saved = origin;
    } catch (IOException e) {
      log.atWarn()
          .addKeyValue("file", directory.resolve(NAME))
          .addKeyValue("reason", InputException.causeOf(e))
          .log("Could not read which shards came from the reference; assuming all, for a day");
      this.origin = ReferenceOrigin.of(ShardSet.ALL, clock.unixSeconds());
      this.saved = ReferenceOrigin.NONE;
    }
  }

  public ReferenceOrigin get() {
    return origin;
  }

  /** Returns how many shards may lack tombstones now. */
  public int recentShardCount() {
    ReferenceOrigin current = origin;
    return current.isRecent(clock.unixSeconds()) ? current.shards().count() : 0;
  }

  /** Adds the shards of an import. */
  public synchronized void add(ReferenceOrigin copied) {
    change(origin.with(copied, clock.unixSeconds()));
  }

  /** Records a change of shards that a node has reported. */
  public synchronized void note(ShardChange change) {
    change(origin.after(change, clock.unixSeconds()));
  }

  /** Adjusts to a clock correction, and retries a failed save. Call it every second. */
  public synchronized void tick() {
    change(origin.copiedNoLaterThan(clock.unixSeconds()));
  }

  /** Writes a recent origin into {@code copy}, a copy of the database that becomes a backup. */
  public void copyTo(Path copy) throws IOException {
    ReferenceOrigin current = origin;
    if (current.isRecent(clock.unixSeconds())) {
      FileTree.replace(copy.resolve(NAME), encode(current));
    }
  }

  /**
   * Gives the origin of an unpacked backup a full day, because its records have missed the votes
   * since the backup. Adds the origin of {@code database}, whose file it is going to replace.
   */
  public static void renewRestored(Path unpacked, Path database, WallClock clock)
      throws IOException {
    ShardSet shards = new OriginFile(unpacked, clock).get().shards();
    if (!shards.isEmpty()) {
      long now = clock.unixSeconds();
      ReferenceOrigin renewed =
          ReferenceOrigin.of(shards, now).with(new OriginFile(database, clock).get(), now);
      FileTree.replace(unpacked.resolve(NAME), encode(renewed));
    }
  }

  /** Adds what a restore has put into the file. */
  void reload() {
    add(new OriginFile(directory, clock).get());
  }

  @GuardedBy("this")
  private void change(ReferenceOrigin next) {
    origin = next;
    if (!next.equals(saved) && new StateFile(directory, NAME).trySave(encode(next))) {
      saved = next;
    }
  }

  private static Bytes encode(ReferenceOrigin origin) {
    byte[] head =
        ByteBuffer.allocate(SHARDS_OFFSET).put(FORMAT).putLong(origin.untilSeconds()).array();
    Bytes content = Bytes.wrap(head).concat(origin.shards().toBytes());
    return content.concat(ReplicaMetadata.hash(content));
  }

  private static ReferenceOrigin decode(Bytes file) throws IOException {
    if (file.size() == HASH_OFFSET + Long.BYTES) {
      ReferenceOrigin origin =
          new ReferenceOrigin(
              ShardSet.fromBytes(file.slice(SHARDS_OFFSET, HASH_OFFSET)),
              ByteBuffer.wrap(file.toArray()).getLong(1));
      if (encode(origin).equals(file)) {
        return origin;
      }
    }
    throw new IOException("its checksum is wrong, or its format is not " + FORMAT);
  }
}
