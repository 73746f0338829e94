package network.wcn.domain.handler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.FieldVisitor;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordReader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that a scan shows the fields that earlier writes of the same batch have changed. */
class BatchReaderTest {
  private static final MapKey MAP = new MapKey(Namespace.SHARED, Bytes.utf8("map"));

  private static StoredRecord value(String text) {
    return StoredRecord.value(Bytes.utf8(text), Expiration.NEVER, new RecordVersion(1));
  }

  /** Has the fields b and d. */
  private static final class Stored implements RecordReader {
    @Override
    public Optional<StoredRecord> read(RecordKey key) {
      return Optional.empty();
    }

    @Override
    public Optional<RecordHeader> readHeader(RecordKey key) {
      throw new AssertionError(key);
    }

    @Override
    public void visitMap(MapKey map, Optional<Bytes> after, FieldVisitor visitor) {
      StoredRecord old = value("old");
      boolean _ =
          Stream.of("b", "d")
              .allMatch(name -> visitor.visit(Bytes.utf8(name), old.header(), 3, old::payload));
    }
  }

  @ParameterizedTest
  @CsvSource({"9, a=new b=old c=new d=new e=new", "3, a=new b=old c=new", "2, a=new b=old"})
  void changedFieldsAppearInOrderUntilTheVisitorStops(int limit, String expected) {
    BatchReader batch = new BatchReader(new Stored());
    Stream.of("e", "c", "d", "a")
        .forEach(name -> batch.add(MAP.field(Bytes.utf8(name)), value("new")));
    batch.add(
        new MapKey(Namespace.SHARED, Bytes.utf8("other")).field(Bytes.utf8("b")), value("new"));
    List<String> seen = new ArrayList<>();

    batch.visitMap(
        MAP,
        Optional.empty(),
        (name, _, _, payload) -> {
          seen.add(name.toUtf8() + "=" + payload.get().toUtf8());
          return seen.size() < limit;
        });

    assertEquals(expected, String.join(" ", seen));
  }
}
