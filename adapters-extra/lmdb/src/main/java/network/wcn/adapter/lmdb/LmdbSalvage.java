package network.wcn.adapter.lmdb;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;
import network.wcn.domain.record.RecordKey;
import network.wcn.port.backup.SalvageSink;
import network.wcn.port.storage.ExportedRecord;
import network.wcn.port.storage.StoreException;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.stored.RowCodec;
import network.wcn.wire.stored.RowKey;
import network.wcn.wire.stored.RowTable;

/**
 * Reads everything that is intact in a damaged LMDB file.
 *
 * <p>This walks the trees, and keeps each row that matches its checksum. If some rows are still
 * missing, a damaged branch may have cut off their leaves. Those are found by scanning for pages
 * that were neither visited nor are free. Free pages contain old rows, which must not come back.
 */
final class LmdbSalvage {
  private static final int ROW_COUNT_AT = 32;

  /** Limits the number of entries in a page whose own count may be damaged. */
  private static final int MIN_ENTRY_BYTES = 64;

  private final PageFile file;
  private final MetaPage meta;
  private final SalvageSink sink;
  private final BitSet visited = new BitSet();
  private int tableCount;
  private long expectedRows;
  private long foundRows;
  private boolean isTreeIntact = true;

  private LmdbSalvage(PageFile file, SalvageSink sink) {
    this.file = file;
    this.meta = MetaPage.newest(file);
    this.sink = sink;
  }

  static void run(Path data, SalvageSink sink) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(data.resolve("data.mdb").toFile(), "r")) {
      try {
        DataFileCheck.run(data);
      } catch (StoreException fault) {
        sink.damaged(fault.finding());
      }
      new LmdbSalvage(new PageFile(file), sink).readAll();
    } catch (IndexOutOfBoundsException e) {
      throw new IOException("the first two pages of data.mdb cannot be read: restore a backup", e);
    }
  }

  private void readAll() {
    walk(meta.tables(), this::readTables);
    if (!isTreeIntact || foundRows != expectedRows || tableCount < RowTable.values().length) {
      readOrphans();
    }
    if (foundRows < expectedRows) {
      sink.damaged(
          "data.mdb: lost %s records with unknown keys".formatted(expectedRows - foundRows));
    }
  }

  private void walk(MemorySegment tree, IntConsumer leaves) {
    boolean isWhole = file.walk(tree, visited, leaves);
    isTreeIntact &= isWhole;
  }

  private void readTables(int pageNumber) {
    visited.clear(pageNumber); // A damaged root may point to a page of rows.
    isTreeIntact &= !meta.isFree(pageNumber);
    TreePage leaf =
        new TreePage(file.page(pageNumber), /* isLeaf= */ true, /* areKeysNumbers= */ false);
    for (int i = 0; i < leaf.count(); i++) {
      String name = new String(leaf.key(i), StandardCharsets.US_ASCII);
      boolean hasChecksums = LmdbTable.content(name, /* hasChecksums= */ true).isPresent();
      if (hasChecksums || LmdbTable.content(name, /* hasChecksums= */ false).isPresent()) {
        tableCount++;
        expectedRows += PageFile.longAt(leaf.value(i), ROW_COUNT_AT);
        walk(leaf.value(i), page -> readRows(page, hasChecksums, !meta.isFree(page)));
      }
    }
  }

  private void readOrphans() {
    int page = PageFile.META_PAGE_COUNT;
    while (page < file.count()) {
      boolean isFree = meta.isFree(page);
      if (!isFree && !visited.get(page) && file.kind(page) == DataFileCheck.LEAF) {
        readRows(page, /* hasChecksums= */ true, meta.isFreeListIntact());
      }
      page += isFree || !meta.isFreeListIntact() ? 1 : file.span(page);
    }
  }

  private void readRows(int pageNumber, boolean hasChecksums, boolean isCurrent) {
    TreePage leaf =
        new TreePage(file.page(pageNumber), /* isLeaf= */ true, /* areKeysNumbers= */ false);
    isTreeIntact &= isCurrent;
    // With a damaged count, the page's unused slots may point to rows that were removed.
    boolean isTrusted = isCurrent && isFilled(leaf);
    Set<RecordKey> seen = new HashSet<>();
    long count = isFilled(leaf) ? leaf.count() : leaf.bytes().byteSize() / MIN_ENTRY_BYTES;
    for (int i = 0; i < count; i++) {
      readRow(leaf, i, hasChecksums, seen)
          .ifPresent(isTrusted ? sink::intact : sink::possiblyOutdated);
    }
    foundRows += seen.size();
  }

  private static boolean isFilled(TreePage leaf) {
    try {
      return leaf.isFilled();
    } catch (IndexOutOfBoundsException _) {
      return false;
    }
  }

  private Optional<ExportedRecord> readRow(
      TreePage leaf, int index, boolean hasChecksums, Set<RecordKey> seen) {
    RowKey key;
    RecordKey name;
    ByteBuffer row;
    try {
      ByteBuffer value = file.value(leaf, index).asByteBuffer();
      key = RowKey.ofEitherTable(LongKeys.restore(leaf.key(index), value));
      name = key.decode();
      row = LongKeys.row(key.content(), value);
    } catch (IndexOutOfBoundsException | IllegalArgumentException | MalformedMessageException _) {
      return Optional.empty(); // readAll() reports it as a lost record with an unknown key.
    }
    if (!seen.add(name)) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          new ExportedRecord(
              name, hasChecksums ? CheckedRow.decode(key, row) : RowCodec.decode(row)));
    } catch (StoreException | MalformedMessageException _) {
      sink.lost(name);
      return Optional.empty();
    }
  }
}
