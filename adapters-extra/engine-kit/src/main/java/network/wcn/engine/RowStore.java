package network.wcn.engine;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.MergeBatch;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.StoredRecord;
import network.wcn.port.storage.StoreException;
import network.wcn.port.storage.engine.StoreDirectory;

/**
 * The only caller of a {@link KeyValueStore}. It adds checksums, counts commits, and turns every
 * failure into a {@link StoreException}.
 */
final class RowStore implements AutoCloseable {
  private static final int MAX_PAGE_BYTES = 1 << 20;

  private final KeyValueStore store;
  private volatile long commits;

  /** A row as it is stored, with its checksum. */
  record Row(Bytes key, Bytes stored) {}

  /** Consecutive rows, and the rest of the range if it may hold more. */
  record Page(List<Row> rows, Optional<KeyRange> rest) {}

  @FunctionalInterface
  private interface Call<T> {
    T run() throws IOException;
  }

  @FunctionalInterface
  private interface Action {
    void run() throws IOException;
  }

  private RowStore(KeyValueStore store) {
    this.store = store;
  }

  static RowStore open(KeyValueStore.Opener opener, Path directory, boolean readOnly) {
    RowStore rows =
        new RowStore(call("opening " + directory, () -> opener.open(directory, readOnly)));
    try (View view = rows.view()) {
      rows.commits =
          view.get(RowFormat.COMMITS)
              .map(count -> ByteBuffer.wrap(count.unsafeArray()).getLong())
              .orElse(0L);
    } catch (RuntimeException e) {
      rows.close();
      throw e;
    }
    return rows;
  }

  private static <T> T call(String doing, Call<T> call) {
    try {
      return call.run();
    } catch (StoreException e) {
      throw e;
    } catch (IOException e) {
      throw StoreDirectory.failed(doing, e);
    } catch (RuntimeException e) {
      throw new StoreException(StoreDirectory.ofSystem(e.toString()), doing + " failed, " + e, e);
    }
  }

  private static void run(String doing, Action action) {
    boolean _ =
        call(
            doing,
            () -> {
              action.run();
              return true;
            });
  }

  int maxKeyBytes() {
    return store.maxKeyBytes();
  }

  long commits() {
    return commits;
  }

  /** Commits a batch, even an empty one. For one thread at a time. */
  void write(Map<Bytes, StoredRecord> records, Set<Bytes> deletes) {
    long next = commits + 1;
    Map<Bytes, Bytes> puts = new TreeMap<>();
    records.forEach(
        (key, record) -> puts.put(key, withChecksum(key, RowFormat.encodeValue(record))));
    Bytes count = Bytes.wrap(ByteBuffer.allocate(Long.BYTES).putLong(next).array());
    puts.put(RowFormat.COMMITS, withChecksum(RowFormat.COMMITS, count));
    run("writing a batch", () -> store.write(puts, deletes));
    commits = next;
  }

  StoredRecord decode(Row row) {
    return RowFormat.decodeValue(verified(row));
  }

  private Bytes withChecksum(Bytes key, Bytes value) {
    return store.hasChecksums() ? value : value.concat(checksum(key, value));
  }

  private Bytes verified(Row row) {
    if (store.hasChecksums()) {
      return row.stored;
    }
    int end = Math.max(0, row.stored.size() - Integer.BYTES);
    Bytes value = row.stored.slice(0, end);
    if (!checksum(row.key, value).equals(row.stored.slice(end, row.stored.size()))) {
      throw new StoreException(
          StoreException.Kind.CORRUPT,
          "the row " + row.key + " has a wrong checksum" + StoreException.DAMAGE_ADVICE);
    }
    return value;
  }

  private static Bytes checksum(Bytes key, Bytes value) {
    CRC32C checksum = new CRC32C();
    checksum.update(key.unsafeArray());
    checksum.update(value.unsafeArray());
    return Bytes.wrap(ByteBuffer.allocate(Integer.BYTES).putInt((int) checksum.getValue()).array());
  }

  View view() {
    return new View(call("taking a snapshot", store::snapshot));
  }

  @Override
  public void close() {
    run("closing the store", store::close);
  }

  /** A snapshot of the rows. */
  final class View implements MergeBatch.Stored<Bytes>, AutoCloseable {
    private final KeyValueStore.Snapshot snapshot;
    private long pageBytes;
    private boolean isPageFull;

    private View(KeyValueStore.Snapshot snapshot) {
      this.snapshot = snapshot;
    }

    private Optional<Bytes> get(Bytes key) {
      if (key.size() > maxKeyBytes()) {
        return Optional.empty();
      }
      return call("reading a row", () -> snapshot.get(key))
          .map(stored -> verified(new Row(key, stored)));
    }

    @Override
    public Optional<StoredRecord> read(Bytes key) {
      return get(key).map(RowFormat::decodeValue);
    }

    @Override
    public Optional<RecordHeader> readHeader(Bytes key) {
      return read(key).map(StoredRecord::header);
    }

    /** Returns the first rows of {@code range}: at most {@code maxRows}, and about a megabyte. */
    Page page(KeyRange range, int maxRows) {
      // All stored keys are shorter than the limit, so cutting the bound there admits no other key.
      Bytes first = range.first().slice(0, Math.min(range.first().size(), maxKeyBytes()));
      List<Row> rows = new ArrayList<>();
      pageBytes = 0;
      isPageFull = false;
      run(
          "scanning rows",
          () ->
              snapshot.scan(
                  first,
                  (key, stored) -> {
                    if (key.compareTo(range.end()) >= 0) {
                      return false;
                    }
                    rows.add(new Row(key, stored));
                    pageBytes += key.size() + stored.size();
                    isPageFull = rows.size() >= maxRows || pageBytes >= MAX_PAGE_BYTES;
                    return !isPageFull;
                  }));
      return new Page(
          rows, isPageFull ? Optional.of(range.after(rows.getLast().key)) : Optional.empty());
    }

    @Override
    public void close() {
      run("closing a snapshot", snapshot::close);
    }
  }
}
