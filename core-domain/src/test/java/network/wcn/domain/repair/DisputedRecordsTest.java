package network.wcn.domain.repair;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.Retention;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replica.ReferenceOrigin;
import org.junit.jupiter.api.Test;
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

  @Test
  void aLaterTtlChangeDoesNotLetTheOutvotedValueSpread() {
    RecordKey key = ThreeReplicas.key(1);
    StoredRecord written = replicas.value();
    StoredRecord stale = new StoredRecord(replicas.value().header(), Bytes.utf8("stale"));
    StoredRecord renewed =
        written.merge(StoredRecord.bareExpiration(Expiration.NEVER, replicas.version()));
    replicas.write(key, renewed);
    replicas.c.records.put(key, stale);
    replicas.c.origin = ReferenceOrigin.of(ShardSet.ALL, replicas.now);
    replicas.c.gc.noteOrigin(replicas.c.origin, replicas.now);

    replicas.settle();

    assertThat(replicas.a.records).containsEntry(key, renewed);
    assertThat(replicas.b.records).containsEntry(key, renewed);
  }

  @Test
  void aReplicaThatHasMissedALaterTtlChangeAsksForAVoteToo() {
    StoredRecord own = replicas.value();
    RecordHeader header = own.header();
    long now = header.version().unixSeconds();
    StoredRecord stale =
        new StoredRecord(header, Bytes.utf8("zzz stale"))
            .merge(
                StoredRecord.bareExpiration(
                    header.expiration(), new RecordVersion(header.version().micros() + 1)));

    assertThat(
            new RecordRepair(now, now, /* hasOrigin= */ true)
                .needOf(ThreeReplicas.key(1), Optional.of(own), stale, now))
        .isEqualTo(RecordRepair.Need.VOTE);
  }

  /** A third replica may have both the value and its renewal. */
  @ParameterizedTest
  @CsvSource({"true, 3600, VOTE", "false, 3600, VOTE", "true, -60, MERGE", "false, -60, MERGE"})
  void anExpiredCopyAndARenewalWithoutItsValueAreMergedOnlyAfterAVote(
      boolean isOwnCopyExpired, long ttlSeconds, RecordRepair.Need expected) {
    RecordHeader value =
        StoredRecord.value(Bytes.utf8("a"), new Expiration(replicas.now + 60), replicas.version())
            .header();
    StoredRecord expired = new StoredRecord(Retention.withoutPayload(value), Bytes.empty());
    long now = replicas.now + 7_200;
    StoredRecord renewal =
        StoredRecord.bareExpiration(new Expiration(now + ttlSeconds), replicas.version());

    RecordRepair.Need need =
        new RecordRepair(now, now, /* hasOrigin= */ false)
            .needOf(
                new RecordKey.Single(Namespace.SHARED, Bytes.utf8("key")),
                Optional.of(isOwnCopyExpired ? expired : renewal),
                isOwnCopyExpired ? renewal : expired,
                now);

    assertThat(need).isEqualTo(expected);
  }

  @Test
  void aRenewedValueDoesNotSpreadToReplicasThatHavePurgedItsTombstone() {
    RecordKey key = ThreeReplicas.key(1);
    replicas.c.records.put(key, replicas.value());
    replicas.c.origin = ReferenceOrigin.of(ShardSet.ALL, replicas.now);
    replicas.c.gc.noteOrigin(replicas.c.origin, replicas.now);

    replicas.settle();

    assertThat(replicas.a.records).doesNotContainKey(key);
    assertThat(replicas.b.records).doesNotContainKey(key);
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void aStaleValueDoesNotSpreadAfterAnOutageOnItsFirstDay(boolean isRestarted) {
    RecordKey key = ThreeReplicas.key(1);
    replicas.write(key, replicas.value());
    ThreeReplicas.Member c = replicas.c;
    c.records.put(key, new StoredRecord(replicas.value().header(), Bytes.utf8("stale")));
    c.origin = ReferenceOrigin.of(ShardSet.ALL, replicas.now);
    c.gc.noteOrigin(c.origin, replicas.now);
    replicas.settle();

    c.isUp = false;
    replicas.write(key, StoredRecord.bareExpiration(Expiration.NEVER, replicas.version()));
    StoredRecord renewed = replicas.a.records.get(key);
    replicas.passDays(2);
    if (isRestarted) {
      c.restart();
    }
    c.isUp = true;
    c.gc.noteOrigin(c.gc.renewed(c.origin, replicas.now), replicas.now);
    replicas.settle();

    assertThat(replicas.a.records).containsEntry(key, renewed);
    assertThat(replicas.b.records).containsEntry(key, renewed);
  }

  @Test
  void anOriginEndsForGoodAfterADayOfRepairs() {
    ThreeReplicas.Member c = replicas.c;
    c.origin = ReferenceOrigin.of(ShardSet.ALL, replicas.now);
    for (int hour = 0; hour < 25; hour++) {
      replicas.settle();
      replicas.now += 3_600;
    }
    assertThat(c.origin.isRecent(replicas.now)).isFalse();

    replicas.passDays(2);
    c.restart();
    replicas.settle();

    assertThat(c.origin.isRecent(replicas.now)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"0", "2"})
  void aStaleValueDoesNotSpreadAfterDaysBehindNodesOfTheReference(int daysStopped) {
    RecordKey key = ThreeReplicas.key(1);
    StoredRecord written = replicas.value();
    replicas.write(key, written);
    ThreeReplicas.Member c = replicas.c;
    c.records.put(key, new StoredRecord(replicas.value().header(), Bytes.utf8("stale")));
    c.origin = ReferenceOrigin.of(ShardSet.ALL, replicas.now);
    replicas.write(key, StoredRecord.bareExpiration(Expiration.NEVER, replicas.version()));
    StoredRecord renewed = replicas.a.records.get(key);

    replicas.now += daysStopped * ThreeReplicas.DAY;
    for (long uptime = 0; uptime < 2 * ThreeReplicas.DAY; uptime += 300) {
      replicas.now += 300;
      var _ = c.gc.tick(uptime, replicas.now, replicas.now, c.health);
      c.origin = c.gc.renewed(c.origin, replicas.now);
      c.gc.noteOrigin(c.origin, replicas.now);
    }
    c.restart();
    replicas.settle();

    assertThat(replicas.a.records).containsEntry(key, renewed);
    assertThat(replicas.b.records).containsEntry(key, renewed);
  }
}
