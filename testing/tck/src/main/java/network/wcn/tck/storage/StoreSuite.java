package network.wcn.tck.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.StoredRecord;
import network.wcn.port.storage.Merge;
import network.wcn.port.storage.MergeResult;
import network.wcn.port.storage.RecordStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test of a storage engine a new database. Base class of the storage tests. */
abstract class StoreSuite {
  static final MergeResult STORED = MergeResult.Stored.INSTANCE;
  static final MergeResult UNCHANGED = MergeResult.Unchanged.INSTANCE;

  private final StoreFactory factory;
  final SettableClock clock = new SettableClock(Arbitraries.NOW);

  @TempDir Path directory; // set by JUnit, as is the store

  RecordStore store;

  StoreSuite(StoreFactory factory) {
    this.factory = factory;
  }

  @BeforeEach
  final void openStore() {
    store = open("store");
  }

  @AfterEach
  final void closeStore() {
    store.close();
  }

  RecordStore open(String name) {
    return factory.open(directory.resolve(name), clock);
  }

  void reopen() {
    store.close();
    store = open("store");
  }

  List<MergeResult> apply(RecordKey key, StoredRecord... writes) {
    return store.apply(Arrays.stream(writes).map(write -> new Merge(key, write)).toList());
  }

  /** A field as a visitor saw it. */
  record SeenField(Bytes field, StoredRecord record) {}

  List<SeenField> fields(MapKey map, Optional<Bytes> after, int atMost) {
    List<SeenField> seen = new ArrayList<>();
    store.visitMap(
        map,
        after,
        (field, header, payloadSize, payload) -> {
          StoredRecord row = new StoredRecord(header, payload.get());
          assertEquals(payloadSize, row.payload().size());
          seen.add(new SeenField(field, row));
          return seen.size() < atMost;
        });
    return seen;
  }

  List<SeenField> fields(MapKey map) {
    return fields(map, Optional.empty(), Integer.MAX_VALUE);
  }
}
