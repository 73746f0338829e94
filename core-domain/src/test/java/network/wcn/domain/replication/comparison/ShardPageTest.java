package network.wcn.domain.replication.comparison;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import org.junit.jupiter.api.Test;

/** The records of these pages are fields of one map. */
class ShardPageTest {
  private static final long NOW = 1_800_000_000;
  private static final MapKey MAP = new MapKey(Namespace.SHARED, Bytes.empty());
  private static final RecordVersion VERSION = new RecordVersion(NOW * 1_000_000);
  private static final StoredRecord LIVE = value("value", NOW + 60);

  private static StoredRecord value(String text, long expiration) {
    return StoredRecord.value(Bytes.utf8(text), new Expiration(expiration), VERSION);
  }

  private static RecordKey key(int number) {
    return MAP.field(Bytes.of((byte) number));
  }

  private static ShardPage.Builder builder(Optional<RecordKey> after, int limit) {
    return new ShardPage.Builder(new ShardPage.Request(new ShardId(0), after, limit, true, NOW));
  }

  private static List<RecordKey> keys(ShardPage page) {
    return page.records().stream().map(ShardPage.Entry::key).toList();
  }

  private static ShardPage pageOf(StoredRecord record) {
    ShardPage.Builder page = builder(Optional.empty(), 9);
    assertTrue(page.add(key(0), record));
    return page.build();
  }

  @Test
  void aPageBeginsBehindItsCursorAndEndsAtItsLimit() {
    ShardPage.Builder page = builder(Optional.of(key(1)), 2);
    IntStream.range(0, 4).forEach(number -> assertTrue(page.add(key(number), LIVE)));

    assertFalse(page.add(key(4), LIVE));
    assertEquals(List.of(key(2), key(3)), keys(page.build()));
    assertEquals(Optional.of(key(3)), page.build().coveredUntil());
  }

  @Test
  void onlyLiveValuesOfOneVersionAreToldApart() {
    ShardPage other = pageOf(value("other", NOW + 60));

    assertNotEquals(pageOf(LIVE).hash(), other.hash());
    assertNotEquals(pageOf(LIVE).records(), other.records());
    assertEquals(pageOf(value("value", NOW)), pageOf(value("other", NOW)));
  }

  @Test
  void aDeletionThatMayBeForgottenIsLeftOut() {
    assertEquals(List.of(), keys(pageOf(StoredRecord.tombstone(new RecordVersion(1)))));
  }

  @Test
  void aKeyOfMoreThanOneMiBIsLeftOutAndAPageEndsAfterFourMiBOfKeys() {
    RecordKey largest = MAP.field(Bytes.wrap(new byte[1 << 20]));
    ShardPage.Builder page = builder(Optional.empty(), 99);
    assertTrue(page.add(MAP.field(Bytes.wrap(new byte[(1 << 20) + 1])), LIVE));
    IntStream.range(0, 5).forEach(_ -> assertTrue(page.add(largest, LIVE)));

    assertFalse(page.add(largest, LIVE));
    assertEquals(5, page.build().records().size());
  }
}
