package network.wcn.domain.repair;

import static org.assertj.core.api.Assertions.assertThat;

import network.wcn.domain.Bytes;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.StoredRecord;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Replica C holds what the reference makes of a TTL change after a missed write. */
class DisputedRecordsTest {
  private final ThreeReplicas replicas = new ThreeReplicas();

  @ParameterizedTest
  @CsvSource({"TOMBSTONE, ''", "VALUE, zzz stale"})
  void fullRepairSpreadsNoRecordThatTheMajorityOutvotes(PayloadKind kind, String payload) {
    RecordKey key = ThreeReplicas.key(1);
    StoredRecord acknowledged = replicas.value();
    RecordHeader header = acknowledged.header();
    replicas.write(key, acknowledged);
    replicas.c.records.put(
        key,
        new StoredRecord(
            new RecordHeader(kind, header.version(), header.expiration(), header.version()),
            Bytes.utf8(payload)));

    replicas.settle();

    assertThat(replicas.a.records).containsEntry(key, acknowledged);
    assertThat(replicas.b.records).containsEntry(key, acknowledged);
    assertThat(replicas.c.catchUp()).isNotEqualTo(CatchUp.COMPLETE);
  }
}
