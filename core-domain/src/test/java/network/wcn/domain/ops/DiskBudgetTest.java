package network.wcn.domain.ops;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskBudgetTest {
  private static final RecordVersion VERSION = new RecordVersion(1);
  private static final RecordKey KEY =
      new RecordKey.Single(new Namespace(OperatorId.ZERO, 7), Bytes.utf8("k"));
  private static final StoredRecord VALUE =
      StoredRecord.value(Bytes.utf8("v"), Expiration.NEVER, VERSION);
  private static final StoredRecord TTL = StoredRecord.bareExpiration(Expiration.NEVER, VERSION);

  @ParameterizedTest
  @CsvSource({
    "128, 0, 0, ALL_WRITES",
    "127, 0, 99, DELETES_AND_TTLS",
    "64, 0, 0, DELETES_AND_TTLS",
    "63, 0, 0, DELETES_OF_STORED_VALUES",
    "16, 0, 15, DELETES_OF_STORED_VALUES",
    "15, 0, 0, NO_WRITES",
    "564, 500, 0, ALL_WRITES",
    "563, 500, 0, DELETES_AND_TTLS",
    "499, 500, 0, DELETES_OF_STORED_VALUES",
    "499, 500, 16, NO_WRITES"
  })
  void valuesStopFirstAndDeletesLast(
      long room, long compaction, long uncompacted, DiskBudget.Level level) {
    assertEquals(level, new DiskBudget(room, compaction, 128).level(uncompacted));
  }

  @Test
  void backupsStopBeforeValues() {
    assertEquals(0, new DiskBudget(192, 0, 128).spareBytes());
  }

  @Test
  void withoutAReserveNothingIsRefused() {
    assertEquals(DiskBudget.Level.ALL_WRITES, new DiskBudget(0, 500, 0).level(0));
  }

  @Test
  void deletesTtlsAndMigrationsMayUseTheReserve() {
    assertTrue(DiskBudget.mayUseReserve(KEY, StoredRecord.tombstone(VERSION)));
    assertTrue(DiskBudget.mayUseReserve(KEY, TTL));
    assertTrue(
        DiskBudget.mayUseReserve(new RecordKey.Single(Namespace.OF_NODES, KEY.key()), VALUE));
  }

  @Test
  void valuesAndBallotsMayNot() {
    assertFalse(DiskBudget.mayUseReserve(KEY, VALUE));
    assertFalse(
        DiskBudget.mayUseReserve(new RecordKey.Single(Namespace.OF_BALLOTS, KEY.key()), TTL));
  }
}
