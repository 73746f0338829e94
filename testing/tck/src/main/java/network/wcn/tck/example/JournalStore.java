package network.wcn.tck.example;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;
import network.wcn.domain.Bytes;
import network.wcn.engine.KeyValueStore;

/** A minimal store: keeps all rows in memory, and a {@link Journal} of all batches on disk. */
final class JournalStore implements KeyValueStore {
  private static final int MAX_KEY_BYTES = (1 << 20) + 64;
  private static final long MIN_COMPACTION_BYTES = 16 << 20;

  private final Path directory;
  private NavigableMap<Bytes, Bytes> rows;

  /** Counts the snapshots that share {@link #rows}. A write copies the map while there are any. */
  private AtomicInteger readers = new AtomicInteger();

  private Optional<Journal> journal = Optional.empty();
  private long compactionBytes;

  JournalStore(Path directory, boolean readOnly) throws IOException {
    this.directory = directory;
    this.rows = Journal.read(directory);
    if (!readOnly) {
      compact();
    }
  }

  private void compact() throws IOException {
    close();
    Journal compacted = Journal.create(directory, rows);
    journal = Optional.of(compacted);
    compactionBytes = Math.max(MIN_COMPACTION_BYTES, 2 * compacted.sizeBytes());
  }

  @Override
  public synchronized Snapshot snapshot() {
    readers.incrementAndGet();
    return new SharedRows(rows, readers);
  }

  @Override
  public void write(Map<Bytes, Bytes> puts, Set<Bytes> deletes) throws IOException {
    if (journal.orElseThrow().sizeBytes() > compactionBytes) {
      compact();
    }
    journal.orElseThrow().append(puts, deletes);
    synchronized (this) {
      if (readers.get() > 0) {
        rows = new TreeMap<>(rows);
        readers = new AtomicInteger();
      }
      rows.putAll(puts);
      deletes.forEach(rows::remove);
    }
  }

  @Override
  public int maxKeyBytes() {
    return MAX_KEY_BYTES;
  }

  @Override
  public boolean hasChecksums() {
    return true;
  }

  @Override
  public void close() throws IOException {
    if (journal.isPresent()) {
      journal.get().close();
    }
  }

  private record SharedRows(NavigableMap<Bytes, Bytes> rows, AtomicInteger readers)
      implements Snapshot {
    @Override
    public Optional<Bytes> get(Bytes key) {
      return Optional.ofNullable(rows.get(key));
    }

    @Override
    public void scan(Bytes first, BiPredicate<Bytes, Bytes> visitor) {
      for (Map.Entry<Bytes, Bytes> row : rows.tailMap(first).entrySet()) {
        if (!visitor.test(row.getKey(), row.getValue())) {
          return;
        }
      }
    }

    @Override
    public void close() {
      readers.decrementAndGet();
    }
  }
}
