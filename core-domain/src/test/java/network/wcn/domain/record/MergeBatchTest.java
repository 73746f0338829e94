package network.wcn.domain.record;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.wcn.domain.Bytes;
import org.junit.jupiter.api.Test;

class MergeBatchTest {
  private static final StoredRecord VALUE = value("b", 5);

  /** Records that are older and newer than {@link #VALUE}, and of the same version. */
  private static final List<StoredRecord> RECORDS =
      List.of(
          value("old", 1),
          value("a", 5),
          VALUE,
          value("new", 9),
          StoredRecord.tombstone(new RecordVersion(5)),
          StoredRecord.tombstone(new RecordVersion(7)),
          StoredRecord.bareExpiration(new Expiration(900), new RecordVersion(8)));

  private static final class Engine implements MergeBatch.Stored<String> {
    final Map<String, StoredRecord> records = new LinkedHashMap<>();
    int headerReads;
    int valueReads;

    @Override
    public Optional<RecordHeader> readHeader(String key) {
      headerReads++;
      return Optional.ofNullable(records.get(key)).map(StoredRecord::header);
    }

    @Override
    public Optional<StoredRecord> read(String key) {
      valueReads++;
      return Optional.ofNullable(records.get(key));
    }
  }

  private final Engine engine = new Engine();

  private static StoredRecord value(String text, long version) {
    return StoredRecord.value(Bytes.utf8(text), new Expiration(100), new RecordVersion(version));
  }

  @Test
  void aBatchStoresWhatSingleMergesWouldAndTellsWhichChangedAnything() {
    for (StoredRecord stored : RECORDS) {
      for (StoredRecord first : RECORDS) {
        for (StoredRecord second : RECORDS) {
          engine.records.put("key", stored);
          MergeBatch<String> batch = new MergeBatch<>(engine);
          StoredRecord between = stored.merge(first);
          StoredRecord expected = between.merge(second);

          assertEquals(!between.equals(stored), batch.merge("key", first));
          assertEquals(!expected.equals(between), batch.merge("key", second));
          assertEquals(expected.equals(stored) ? 0 : 1, batch.changes());
          batch.forEachChange(engine.records::put);
          assertEquals(expected, engine.records.get("key"));
        }
      }
    }
  }

  @Test
  void onlyChangesAreWrittenInTheOrderInWhichTheirKeysCameFirst() {
    engine.records.put("same", VALUE);
    MergeBatch<String> batch = new MergeBatch<>(engine);
    assertTrue(batch.merge("z", VALUE));
    assertFalse(batch.merge("same", VALUE));
    assertTrue(batch.merge("a", VALUE));
    assertTrue(batch.merge("z", value("new", 9)));

    List<String> written = new ArrayList<>();
    batch.forEachChange((key, _) -> written.add(key));
    assertEquals(List.of("z", "a"), written);
    assertEquals(3, engine.headerReads);
  }

  @Test
  void aStoredValueIsNotReadIfHeadersDecide() {
    engine.records.put("key", VALUE);
    MergeBatch<String> batch = new MergeBatch<>(engine);

    assertFalse(batch.merge("key", value("old", 1)));
    assertTrue(batch.merge("key", value("new", 9)));
    assertEquals(0, engine.valueReads);
  }
}
