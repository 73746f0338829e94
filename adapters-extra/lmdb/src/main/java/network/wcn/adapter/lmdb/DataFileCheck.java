package network.wcn.adapter.lmdb;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;
import network.wcn.port.storage.StoreException;
import network.wcn.wire.stored.RowKey;
import network.wcn.wire.stored.RowTable;

/**
 * Looks for damage in LMDB's file before LMDB opens it.
 *
 * <p>LMDB trusts its pages, which have no checksums: after damage it can miss rows, return older
 * ones, or crash the process. So this class walks all trees. Each page must hold its own page
 * number and the expected kind, and be used only once. Keys must be in order, and the headers of
 * rows must match their checksums. Payloads are verified only when they are read.
 *
 * <p>The file begins with two meta pages, which transactions write alternately. The newer one
 * points to the trees. A damaged transaction number could make the older one look newer, so the
 * number is compared with the tree of free pages, where each transaction records the pages that it
 * has replaced.
 */
final class DataFileCheck {
  private static final ValueLayout.OfShort SHORT = ValueLayout.JAVA_SHORT_UNALIGNED;
  private static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT_UNALIGNED;
  private static final ValueLayout.OfLong LONG = ValueLayout.JAVA_LONG_UNALIGNED;

  // Kinds of pages.
  static final int BRANCH = 1;
  static final int LEAF = 2;
  static final int OVERFLOW = 4;
  private static final int META = 8;

  // Offsets in a page header.
  private static final int PAGE_NUMBER_AT = 0;
  private static final int PAGE_KIND_AT = 10;
  private static final int OVERFLOW_PAGE_COUNT_AT = 12;

  // Offsets in a tree descriptor.
  private static final int TREE_FLAGS_AT = 4;
  private static final int TREE_DEPTH_AT = 6;

  // Offsets in a meta page. The first field of the free tree's descriptor holds the page size.
  private static final int MAGIC_AND_VERSION_AT = 16;
  static final int FREE_TREE_AT = 40;
  static final int TABLES_TREE_AT = 88;
  private static final int LAST_PAGE_AT = 136;
  static final int TRANSACTION_AT = 144;

  private static final long MAGIC_AND_VERSION = 0x1_BEEF_C0DEL;
  static final int TREE_BYTES = 48;
  static final int NO_PAGE = -1;
  private static final int KEYS_ARE_NUMBERS = 8;
  private static final int IS_TREE = 2;

  /** An upper bound that sorts after every valid key. */
  private static final byte[] MAX_KEY = new byte[LmdbTables.MAX_KEY_BYTES + 1];

  static {
    Arrays.fill(MAX_KEY, (byte) 0xff);
  }

  private final Path path;
  private final MemorySegment file;
  private final int pageBytes;

  /** The pages that are free or in use, for the meta page that is being checked. */
  private final BitSet seenPages = new BitSet();

  private int pageCount;
  private long lastTransaction;

  /**
   * The expectations for a tree: its flags, the flags of its entries, and a check of each key and
   * value.
   */
  private record Kind(int flags, int entryFlags, BiConsumer<byte[], MemorySegment> check) {}

  private DataFileCheck(Path path, MemorySegment file) {
    this.path = path;
    this.file = file;
    pageBytes = file.get(INT, FREE_TREE_AT);
  }

  /** Throws a fault of kind {@code CORRUPT} if the environment in {@code directory} is damaged. */
  static void run(Path directory) throws IOException {
    long _ = read(directory, DataFileCheck::check);
  }

  /** Returns the number of the newest transaction, and checks the meta pages only. */
  static long newestTransaction(Path directory) throws IOException {
    return read(
        directory,
        file ->
            Math.max(
                file.meta(0).get(LONG, TRANSACTION_AT), file.meta(1).get(LONG, TRANSACTION_AT)));
  }

  private static long read(Path directory, ToLongFunction<DataFileCheck> reading)
      throws IOException {
    Path path = directory.resolve("data.mdb");
    try (FileChannel channel = FileChannel.open(path);
        Arena arena = Arena.ofConfined()) {
      MemorySegment file = channel.map(MapMode.READ_ONLY, 0, channel.size(), arena);
      return reading.applyAsLong(new DataFileCheck(path, file));
    } catch (NoSuchFileException _) {
      throw LmdbFaults.damaged(path + " is missing");
    } catch (IndexOutOfBoundsException e) {
      throw LmdbFaults.damaged(
          path + " is damaged or truncated: it contains an invalid offset, " + e.getMessage());
    } catch (InternalError e) { // Java throws this if a mapped page cannot be read.
      throw new StoreException(StoreException.Kind.IO, "the disk cannot read " + path, e);
    }
  }

  private void require(boolean condition, long page, String problem) {
    if (!condition) {
      throw LmdbFaults.damaged("page %d of %s is damaged: %s".formatted(page, path, problem));
    }
  }

  /** Checks the whole file, and returns the number of the newest transaction. */
  private long check() {
    MemorySegment first = meta(0);
    MemorySegment second = meta(1);
    boolean isFirstNewer = first.get(LONG, TRANSACTION_AT) > second.get(LONG, TRANSACTION_AT);
    MemorySegment newer = isFirstNewer ? first : second;
    checkFree(isFirstNewer ? second : first);
    checkFree(newer);
    walk(newer.asSlice(TABLES_TREE_AT), new Kind(0, IS_TREE, this::checkTable));
    // The file may be shorter if its last pages were never written, but then they are free.
    require(
        pageCount <= file.byteSize() / pageBytes || pageCount == seenPages.length(),
        newer.get(LONG, PAGE_NUMBER_AT),
        "the number of pages is wrong");
    return lastTransaction;
  }

  private MemorySegment meta(int number) {
    MemorySegment meta = page(number, META);
    require(
        meta.get(LONG, MAGIC_AND_VERSION_AT) == MAGIC_AND_VERSION
            && meta.get(INT, FREE_TREE_AT) == pageBytes
            && meta.get(LONG, TRANSACTION_AT) % 2 == number,
        number,
        "it is not a meta page");
    return meta;
  }

  private MemorySegment page(long number, int kind) {
    MemorySegment page = file.asSlice(number * pageBytes, pageBytes);
    require(
        page.get(LONG, PAGE_NUMBER_AT) == number && page.get(SHORT, PAGE_KIND_AT) == kind,
        number,
        "its number or kind is wrong");
    return page;
  }

  private void markSeen(long number) {
    int page = (int) Objects.checkIndex(number, (long) pageCount);
    require(!seenPages.get(page), number, "it is used twice");
    seenPages.set(page);
  }

  /** Marks the free pages that {@code meta} lists, and checks its transaction number. */
  private void checkFree(MemorySegment meta) {
    pageCount = 1 + (int) Objects.checkIndex(meta.get(LONG, LAST_PAGE_AT), Integer.MAX_VALUE - 1L);
    seenPages.clear();
    seenPages.set(0, 2); // The two meta pages.
    long transaction = meta.get(LONG, TRANSACTION_AT);
    // The first transaction replaces no pages, so the tree of free pages has no entry for it.
    lastTransaction = transaction == 1 ? 1 : 0;
    walk(meta.asSlice(FREE_TREE_AT), new Kind(KEYS_ARE_NUMBERS, 0, this::markFreePages));
    require(
        transaction == lastTransaction, meta.get(LONG, PAGE_NUMBER_AT), "its transaction is wrong");
  }

  private void markFreePages(byte[] transaction, MemorySegment list) {
    lastTransaction = ByteBuffer.wrap(transaction).getLong();
    long count = Objects.checkIndex(list.get(LONG, 0), list.byteSize() / Long.BYTES);
    for (long i = 1; i <= count; i++) {
      markSeen(list.get(LONG, i * Long.BYTES));
    }
  }

  private void checkTable(byte[] key, MemorySegment tree) {
    String name = new String(key, StandardCharsets.US_ASCII);
    Optional<RowTable> checked = LmdbTable.content(name, /* hasChecksums= */ true);
    if (checked.isEmpty() && LmdbTable.content(name, /* hasChecksums= */ false).isEmpty()) {
      throw LmdbFaults.damaged(path + " is damaged: it has a table " + name);
    }
    walk(
        tree,
        new Kind(
            0,
            0,
            (row, value) ->
                checked.ifPresent(table -> checkRow(table, row, value.asByteBuffer()))));
  }

  private static void checkRow(RowTable table, byte[] stored, ByteBuffer value) {
    byte[] key = LongKeys.restore(stored, value);
    CheckedRow.header(new RowKey(table, key), LongKeys.row(key, value));
  }

  /** Checks the tree whose descriptor is at the start of {@code tree}. */
  private void walk(MemorySegment tree, Kind kind) {
    int depth = tree.get(SHORT, TREE_DEPTH_AT);
    long root = tree.get(LONG, TREE_BYTES - Long.BYTES);
    require(
        tree.get(SHORT, TREE_FLAGS_AT) == kind.flags && (depth == 0) == (root == NO_PAGE),
        root,
        "its tree is described wrongly");
    if (depth != 0) {
      walk(root, depth, new byte[0], MAX_KEY, kind);
    }
  }

  /**
   * Checks a page and all below it, whose keys are at least {@code from} and less than {@code to}.
   */
  private void walk(long number, int levels, byte[] from, byte[] to, Kind kind) {
    markSeen(number);
    boolean isLeaf = levels == 1;
    TreePage page =
        new TreePage(page(number, isLeaf ? LEAF : BRANCH), isLeaf, kind.flags == KEYS_ARE_NUMBERS);
    require(page.isFilled(), number, "its entries do not fill it");
    byte[] key = isLeaf ? page.key(0) : from; // A branch does not use its first key.
    boolean isOrdered = Arrays.compareUnsigned(from, key) <= 0;
    for (int i = 0; i < page.count(); i++) {
      byte[] next = i + 1 < page.count() ? page.key(i + 1) : to;
      isOrdered &= Arrays.compareUnsigned(key, next) < 0;
      require(isOrdered, number, "its keys are not in order");
      if (isLeaf) {
        int flags = page.flags(i) & ~TreePage.IS_OVERFLOW;
        require(flags == kind.entryFlags, number, "an entry has wrong flags");
        kind.check.accept(key, value(page, i));
      } else {
        walk(page.child(i), levels - 1, key, next, kind);
      }
      key = next;
    }
  }

  /** Returns the value of an entry, which may have pages of its own. */
  private MemorySegment value(TreePage leaf, int index) {
    MemorySegment value = leaf.value(index);
    if ((leaf.flags(index) & TreePage.IS_OVERFLOW) == 0) {
      return value;
    }
    long first = value.get(LONG, 0);
    int count = page(first, OVERFLOW).get(INT, OVERFLOW_PAGE_COUNT_AT);
    for (int i = 0; i < count; i++) {
      markSeen(first + i);
    }
    return file.asSlice(first * pageBytes, (long) count * pageBytes)
        .asSlice(TreePage.HEADER_BYTES, leaf.valueBytes(index));
  }
}
