package network.wcn.domain.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import org.junit.jupiter.api.Test;

class OperationTest {
  private static final Namespace NAMESPACE = Namespace.SHARED;
  private static final Bytes KEY = Bytes.utf8("key");
  private static final Bytes VALUE = Bytes.utf8("value");
  private static final Expiration EXPIRATION = new Expiration(1_000);
  private static final RecordVersion VERSION = new RecordVersion(7);

  @Test
  void aMapAndItsFieldsHaveTheKeyThatDecidesTheirShard() {
    MapKey map = new MapKey(NAMESPACE, KEY);
    for (Operation operation :
        List.of(new Operation.HCard(map), new Operation.Get(map.field(Bytes.utf8("field"))))) {
      assertEquals(NAMESPACE, operation.namespace());
      assertEquals(KEY, operation.key());
    }
  }

  @Test
  void eachKindOfWriteBringsItsKindOfRecord() {
    assertEquals(
        Optional.of(StoredRecord.value(VALUE, EXPIRATION, VERSION)),
        new Operation.Set(NAMESPACE, KEY, VALUE, EXPIRATION, VERSION).incoming());
    assertEquals(
        Optional.of(StoredRecord.tombstone(VERSION)),
        new Operation.Del(NAMESPACE, KEY, VERSION).incoming());
    assertEquals(
        Optional.of(StoredRecord.bareExpiration(EXPIRATION, VERSION)),
        new Operation.SetExp(NAMESPACE, KEY, EXPIRATION, VERSION).incoming());
  }

  @Test
  void aWriteOfVersionZeroNeverTakesEffect() {
    assertEquals(
        Optional.empty(), new Operation.Del(NAMESPACE, KEY, new RecordVersion(0)).incoming());
  }

  @Test
  void clientsSeeOnlyLiveRecords() {
    StoredRecord value = StoredRecord.value(VALUE, EXPIRATION, VERSION);

    assertEquals(
        Optional.of(new LiveRecord(VALUE, EXPIRATION, VERSION)), LiveRecord.of(value, 999));
    assertEquals(Optional.empty(), LiveRecord.of(value, 1_001));
    assertEquals(Optional.empty(), LiveRecord.of(StoredRecord.tombstone(VERSION), 0));
  }
}
