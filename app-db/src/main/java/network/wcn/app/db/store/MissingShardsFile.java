package network.wcn.app.db.store;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.instance.DatabaseInstance;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.replica.DroppedShards;
import network.wcn.domain.replica.Replica;
import network.wcn.domain.replica.ReplicaEvent;
import network.wcn.domain.replica.ReplicaPhase;
import network.wcn.domain.replica.ShardChange;
import network.wcn.port.storage.StoreException;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.port.storage.engine.StoreDirectory;
import network.wcn.port.time.WallClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a database's {@link Replica} state machine, which tracks the shards that the database lacks,
 * and saves the state in these files. Thread-safe.
 *
 * <pre>
 *  MISSING        when the database was last in use (8 bytes, Unix seconds), then its {@link
 *                 MissingShards}; written once a minute. Empty in a restored database
 *  MISSING.state  the name of its {@link ReplicaPhase}; needed only for NEW and RELEASED
 *  MISSING.since  detects a lost or outdated copy of the two files above, see {@link LatestLoss}
 *  DROPPED        the shards that it has deleted, see {@link DroppedShardsFile}
 *  RELEASE        asks a running server to force it online, see {@link #requestRelease}
 * </pre>
 *
 * <p>The first release of wcn-java wrote none of these files. So a directory counts as complete if
 * it has records, but no sign that it ever had a {@code MISSING} file (see {@link #existsIn}).
 */
public final class MissingShardsFile {
  private static final Logger log = LoggerFactory.getLogger(MissingShardsFile.class);
  private static final String SHARDS_FILE = "MISSING";
  private static final String STATE_FILE = "MISSING.state";
  private static final String RELEASE_FILE = "RELEASE";
  private static final long SAVE_INTERVAL_SECONDS = 60;

  private final Path directory;
  private final WallClock clock;

  @GuardedBy("this")
  private long savedAtSeconds;

  private final long lastUseBeforeOpening;

  /** Read without the lock, because its holder may be writing to the disk. */
  private volatile Replica replica;

  /**
   * Reads the files in {@code directory}. That does not count as using the database.
   *
   * @param firstReleaseUse when the database was last in use, in Unix seconds, if it holds records
   *     and {@link #existsIn} is false
   */
  MissingShardsFile(Path directory, WallClock clock, OptionalLong firstReleaseUse) {
    this.directory = directory;
    this.clock = clock;
    if (existsIn(directory) || (firstReleaseUse.isPresent() && wasIncomplete())) {
      replica = read();
    } else {
      long usedAt = firstReleaseUse.orElse(clock.unixSeconds());
      replica =
          firstReleaseUse.isPresent()
              ? Replica.lacking(MissingShards.NONE)
              : Replica.created(clock.unixMicros());
      // Save before the first record is written. Records without this file would look like
      // a directory of the first release.
      trySave(usedAt);
    }
    lastUseBeforeOpening = readLastUse();
    // A leftover request was meant for an earlier server process.
    withdrawRelease(directory);
  }

  private long readLastUse() {
    try {
      return ByteBuffer.wrap(Files.readAllBytes(directory.resolve(SHARDS_FILE))).getLong();
    } catch (IOException | BufferUnderflowException _) {
      // Without a readable file, all shards count as missing, and a rebuild starts now.
      return clock.unixSeconds();
    }
  }

  /** Returns when the database was last in use before it was opened, in Unix seconds. */
  public long lastUseBeforeOpening() {
    return lastUseBeforeOpening;
  }

  /**
   * Returns whether {@code directory} has the file {@code MISSING}, or a file that proves it once
   * had.
   */
  static boolean existsIn(Path directory) {
    return Files.exists(directory.resolve(SHARDS_FILE))
        || LatestLoss.existsIn(directory)
        || CommitFile.existsIn(directory);
  }

  /**
   * Returns whether {@code MISSING.state} shows an incomplete database. Some earlier releases wrote
   * only that file besides {@code MISSING}.
   */
  private boolean wasIncomplete() {
    try {
      return Files.exists(directory.resolve(STATE_FILE)) && readState() != ReplicaPhase.COMPLETE;
    } catch (IOException _) {
      return true;
    }
  }

  /** Marks all shards of a closed database as missing. This needs no free space. */
  public static void mark(Path directory) throws IOException {
    Path empty = directory.resolve(SHARDS_FILE + ".partial");
    FileTree.sync(Files.write(empty, new byte[0]));
    Files.move(empty, directory.resolve(SHARDS_FILE), StandardCopyOption.ATOMIC_MOVE);
    FileTree.sync(directory);
  }

  static boolean isMarked(Path directory) throws IOException {
    Path file = directory.resolve(SHARDS_FILE);
    return Files.exists(file) && Files.size(file) == 0;
  }

  private Replica read() {
    Path file = directory.resolve(SHARDS_FILE);
    long now = clock.unixMicros();
    try {
      Optional<LatestLoss> latestLoss = LatestLoss.in(directory);
      Replica withAllShardsMissing =
          Replica.lacking(MissingShards.all(latestLoss.map(LatestLoss::since).orElse(0L)))
              .on(new ReplicaEvent.Lost(now));
      if (isMarked(directory)) {
        log.info("The database was restored or has lost data: it may lack records of every shard");
        return withAllShardsMissing;
      }
      if (!Files.exists(file) || Files.size(file) != Long.BYTES + MissingShards.SIZE_BYTES) {
        LossCheck.report(file + " is missing or damaged");
        return withAllShardsMissing;
      }
      Optional<DroppedShards> dropped = DroppedShardsFile.read(directory);
      if (dropped.isEmpty()) {
        LossCheck.report(directory.resolve(DroppedShardsFile.NAME) + " is damaged");
        return withAllShardsMissing;
      }
      Bytes content = Bytes.wrap(Files.readAllBytes(file));
      Replica saved =
          Replica.saved(
              readState(),
              MissingShards.fromBytes(content.slice(Long.BYTES, content.size())),
              dropped.get());
      boolean mayBeOutdated =
          latestLoss.map(loss -> loss.isLaterThan(saved)).orElse(LatestLoss.existsIn(directory));
      if (mayBeOutdated) {
        LossCheck.report(
            file
                + " or "
                + STATE_FILE
                + " is an older copy, or "
                + LatestLoss.NAME
                + " is damaged");
        return withAllShardsMissing;
      }
      return saved;
    } catch (IOException | RuntimeException e) {
      log.atWarn()
          .addKeyValue("file", file)
          .setCause(e)
          .log("Could not determine which shards are missing");
      return Replica.lacking(MissingShards.all(now));
    }
  }

  private ReplicaPhase readState() throws IOException {
    Path file = directory.resolve(STATE_FILE);
    Bytes saved = Files.exists(file) ? Bytes.wrap(Files.readAllBytes(file)) : Bytes.empty();
    return Stream.of(ReplicaPhase.values())
        .filter(state -> textOf(state).equals(saved))
        .findFirst()
        .orElse(ReplicaPhase.INCOMPLETE);
  }

  private static Bytes textOf(ReplicaPhase state) {
    return Bytes.utf8(state.name() + "\n");
  }

  public Replica replica() {
    return replica;
  }

  /** Returns the shards that await a rebuild. */
  public MissingShards missingShards() {
    return replica.missing();
  }

  /** Returns how many shards are missing. */
  public int count() {
    return missingShards().shards().count();
  }

  /** Merges the missing shards that a node of the operator reports, and returns the updated set. */
  public synchronized MissingShards merge(MissingShards reported) {
    change(replica.on(new ReplicaEvent.RebuildReported(reported)));
    return missingShards();
  }

  /**
   * Records that a read or write has arrived. Only the calls that change the state block on the
   * disk, and there are at most two of those.
   */
  public void noteRequest(long keyspaceVersion) {
    Replica before = replica;
    if (before.on(new ReplicaEvent.RequestReceived(keyspaceVersion)).dataPhase()
        != before.dataPhase()) {
      synchronized (this) {
        change(replica.on(new ReplicaEvent.RequestReceived(keyspaceVersion)));
      }
    }
  }

  /** Records the verdict of a node's ownership check. */
  public synchronized void noteStanding(DatabaseInstance.Standing standing) {
    change(replica.on(new ReplicaEvent.OwnershipJudged(standing)));
  }

  /**
   * Records a change of shards. Call it before their records are deleted.
   *
   * @throws StoreException if a change that deletes records cannot be saved
   */
  public synchronized void reassign(ShardChange change) {
    Replica next = replica.on(new ReplicaEvent.Reassigned(change, clock.unixMicros()));
    if (!next.missing().equals(replica.missing())) {
      log.warn("The database has dropped shards that its operator holds; they will be rebuilt");
    }
    if (change.deletesRecords()) {
      changeDurably(next);
    } else {
      change(next);
    }
  }

  /** Records that a node of the reference has delivered a shard of a migration. */
  public synchronized void noteReferenceTransfer() {
    change(replica.on(new ReplicaEvent.ReferenceDelivered()));
  }

  /** Records that shards which a node of the reference has delivered were not stored whole. */
  public synchronized void noteLostReferenceTransfer(ShardSet shards) {
    change(replica.on(new ReplicaEvent.ReferenceDeliveryLost(shards, clock.unixMicros())));
  }

  /**
   * Marks all shards as missing after a restore or loss. Does not rely on the file, which a node's
   * request may have overwritten.
   */
  synchronized void markAllMissing() {
    change(replica.on(new ReplicaEvent.Lost(clock.unixMicros())));
  }

  /**
   * Rereads the files after the database was reopened. The directory may be a new one, or may have
   * been unwritable.
   */
  synchronized void reload() {
    if (read().missing().shards().count() == ShardId.COUNT) {
      markAllMissing();
    }
  }

  /**
   * Durably marks all shards as missing, for example before an import writes its first record.
   *
   * @throws StoreException if that cannot be saved
   */
  public synchronized void markIncomplete() {
    changeDurably(replica.on(new ReplicaEvent.Lost(clock.unixMicros())));
  }

  /**
   * Durably records that an import has copied everything.
   *
   * @throws StoreException if that cannot be saved
   */
  public synchronized void markComplete() {
    changeDurably(replica.on(new ReplicaEvent.Imported()));
  }

  /**
   * Forces the database online, so that it serves reads from the data that it has.
   *
   * @throws StoreException if that cannot be saved
   */
  public synchronized void release() {
    if (!replica.hasNoMissingShards()) {
      int shards = count();
      changeDurably(replica.on(new ReplicaEvent.Released()));
      log.atWarn()
          .addKeyValue("shards", shards)
          .log(
              "The operator forced the database online with wcn db release: it serves reads"
                  + " from the data that it has");
    }
  }

  /**
   * Asks the server that has {@code directory} open to force it online, which takes about a second.
   */
  public static void requestRelease(Path directory) throws IOException {
    Files.write(directory.resolve(RELEASE_FILE), new byte[0]);
  }

  /** Returns whether a request is waiting that the server has not yet carried out. */
  public static boolean isReleaseRequested(Path directory) {
    return Files.exists(directory.resolve(RELEASE_FILE));
  }

  /** Removes the request, if there is one. */
  public static void withdrawRelease(Path directory) {
    try {
      Files.deleteIfExists(directory.resolve(RELEASE_FILE));
    } catch (IOException e) {
      log.atDebug().setCause(e).log("Could not delete the request file of wcn db release");
    }
  }

  /**
   * Records that the database is in use, and carries out a request to force it online. Call it
   * every second.
   */
  synchronized void touch() {
    if (isReleaseRequested(directory)) {
      release();
      withdrawRelease(directory);
    }
    long now = clock.unixSeconds();
    if (Math.abs(now - savedAtSeconds) >= SAVE_INTERVAL_SECONDS) {
      trySave(now);
    }
  }

  @GuardedBy("this")
  private void change(Replica next) {
    boolean isUnsaved = !next.hasSameContents(replica);
    replica = next;
    if (isUnsaved) {
      trySave(clock.unixSeconds());
    }
  }

  @GuardedBy("this")
  private void changeDurably(Replica next) {
    try {
      save(next, clock.unixSeconds());
      replica = next;
    } catch (IOException e) {
      throw StoreDirectory.failed("saving which shards are missing in " + directory, e);
    }
  }

  private synchronized void trySave(long usedAtSeconds) {
    try {
      save(replica, usedAtSeconds);
    } catch (IOException e) {
      // The disk may be full. Copying a shard twice does no harm, and touch() retries.
      savedAtSeconds = 0;
      log.atDebug().setCause(e).log("Could not save the list of missing shards");
    }
  }

  /**
   * Writes {@code MISSING.state} first, because it has no effect without the matching {@code
   * MISSING}.
   */
  @GuardedBy("this")
  private void save(Replica saved, long usedAtSeconds) throws IOException {
    if (readState() != saved.dataPhase()) {
      FileTree.replace(directory.resolve(STATE_FILE), textOf(saved.dataPhase()));
    }
    byte[] time = ByteBuffer.allocate(Long.BYTES).putLong(usedAtSeconds).array();
    FileTree.replace(
        directory.resolve(SHARDS_FILE), Bytes.wrap(time).concat(saved.missing().toBytes()));
    if (CommitFile.existsIn(directory)) {
      LatestLoss.of(saved).saveIn(directory);
    }
    // Write DROPPED last. A shard may move from DROPPED to MISSING, and must be in at least one of
    // them after a crash.
    DroppedShardsFile.save(directory, saved.dropped());
    savedAtSeconds = usedAtSeconds;
  }
}
