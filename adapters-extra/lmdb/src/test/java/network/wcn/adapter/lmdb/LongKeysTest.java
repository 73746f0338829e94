package network.wcn.adapter.lmdb;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.port.storage.Merge;
import network.wcn.port.storage.PositionRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replicas on other engines hold longer keys than LMDB, and name them as the end of a page. */
final class LongKeysTest {
  private static final long NOW = 1_760_000_000;
  private static final MapKey MAP =
      new MapKey(new Namespace(OperatorId.ZERO, 1), Bytes.utf8("map"));

  @Test
  void aWalkCanBeginBehindAKeyThatIsTooLongForLmdb(@TempDir Path directory) {
    RecordKey before = MAP.field(Bytes.wrap(new byte[1]));
    RecordKey behind = MAP.field(Bytes.wrap(new byte[129]));
    Bytes tooLong = Bytes.wrap(new byte[4 * 128]);
    StoredRecord value =
        StoredRecord.value(
            Bytes.empty(), new Expiration(NOW + 60), new RecordVersion(NOW * 1_000_000));
    try (LmdbRecordStore store =
        LmdbRecordStore.open(
            directory.resolve("db"), LmdbSettings.DEFAULT, () -> NOW * 1_000_000)) {
      store.apply(List.of(new Merge(before, value), new Merge(behind, value)));

      List<RecordKey> exported = new ArrayList<>();
      store
          .export(PositionRange.ALL, Optional.of(MAP.field(tooLong)))
          .forEach(row -> exported.add(row.key()));
      List<RecordKey> walked = new ArrayList<>();
      store.visitMap(MAP, Optional.of(tooLong), (field, _, _, _) -> walked.add(MAP.field(field)));

      assertEquals(List.of(behind), exported);
      assertEquals(List.of(behind), walked);
    }
  }
}
