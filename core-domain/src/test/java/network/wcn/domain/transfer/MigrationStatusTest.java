package network.wcn.domain.transfer;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import java.util.OptionalLong;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.RequestTrailer;
import network.wcn.domain.replication.StorageRequest;
import org.junit.jupiter.api.Test;

class MigrationStatusTest {
  @Test
  void readsAndRepairsDoNotWaitForTheFirstWrites() {
    RecordKey key = new RecordKey.Single(Namespace.SHARED, Bytes.utf8("key"));
    Operation.Del del = new Operation.Del(key, new RecordVersion(1));
    RequestTrailer repair = new RequestTrailer.Repair(del.incoming().orElseThrow().header());

    assertTrue(MigrationStatus.Writes.mustWait(StorageRequest.ofClient(del)));
    assertFalse(MigrationStatus.Writes.mustWait(StorageRequest.ofClient(new Operation.Get(key))));
    assertFalse(
        MigrationStatus.Writes.mustWait(
            new StorageRequest(del, OptionalLong.of(0), Optional.of(repair))));
  }
}
