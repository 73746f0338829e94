package network.wcn.simulator.workload;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import network.wcn.domain.Bytes;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import org.junit.jupiter.api.Test;

class RecordHistoryTest {
  private static final History.Window NOW = new History.Window(100, 100);
  private static final RecordHeader RENEWAL =
      StoredRecord.bareExpiration(new Expiration(900), new RecordVersion(20)).header();

  private final RecordHistory history = new RecordHistory();

  private static StoredRecord value(String text, long expiresAt) {
    return StoredRecord.value(Bytes.utf8(text), new Expiration(expiresAt), new RecordVersion(10));
  }

  private boolean mayShowRenewed(String text) {
    LiveRecord seen = new LiveRecord(Bytes.utf8(text), RENEWAL.expiration(), RENEWAL.version());
    return history.stateOf(seen, history.known(), NOW).isPresent();
  }

  /** Of values with one version, that which expires first wins. */
  @Test
  void aTtlChangeMayFindAValueThatWinsATieButNoneThatHasLostIt() {
    StoredRecord acknowledged = value("b", 500);
    history.issue(value("a", 400));
    history.issue(acknowledged);
    history.issue(value("c", 600));
    history.acknowledge(acknowledged);

    history.issueTtlChange(RENEWAL, history.known(), NOW);
    history.acknowledgeTtlChange(RENEWAL, acknowledged);

    assertTrue(mayShowRenewed("a"));
    assertTrue(mayShowRenewed("b"));
    assertFalse(mayShowRenewed("c"));
  }
}
