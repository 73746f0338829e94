package network.wcn.domain.record;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.keyspace.KeyPosition;
import org.junit.jupiter.api.Test;

class RecordOrderTest {
  private static final Bytes KEY = Bytes.utf8("key");
  private static final Namespace FIRST = new Namespace(OperatorId.ZERO, 1);
  private static final Namespace SECOND = new Namespace(OperatorId.ZERO, 2);

  private static void assertAscending(List<RecordKey> keys) {
    for (int i = 0; i < keys.size(); i++) {
      for (int j = 0; j < keys.size(); j++) {
        assertEquals(
            Integer.compare(i, j),
            Integer.signum(RecordOrder.INSTANCE.compare(keys.get(i), keys.get(j))));
      }
    }
  }

  @Test
  void keysAreInTheOrderOfTheirPositionsWhateverTheirSizeAndNamespace() {
    assertAscending(
        IntStream.range(0, 12)
            .<RecordKey>mapToObj(
                n -> new RecordKey.Single(n % 2 == 0 ? FIRST : SECOND, Bytes.utf8("k".repeat(n))))
            .sorted(Comparator.comparing(key -> KeyPosition.of(key.key()), Long::compareUnsigned))
            .toList());
  }

  @Test
  void ofOneKeySingleRecordsComeFirstAndThenTheFieldsOfEachNamespace() {
    assertAscending(
        List.of(
            new RecordKey.Single(FIRST, KEY),
            new RecordKey.Single(SECOND, KEY),
            new RecordKey.Field(FIRST, KEY, Bytes.utf8("a")),
            new RecordKey.Field(FIRST, KEY, Bytes.utf8("b")),
            new RecordKey.Field(SECOND, KEY, Bytes.utf8("a"))));
  }

  @Test
  void theSizeOfAPlaceIsThatOfKeyAndField() {
    assertEquals(3, new RecordKey.Single(FIRST, KEY).sizeBytes());
    assertEquals(8, new RecordKey.Field(FIRST, KEY, Bytes.utf8("field")).sizeBytes());
  }
}
