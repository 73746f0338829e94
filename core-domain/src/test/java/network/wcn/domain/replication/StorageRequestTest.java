package network.wcn.domain.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import org.junit.jupiter.api.Test;

class StorageRequestTest {
  private static final RecordKey KEY = new RecordKey.Single(Namespace.SHARED, Bytes.utf8("key"));
  private static final Bytes VALUE = Bytes.utf8("value");
  private static final Expiration EXPIRATION = new Expiration(1_000);
  private static final RecordVersion WRITTEN = new RecordVersion(5);
  private static final RecordVersion CHANGED = new RecordVersion(9);
  private static final Operation.Set SET = new Operation.Set(KEY, VALUE, EXPIRATION, CHANGED);

  private static Optional<StoredRecord> repaired(Operation write, RecordHeader header) {
    return new StorageRequest(
            write, OptionalLong.of(0), Optional.of(new RequestTrailer.Repair(header)))
        .incoming();
  }

  @Test
  void onlyAWriteBringsARecord() {
    assertEquals(SET.incoming(), StorageRequest.ofClient(SET).incoming());
    assertEquals(Optional.empty(), StorageRequest.ofClient(new Operation.Get(KEY)).incoming());
  }

  @Test
  void aRepairAddsWhatItsOperationCannotSay() {
    var value = new RecordHeader(PayloadKind.VALUE, WRITTEN, EXPIRATION, CHANGED);
    var deletion = new RecordHeader(PayloadKind.TOMBSTONE, WRITTEN, EXPIRATION, CHANGED);

    assertEquals(Optional.of(new StoredRecord(value, VALUE)), repaired(SET, value));
    assertEquals(
        Optional.of(new StoredRecord(deletion, Bytes.empty())),
        repaired(new Operation.Del(KEY, CHANGED), deletion));
  }

  @Test
  void aRepairThatContradictsItsOperationDoesNotCount() {
    for (RecordHeader other :
        List.of(
            new RecordHeader(PayloadKind.TOMBSTONE, WRITTEN, EXPIRATION, CHANGED),
            new RecordHeader(PayloadKind.VALUE, WRITTEN, new Expiration(2_000), CHANGED),
            new RecordHeader(PayloadKind.VALUE, WRITTEN, EXPIRATION, WRITTEN))) {
      assertEquals(SET.incoming(), repaired(SET, other));
    }
  }
}
