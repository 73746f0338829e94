package network.wcn.adapter.rocksdb;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.IntConsumer;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.FieldVisitor;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordReader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.port.backup.CopyableStore;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.storage.ExportCursor;
import network.wcn.port.storage.Merge;
import network.wcn.port.storage.MergeResult;
import network.wcn.port.storage.NotCachedException;
import network.wcn.port.storage.PositionRange;
import network.wcn.port.storage.SpaceUse;
import network.wcn.port.storage.StoreException;
import network.wcn.port.storage.StoreMetric;
import network.wcn.port.storage.engine.OpenGate;
import network.wcn.port.storage.engine.StoreDirectory;
import network.wcn.port.time.WallClock;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.stored.RowKey;
import network.wcn.wire.stored.RowTable;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * Stores the records of an operator's database in RocksDB, the default engine. Each record is one
 * row, and each batch is one write, which is synced before it is acknowledged.
 *
 * <p>Close every store before the process ends; {@link OpenStores} closes any that are left open.
 */
public final class RocksRecordStore implements CopyableStore {

  private static final int EMPTY_BATCH_BYTES = 12;

  /** So many fields take about as long to read as another thread takes to wake. */
  private static final int MAX_CACHED_FIELDS = 8;

  private static final byte[] PROBE = "probe".getBytes(StandardCharsets.US_ASCII);

  private final OpenDatabase open;
  private final RocksDB database;
  private final RocksOptions options;
  private final Rows rows;
  private final Rows cachedRows;
  private final RowsForUpdate rowsForUpdate;
  private final BatchMerger merger;
  private final Optional<RecordReader> cached = Optional.of(new CachedRecords());
  private final RocksMetrics metrics;
  private final TableFiles files;
  private final CompactionSpace space;
  private final LogEnd logEnd;
  private final VersionBounds bounds = new VersionBounds();
  private final OpenGate gate = new OpenGate();
  private final ReentrantLock writing = new ReentrantLock();
  private final ReentrantLock compactionLock = new ReentrantLock();
  private final AtomicLong backgroundErrors = new AtomicLong();
  private final AtomicBoolean isReadOnlyReported = new AtomicBoolean();

  private RocksRecordStore(OpenDatabase open) {
    this.open = open;
    logEnd = open.logEnd();
    database = open.rocks();
    options = open.options();
    rows = new Rows(database, options.point(), open.families());
    cachedRows = new Rows(database, options.cached(), open.families());
    rowsForUpdate = new RowsForUpdate(rows);
    merger = new BatchMerger(rows, rowsForUpdate, cachedRows::needsDisk, bounds);
    metrics = new RocksMetrics(open, rows);
    files = new TableFiles(database, rows);
    space = new CompactionSpace(open, metrics);
  }

  /**
   * Opens the database in {@code directory}, which is created (but not its parents) if it is
   * missing. If the disk is full or read-only, the database is opened read-only: {@link
   * #checkBackground} reports that once, and all writes fail.
   */
  public static RocksRecordStore open(
      Path directory, RocksSettings settings, WallClock clock, Metrics metrics) {
    OpenDatabase open = OpenDatabase.open(directory, settings, clock, metrics);
    try {
      RocksRecordStore store = new RocksRecordStore(open);
      OpenStores.add(store);
      return store;
    } catch (StoreException fault) {
      open.close();
      throw fault;
    }
  }

  @Override
  public int longestKeyBytes() {
    return BatchMerger.MAX_KEY_BYTES;
  }

  /** An operation during which the database must stay open. */
  @FunctionalInterface
  private interface StoreCall<T> {
    T call() throws RocksDBException;
  }

  private <T> T whileOpen(String doing, StoreCall<T> work) {
    gate.enter();
    try {
      return work.call();
    } catch (RocksDBException e) {
      throw RocksFaults.of(doing, e);
    } catch (MalformedMessageException e) {
      throw StoreException.ofDamage(doing, e);
    } finally {
      gate.leave();
    }
  }

  private <T> T whileWritable(String doing, StoreCall<T> work) {
    return whileOpen(
        doing,
        () -> {
          StoreDirectory.checkWritable(open.whyReadOnly());
          return work.call();
        });
  }

  /** Adds the changes of one write to a batch. */
  @FunctionalInterface
  private interface BatchFiller<T> {
    T fill(WriteBatch batch) throws RocksDBException;
  }

  /** Fills a batch under the write lock, and writes it unless it is empty. */
  private <T> T writing(String doing, BatchFiller<T> filler) {
    return whileWritable(
        doing,
        () -> {
          writing.lock();
          rowsForUpdate.clearIfOld();
          boolean isWritten = false;
          try (WriteBatch batch = new WriteBatch()) {
            T result = filler.fill(batch);
            if (batch.getDataSize() > EMPTY_BATCH_BYTES) {
              write(batch);
            }
            isWritten = true;
            return result;
          } finally {
            if (!isWritten) {
              rowsForUpdate.clear();
            }
            writing.unlock();
          }
        });
  }

  private void write(WriteBatch batch) throws RocksDBException {
    try {
      database.write(options.durable(), batch);
    } catch (RocksDBException e) {
      logEnd.writeFailed();
      throw e;
    }
    logEnd.written();
  }

  @Override
  public long commitPosition() {
    return logEnd.position();
  }

  @Override
  public Optional<StoredRecord> read(RecordKey key) {
    RowKey row = RowKey.of(key);
    return whileOpen("reading a record", () -> rows.read(row));
  }

  @Override
  public Optional<StoredRecord> readForUpdate(RecordKey key) {
    return forUpdate(key, rowsForUpdate::readAndKeep);
  }

  @Override
  public Optional<RecordHeader> readHeaderForUpdate(RecordKey key) {
    return forUpdate(key, rowsForUpdate::readHeaderAndKeep);
  }

  private <T> T forUpdate(RecordKey key, Function<RowKey, T> read) {
    RowKey row = RowKey.of(key);
    return whileOpen(
        "reading a record",
        () -> {
          writing.lock();
          try {
            rowsForUpdate.clearIfOld();
            return read.apply(row);
          } finally {
            writing.unlock();
          }
        });
  }

  @Override
  public Optional<RecordHeader> readHeader(RecordKey key) {
    RowKey row = RowKey.of(key);
    return whileOpen("reading a header", () -> rows.readHeader(row));
  }

  @Override
  public void visitMap(MapKey map, Optional<Bytes> after, FieldVisitor visitor) {
    walk(options.withinPrefix(), map, after, visitor);
  }

  private void walk(ReadOptions how, MapKey map, Optional<Bytes> after, FieldVisitor visitor) {
    whileOpen(
        "reading a map",
        () -> {
          try (MapWalk walk =
              new MapWalk(database.newIterator(rows.handle(RowTable.FIELDS), how), map)) {
            walk.visit(map, after, visitor);
          } catch (RocksDBException e) {
            throw Rows.failed("reading a map", e);
          }
          return after;
        });
  }

  @Override
  public Optional<RecordReader> cached() {
    return cached;
  }

  /** Reads records from memtables and the block cache. */
  private final class CachedRecords implements RecordReader {
    @Override
    public Optional<StoredRecord> read(RecordKey key) {
      RowKey row = RowKey.of(key);
      return whileOpen("reading a cached record", () -> cachedRows.read(row));
    }

    @Override
    public Optional<RecordHeader> readHeader(RecordKey key) {
      RowKey row = RowKey.of(key);
      return whileOpen("reading a cached header", () -> cachedRows.readHeader(row));
    }

    @Override
    public void visitMap(MapKey map, Optional<Bytes> after, FieldVisitor visitor) {
      AtomicInteger visited = new AtomicInteger();
      walk(
          options.cached(),
          map,
          after,
          (field, header, size, payload) -> {
            if (visited.incrementAndGet() > MAX_CACHED_FIELDS) {
              throw new NotCachedException();
            }
            return visitor.visit(field, header, size, payload);
          });
    }
  }

  @Override
  public List<MergeResult> apply(List<Merge> merges) {
    return writing("writing a batch", batch -> merger.merge(merges, batch));
  }

  @Override
  public Optional<RecordVersion> versionBound(RecordKey key) {
    return bounds.of(key);
  }

  @Override
  public ExportCursor export(PositionRange range, Optional<RecordKey> from) {
    return whileOpen(
        "beginning an export",
        () -> {
          ExportCursor export = new RocksExport(database, rows, range, from);
          return gate.guard(from.isEmpty() ? bounds.observe(export, range) : export);
        });
  }

  /**
   * Drops each range with one range tombstone, whatever its size. Compactions free the space later.
   */
  @Override
  public void forget(List<PositionRange> ranges) {
    writing(
        "deleting ranges",
        batch -> {
          rowsForUpdate.clear();
          for (RowTable table : RowTable.values()) {
            rows.deleteRanges(batch, table, ranges);
          }
          return batch;
        });
  }

  /** Rewrites all files once, within the configured rate limit. */
  @Override
  public void purge() {
    compacting(
        "purging",
        () -> {
          files.rewriteAll(options.purge());
          return rows;
        });
  }

  /** {@inheritDoc} While history is kept, this only frees the write-ahead logs. */
  @Override
  public void reclaim() {
    List<LiveFileMetaData> all = compacting("flushing", files::flush);
    if (options.keepsHistory()) {
      return;
    }
    // Rewriting single files frees only expired records, but that may make room for the full purge.
    for (LiveFileMetaData file : all) {
      if (whileOpen("measuring files", space::hasEnoughSpace)) {
        break;
      }
      compacting(
          "rewriting a file",
          () -> {
            files.rewrite(file);
            return file;
          });
    }
    purge();
  }

  private <T> T compacting(String doing, StoreCall<T> work) {
    return whileWritable(
        doing,
        () -> {
          compactionLock.lock();
          try {
            return work.call();
          } finally {
            compactionLock.unlock();
          }
        });
  }

  @Override
  public void scrub(IntConsumer throttle) {
    TableScrub.run(
        () -> whileOpen("listing table files", database::getLiveFilesMetaData), throttle);
  }

  @Override
  public SpaceUse spaceUse() {
    return new SpaceUse(0, whileOpen("measuring memtables", metrics::memtableBytes));
  }

  @Override
  public long compactionBytes() {
    return whileOpen("measuring files", space::neededBytes);
  }

  /**
   * Writes to the write-ahead log only. After a full disk, RocksDB sometimes recovers by itself;
   * after any other failed write, it must be opened again.
   */
  @Override
  public void probe() {
    writing(
        "making a test write",
        batch -> {
          batch.putLogData(PROBE);
          return batch;
        });
  }

  /**
   * Reports failures of background work. RocksDB counts the errors of its flushes and compactions,
   * but reports an unrecoverable one only at the next write. So this makes a test write whenever
   * the count has grown.
   */
  @Override
  public void checkBackground() {
    if (!isReadOnlyReported.getAndSet(true)) {
      StoreDirectory.checkWritable(open.whyReadOnly());
    }
    rowsForUpdate.markOld();
    open.clock().saveRegularly();
    long errors = whileOpen("checking background compactions", metrics::backgroundErrors);
    if (backgroundErrors.getAndSet(errors) != errors) {
      probe();
    }
    if (open.whyReadOnly().isEmpty()) {
      whileOpen(
          "limiting compactions",
          () -> {
            space.limitConcurrency();
            return space;
          });
    }
  }

  @Override
  public void copyTo(Path target) {
    whileWritable(
        "copying",
        () -> {
          StoreDirectory.make(target, RocksStoreEngine.FORMAT, files::checkpoint);
          return target;
        });
  }

  /** {@inheritDoc} Table files are immutable, so a copy shares them through hard links. */
  @Override
  public long copyBytes() {
    return 0;
  }

  @Override
  public long forgotten() {
    return options.purgedCount();
  }

  /**
   * {@inheritDoc} RocksDB's statistics cost time, so they are included only if the settings enable
   * them.
   */
  @Override
  public List<StoreMetric> metrics() {
    return whileOpen("reading metrics", metrics::read);
  }

  /** {@inheritDoc} Cancels a purge, which can take hours. */
  @Override
  public synchronized void close() {
    if (options.purge().isOwningHandle()) {
      options.purge().setCanceled(true);
    }
    gate.close(this::closeNatives);
  }

  private void closeNatives() {
    merger.close();
    open.close();
    OpenStores.remove(this);
  }
}
