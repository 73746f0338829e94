package network.wcn.adapter.rocksdb;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_LONG_UNALIGNED;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandles;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import network.wcn.domain.record.GcCutoff;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.Retention;
import network.wcn.port.metrics.Metrics;
import network.wcn.wire.stored.RowCodec;
import network.wcn.wire.stored.RowTable;
import org.rocksdb.AbstractCompactionFilter;
import org.rocksdb.AbstractCompactionFilterFactory;

/**
 * Removes expired and deleted records while RocksDB compacts its files, to free disk space.
 *
 * <p>RocksDB makes one upcall from native code per record. Each compaction has its own state in
 * native memory: its GC cutoff, counters, and room for a changed record header. So a call needs no
 * lock and takes about 10 ns.
 *
 * <p>A compaction reads some of the files, and another file may hold an older row of the same key.
 * That row stays hidden, because RocksDB replaces the removed row with its own deletion marker.
 */
final class RetentionFilterFactory extends AbstractCompactionFilterFactory<RetentionFilter> {
  private static final ValueLayout.OfLong BIG_ENDIAN =
      JAVA_LONG_UNALIGNED.withOrder(ByteOrder.BIG_ENDIAN);

  // Offsets in a compaction's state.
  private static final long EXPIRY = 0;
  private static final long KEPT = 8;
  private static final long REMOVED = 16;
  private static final long CHANGED = 24;
  private static final long STARTED_NANOS = 32;
  private static final long TOMBSTONES = 40;
  private static final long SCRATCH = 48;
  private static final long STATE_BYTES = SCRATCH + 32;

  private final Arena arena = Arena.ofShared();
  private final ConcurrentLinkedQueue<MemorySegment> unused = new ConcurrentLinkedQueue<>();
  private final Supplier<GcCutoff> cutoffs;
  private final boolean keepHistory;
  private final MemorySegment filter;
  private final MemorySegment destroy;
  private final MemorySegment name;
  private final MemorySegment text;
  private final Metrics.Counter kept;
  private final Metrics.Counter removed;
  private final LongAdder removedSinceOpened = new LongAdder();
  private final Metrics.Counter changed;
  private final Metrics.Summary duration;

  RetentionFilterFactory(
      RowTable table, RocksSettings settings, Supplier<GcCutoff> cutoffs, Metrics metrics) {
    this.keepHistory = settings.keepHistory();
    this.cutoffs = cutoffs;
    MethodHandles.Lookup lookup = MethodHandles.lookup();
    filter = NativeFilters.stub(lookup, this, "decide", NativeFilters.FILTER, arena);
    destroy = NativeFilters.stub(lookup, this, "destroy", NativeFilters.DESTROY, arena);
    name = NativeFilters.stub(lookup, this, "nameOfFilter", NativeFilters.NAME, arena);
    text = arena.allocateFrom("wcn-retention");
    kept = keys(metrics, table, "keep");
    removed = keys(metrics, table, "remove");
    changed = keys(metrics, table, "change");
    duration = metrics.summary("rocksdb_compaction_time", "cf_name", table.text());
  }

  private static Metrics.Counter keys(Metrics metrics, RowTable table, String decision) {
    return metrics.counter(
        "rocksdb_compaction_keys_processed", "cf_name", table.text(), "decision", decision);
  }

  long removed() {
    return removedSinceOpened.sum();
  }

  @Override
  public String name() {
    return "wcn-retention";
  }

  @Override
  public RetentionFilter createCompactionFilter(AbstractCompactionFilter.Context context) {
    boolean runsGc = !keepHistory || context.isManualCompaction();
    MemorySegment state = unused.poll();
    if (state == null) {
      state = arena.allocate(STATE_BYTES, Long.BYTES);
    }
    state.fill((byte) 0);
    GcCutoff cutoff = runsGc ? cutoffs.get() : GcCutoff.NONE;
    state.set(JAVA_LONG, EXPIRY, cutoff.expirySeconds());
    state.set(JAVA_LONG, TOMBSTONES, cutoff.tombstoneSeconds());
    state.set(JAVA_LONG, STARTED_NANOS, System.nanoTime());
    return new RetentionFilter(NativeFilters.create(state.address(), destroy, filter, name));
  }

  // Called from native code, once per record.
  byte decide(
      long state,
      int level,
      long key,
      long keySize,
      long value,
      long valueSize,
      long newValue,
      long newSize,
      long isNew) {
    try {
      return switch (verdict(state, value, valueSize)) {
        case KEEP -> {
          count(state, KEPT);
          yield 0;
        }
        case DROP_PAYLOAD -> {
          count(state, CHANGED);
          replaceByHeader(state, value, newValue, newSize, isNew);
          yield 0;
        }
        case REMOVE -> {
          count(state, REMOVED);
          yield 1;
        }
      };
    } catch (Throwable _) {
      return 0; // damaged records are kept; a reader will report them
    }
  }

  private Retention.Verdict verdict(long state, long value, long valueSize) {
    GcCutoff cutoff =
        new GcCutoff(
            NativeFilters.MEMORY.get(JAVA_LONG, state + EXPIRY),
            NativeFilters.MEMORY.get(JAVA_LONG, state + TOMBSTONES));
    if (valueSize < RowCodec.HEADER_BYTES) {
      return Retention.Verdict.KEEP;
    }
    byte kind = NativeFilters.MEMORY.get(JAVA_BYTE, value);
    return RowCodec.isKind(kind) ? cutoff.verdictOn(header(kind, value)) : Retention.Verdict.KEEP;
  }

  private static RecordHeader header(byte kind, long value) {
    return RowCodec.header(
        kind,
        NativeFilters.MEMORY.get(BIG_ENDIAN, value + 1),
        NativeFilters.MEMORY.get(BIG_ENDIAN, value + 9),
        NativeFilters.MEMORY.get(BIG_ENDIAN, value + 17));
  }

  private static void count(long state, long counter) {
    long before = NativeFilters.MEMORY.get(JAVA_LONG, state + counter);
    NativeFilters.MEMORY.set(JAVA_LONG, state + counter, before + 1);
  }

  private static void replaceByHeader(
      long state, long value, long newValue, long newSize, long isNew) {
    byte kind = NativeFilters.MEMORY.get(JAVA_BYTE, value);
    ByteBuffer row = ByteBuffer.allocate(RowCodec.HEADER_BYTES);
    RowCodec.putHeader(row, Retention.withoutPayload(header(kind, value)));
    long scratch = state + SCRATCH;
    MemorySegment.copy(row.array(), 0, NativeFilters.MEMORY, JAVA_BYTE, scratch, row.position());
    // The scratch space can be reused, because RocksDB copies the value before its next call.
    NativeFilters.MEMORY.set(JAVA_LONG, newValue, scratch);
    NativeFilters.MEMORY.set(JAVA_LONG, newSize, RowCodec.HEADER_BYTES);
    NativeFilters.MEMORY.set(JAVA_BYTE, isNew, (byte) 1);
  }

  // Called from native code, when a compaction is over.
  void destroy(long state) {
    try {
      kept.add(NativeFilters.MEMORY.get(JAVA_LONG, state + KEPT));
      long gone = NativeFilters.MEMORY.get(JAVA_LONG, state + REMOVED);
      removed.add(gone);
      removedSinceOpened.add(gone);
      changed.add(NativeFilters.MEMORY.get(JAVA_LONG, state + CHANGED));
      long started = NativeFilters.MEMORY.get(JAVA_LONG, state + STARTED_NANOS);
      duration.observe((System.nanoTime() - started) / 1e6);
      unused.add(NativeFilters.MEMORY.asSlice(state, STATE_BYTES));
    } catch (Throwable _) {
      // Losing metrics is harmless, but an escaping exception would kill the process.
    }
  }

  // Called from native code.
  long nameOfFilter(long state) {
    return text.address();
  }

  /** Frees the native memory; no compaction may be running or follow. */
  void free() {
    close();
    arena.close();
  }

  static {
    if (ADDRESS.byteSize() != Long.BYTES) {
      throw new IllegalStateException("pointers of 64 bits are expected, got " + ADDRESS);
    }
  }
}
