package network.wcn.tck.storage;

import static network.wcn.tck.storage.Arbitraries.map;
import static network.wcn.tck.storage.Arbitraries.namespace;
import static network.wcn.tck.storage.Arbitraries.single;
import static network.wcn.tck.storage.Arbitraries.tombstone;
import static network.wcn.tck.storage.Arbitraries.value;
import static network.wcn.tck.storage.StoreAssertions.assertFault;
import static network.wcn.tck.storage.StoreAssertions.recordsOf;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import network.wcn.domain.Bytes;
import network.wcn.domain.keyspace.KeyPosition;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.StoredRecord;
import network.wcn.port.storage.ExportCursor;
import network.wcn.port.storage.ExportedRecord;
import network.wcn.port.storage.Merge;
import network.wcn.port.storage.PositionRange;
import network.wcn.port.storage.RecordStore;
import network.wcn.port.storage.StoreException;
import org.junit.jupiter.api.Test;

/** Tests that a storage engine exports and imports ranges of records, as migrations need it. */
public abstract class ExportSuite extends StoreSuite {
  protected ExportSuite(StoreFactory factory) {
    super(factory);
  }

  private static ExportedRecord row(RecordKey key, StoredRecord record) {
    return new ExportedRecord(key, record);
  }

  /** Records of all kinds under single keys and fields of two namespaces, in the export's order. */
  private static List<ExportedRecord> rowsInOrder() {
    List<ExportedRecord> rows = new ArrayList<>();
    List<StoredRecord> records = Arbitraries.conflicts();
    for (int i = 0; i < 60; i++) {
      Bytes key = Bytes.utf8("key" + i / 2);
      StoredRecord record = records.get(i % records.size());
      rows.add(row(new RecordKey.Single(namespace(i % 2), key), record));
      for (int size : new int[] {0, 1, 127, 128, 129, 256}) {
        Bytes field = Bytes.wrap(new byte[size]);
        rows.add(row(new RecordKey.Field(namespace(i % 2), key, field), record));
      }
    }
    rows.sort(Comparator.comparing(row -> SortKey.of(row.key())));
    return rows;
  }

  private static void importInto(RecordStore store, List<ExportedRecord> rows) {
    store.apply(rows.stream().map(row -> new Merge(row.key(), row.record())).toList());
  }

  @Test
  void everythingIsExportedInOrderSingleRecordsFirst() {
    List<ExportedRecord> rows = rowsInOrder();
    importInto(store, rows.reversed());
    assertEquals(rows, recordsOf(store));
  }

  @Test
  void bothEndsOfARangeBelongToIt() {
    List<ExportedRecord> rows = rowsInOrder();
    importInto(store, rows);
    List<Long> positions =
        rows.stream().map(ExportSuite::position).sorted(Long::compareUnsigned).toList();
    for (long first : positions.subList(0, 4)) {
      for (long last : positions.subList(positions.size() - 4, positions.size())) {
        assertRange(rows, new PositionRange(first, last));
      }
    }
    for (long position : positions) {
      assertRange(rows, new PositionRange(position, position));
    }
  }

  private void assertRange(List<ExportedRecord> rows, PositionRange range) {
    List<ExportedRecord> expected =
        rows.stream()
            .filter(row -> Long.compareUnsigned(position(row), range.first()) >= 0)
            .filter(row -> Long.compareUnsigned(position(row), range.last()) <= 0)
            .toList();
    assertEquals(expected, recordsOf(store.export(range)));
    for (int i = 0; i < expected.size(); i += 50) {
      Optional<RecordKey> from = Optional.of(expected.get(i).key());
      assertEquals(expected.subList(i, expected.size()), recordsOf(store.export(range, from)));
    }
  }

  private static long position(ExportedRecord row) {
    return KeyPosition.of(row.key().key());
  }

  @Test
  void forgetDeletesOnlyTheGivenRanges() {
    List<ExportedRecord> rows = rowsInOrder();
    importInto(store, rows);
    List<Long> positions =
        rows.stream().map(ExportSuite::position).distinct().sorted(Long::compareUnsigned).toList();
    PositionRange one = new PositionRange(positions.get(3), positions.get(3));
    PositionRange some = new PositionRange(positions.get(10) + 1, positions.get(20));
    PositionRange none = new PositionRange(positions.get(5) + 1, positions.get(5) + 2);

    store.forget(List.of(one, none, some));

    Predicate<ExportedRecord> isLeft =
        row -> !one.contains(position(row)) && !some.contains(position(row));
    assertEquals(rows.stream().filter(isLeft).toList(), recordsOf(store));
    store.forget(List.of(PositionRange.ALL));
    assertEquals(List.of(), recordsOf(store));
    importInto(store, rows);
    assertEquals(rows, recordsOf(store));
  }

  @Test
  void aRangeWithoutRecordsIsEmpty() {
    apply(single("a"), value("v", 100, 1));
    long position = KeyPosition.of(Bytes.utf8("a"));
    assertEquals(List.of(), recordsOf(store.export(new PositionRange(0, position - 1))));
    assertEquals(List.of(), recordsOf(store.export(new PositionRange(position + 1, -1L))));
  }

  @Test
  void anExportReadsASnapshot() {
    List<ExportedRecord> rows = rowsInOrder();
    importInto(store, rows);
    List<ExportedRecord> seen = new ArrayList<>();
    store
        .export(PositionRange.ALL)
        .forEach(row -> {
          seen.add(row);
          apply(row.key(), value("newer", 100, 50));
          apply(single("late" + seen.size()), value("late", 100, 50));
        });
    assertEquals(rows, seen);
  }

  @Test
  void anExportEndsOnceAndStaysEnded() {
    apply(single("a"), value("v", 100, 1));
    try (ExportCursor cursor = store.export(PositionRange.ALL)) {
      cursor.next();
      assertEquals(Optional.empty(), cursor.next());
      assertEquals(Optional.empty(), cursor.next());
    }
  }

  @Test
  void severalExportsCanBeOpenAtOnce() {
    importInto(store, rowsInOrder());
    try (ExportCursor first = store.export(PositionRange.ALL);
        ExportCursor second = store.export(PositionRange.ALL)) {
      for (ExportedRecord row : rowsInOrder()) {
        assertEquals(Optional.of(row), first.next());
        assertEquals(Optional.of(row), second.next());
      }
    }
  }

  @Test
  void aClosedExportThrows() {
    ExportCursor cursor = store.export(PositionRange.ALL);
    cursor.close();
    cursor.close();
    assertFault(StoreException.Kind.CLOSED, cursor::next);
  }

  @Test
  void closingTheStoreFailsItsOpenExports() {
    apply(single("a"), value("v", 100, 1));
    ExportCursor cursor = store.export(PositionRange.ALL);
    store.close();
    assertFault(StoreException.Kind.CLOSED, cursor::next);
    cursor.close();
  }

  @Test
  void anImportedExportIsTheSameDatabase() {
    importInto(store, rowsInOrder());
    try (RecordStore copy = open("copy")) {
      importInto(copy, recordsOf(store));
      assertEquals(recordsOf(store), recordsOf(copy));
    }
  }

  @Test
  void anImportOverNewerRecordsLosesNoneOfThem() {
    RecordKey field = map("m").field(Bytes.utf8("f"));
    List<ExportedRecord> older =
        List.of(row(single("a"), value("old", 900, 1)), row(field, value("old", 900, 1)));
    apply(single("a"), value("new", 100, 2));
    apply(field, tombstone(2));
    importInto(store, older);
    assertEquals(Optional.of(value("new", 100, 2)), store.read(single("a")));
    assertEquals(Optional.of(tombstone(2)), store.read(field));
  }
}
