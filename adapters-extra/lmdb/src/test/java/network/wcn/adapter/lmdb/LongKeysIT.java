package network.wcn.adapter.lmdb;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.FieldOrder;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.port.storage.ExportCursor;
import network.wcn.port.storage.Merge;
import network.wcn.port.storage.MergeResult;
import network.wcn.port.storage.PositionRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keys on both sides of LMDB's limit. */
class LongKeysIT {
  private static final long NOW = 1_800_000_000;
  private static final MapKey MAP = new MapKey(Namespace.SHARED, Bytes.utf8("map"));

  @TempDir private Path directory;

  private LmdbRecordStore open() {
    return LmdbRecordStore.open(
        directory.resolve("db"), LmdbSettings.DEFAULT, () -> NOW * 1_000_000);
  }

  private static StoredRecord record(Bytes field, long expiration) {
    return StoredRecord.value(
        field, new Expiration(expiration), new RecordVersion((expiration - 60) * 1_000_000));
  }

  @Test
  void fieldsThatDifferOnlyAtTheirEndsStayInOrderThroughASweepAndARestart() {
    List<Bytes> fields = new ArrayList<>();
    try (LmdbRecordStore store = open()) {
      for (int size : List.of(5, 440, 441, 472, 473, 600, 20_000)) {
        for (char end = 'a'; end < 'g'; end++) {
          Bytes field = Bytes.utf8("x".repeat(size - 1) + end);
          boolean isLive = end != 'c';
          assertEquals(
              List.of(MergeResult.of(true)),
              store.apply(
                  List.of(
                      new Merge(
                          MAP.field(field), record(field, isLive ? NOW + 60 : NOW - 9 * 86_400)))));
          if (isLive) {
            fields.add(field);
          }
        }
      }
      store.purge();
    }
    fields.sort(FieldOrder.INSTANCE);

    try (LmdbRecordStore store = open()) {
      for (int i = 0; i < fields.size(); i++) {
        List<Bytes> rest = new ArrayList<>();
        store.visitMap(
            MAP,
            Optional.of(fields.get(i)),
            (field, _, _, payload) -> rest.add(field) && payload.get().equals(field));
        assertEquals(fields.size() - i - 1, rest.size());
        assertEquals(fields.subList(i + 1, fields.size()), rest);
        try (ExportCursor export =
            store.export(PositionRange.ALL, Optional.of(MAP.field(fields.get(i))))) {
          assertEquals(MAP.field(fields.get(i)), export.next().orElseThrow().key());
        }
      }
    }
  }

  @Test
  void aLongKeyOfFormat1IsRead() {
    Bytes stored =
        Bytes.fromHex(
            "00".repeat(479) + "076a27c79e5ace2a3d47f9dd2e83e4ff6ea8872b3c2218f66c92b89b55f36560");
    ByteBuffer value =
        ByteBuffer.wrap(
            Bytes.fromHex("ff".repeat(25) + "00000021" + "00".repeat(33) + "abcd").toArray());

    byte[] key = LongKeys.restore(stored.toArray(), value);

    assertEquals(Bytes.wrap(new byte[512]), Bytes.wrap(key));
    assertEquals(Bytes.fromHex("abcd"), Bytes.of(LongKeys.row(key, value)));
  }
}
