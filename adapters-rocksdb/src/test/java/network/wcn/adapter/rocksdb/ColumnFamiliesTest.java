package network.wcn.adapter.rocksdb;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.storage.Merge;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/** Reads the engine's files with plain RocksDB, as somebody who has the disk would. */
final class ColumnFamiliesTest {
  private static final long NOW = 1_770_000_000L;
  private static final Bytes KEY = Bytes.utf8("key");

  @TempDir Path directory;

  @Tag("plain-storage")
  @Tag("rocksdb")
  @Test
  void recordsAndFieldsLieUnencryptedInAFamilyEach() throws RocksDBException {
    try (RocksRecordStore store =
        RocksRecordStore.open(
            directory, TestSettings.SMALL, () -> NOW * 1_000_000, Metrics.none())) {
      store.apply(
          List.of(
              new Merge(new RecordKey.Single(Namespace.SHARED, KEY), value("of the record")),
              new Merge(new RecordKey.Field(Namespace.SHARED, KEY, KEY), value("of the field"))));
    }

    assertEquals(List.of("of the record"), valuesIn("records"));
    assertEquals(List.of("of the field"), valuesIn("fields"));
  }

  private static StoredRecord value(String text) {
    return StoredRecord.value(
        Bytes.utf8(text), new Expiration(NOW + 60), new RecordVersion(NOW * 1_000_000));
  }

  /** Returns the rows of a column family, without the header before their text. */
  private List<String> valuesIn(String family) throws RocksDBException {
    List<ColumnFamilyDescriptor> families =
        Stream.of("default", family)
            .map(name -> new ColumnFamilyDescriptor(name.getBytes(StandardCharsets.US_ASCII)))
            .toList();
    List<ColumnFamilyHandle> handles = new ArrayList<>();
    List<String> values = new ArrayList<>();
    try (RocksDB rocks =
            RocksDB.openReadOnly(directory.resolve("db").toString(), families, handles);
        RocksIterator rows = rocks.newIterator(handles.getLast())) {
      for (rows.seekToFirst(); rows.isValid(); rows.next()) {
        String row = new String(rows.value(), StandardCharsets.ISO_8859_1);
        values.add(row.replaceFirst("(?s).*(?=of the)", ""));
      }
    }
    return values;
  }
}
