package network.wcn.domain.repair;

import static network.wcn.domain.repair.ThreeReplicas.key;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.release.NetworkReleases;
import network.wcn.domain.replication.listing.KeyScan;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CatchUpTest {
  private final ThreeReplicas network = new ThreeReplicas();
  private final ThreeReplicas.Member a = network.a;
  private final ThreeReplicas.Member b = network.b;
  private final ThreeReplicas.Member c = network.c;

  @Test
  void aMissedMapOfTwentyThousandFieldsIsFetchedAtOnce() {
    network.settle();
    c.isUp = false;
    StoredRecord value = network.value();
    MapKey map = new MapKey(ThreeReplicas.NAMESPACE, Bytes.utf8("users"));
    IntStream.range(0, 20_000).forEach(i -> network.write(map.field(Bytes.utf8("f" + i)), value));

    c.restart();
    assertThat(c.gc.status().isCaughtUp()).isFalse();
    network.settle();

    assertThat(c.records.size()).isEqualTo(20_000);
    assertThat(c.gc.status().isCaughtUp()).isTrue();
    assertThat(c.gc.status().progress().fetched()).isEqualTo(20_000);
  }

  private static RecordKey longKey(int number) {
    Bytes name = key(number).key().concat(Bytes.wrap(new byte[1 << 20]));
    return number % 2 == 0
        ? new RecordKey.Single(ThreeReplicas.NAMESPACE, name)
        : new RecordKey.Field(ThreeReplicas.NAMESPACE, key(0).key(), name);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, RepairScan.PAGE_RECORDS})
  void missedWritesAndDeletesOfLongKeysAreFetchedAndEndNoPage(int pageRecords) {
    List<RecordKey> bounds = new ArrayList<>();
    for (ThreeReplicas.Member member : network.all) {
      member.pageRecords = pageRecords;
      member.replies =
          reply -> {
            if (reply instanceof RepairReply.Hashes hashes) {
              hashes.cutAt().ifPresent(bounds::add);
            } else if (reply instanceof RepairReply.Rows rows) {
              rows.cutAt().ifPresent(bounds::add);
            }
            return reply;
          };
    }
    network.write(longKey(0), network.value());
    c.isUp = false;
    network.write(longKey(0), StoredRecord.tombstone(network.version()));
    for (int i = 1; i < 6; i++) {
      network.write(key(i), network.value());
      network.write(longKey(i), network.value());
    }

    c.restart();
    network.settle();

    assertThat(c.catchUp()).isEqualTo(CatchUp.COMPLETE);
    assertThat(c.records.values()).containsExactlyElementsOf(a.records.values());
    assertThat(bounds).allMatch(bound -> bound.sizeBytes() < 1 << 20);
  }

  @Test
  void aPeerThatCannotCompareLongKeysDoesNotHoldUpGc() {
    c.replies =
        reply ->
            switch (reply) {
              case RepairReply.Hashes all ->
                  new RepairReply.Hashes(all.sums(), all.records(), all.heldBytes(), all.cutAt());
              case RepairReply.Rows _ -> new RepairReply.Rows(List.of(), false);
              default -> reply;
            };
    network.write(longKey(0), StoredRecord.tombstone(network.version()));

    network.passDays(3);

    assertThat(a.records).isEmpty();
  }

  @Test
  void oneMissedWriteAmongThousandsCostsAFewRows() {
    StoredRecord value = network.value();
    IntStream.range(0, 5_000).forEach(i -> network.write(key(i), value));
    network.settle();
    c.isUp = false;
    network.write(key(7), network.value());

    c.restart();
    network.settle();

    assertThat(c.records.get(key(7))).isEqualTo(a.records.get(key(7)));
    assertThat(a.rowsSent + b.rowsSent).isBetween(1, 40);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 50})
  void replicasThatEachLackSomethingBecomeEqualAtAnyPageSize(int pageRecords) {
    network.all.forEach(member -> member.pageRecords = pageRecords);
    for (int i = 0; i < 60; i++) {
      (i % 10 == 0 ? a : b).records.put(key(i), network.value());
    }

    network.settle();

    assertThat(c.records).hasSize(60).isEqualTo(a.records).isEqualTo(b.records);
  }

  @Test
  void aReplicaThatWasCutOffCatchesUpWithoutARestart() {
    network.settle();
    a.isUp = false;
    b.isUp = false;
    List.of(a, b).forEach(member -> member.records.put(key(1), network.value()));
    network.settle();
    network.settle();
    assertThat(c.gc.status().isCaughtUp()).isFalse();

    a.isUp = true;
    network.settle();

    assertThat(c.records).containsKey(key(1));
    assertThat(c.gc.status().isCaughtUp()).isTrue();
    assertThat(c.gc.status().pendingPeers()).containsExactly(1);
  }

  @Test
  void aPeerOfAnOlderReleaseDoesNotEndTheWaitForAnUpgradedOne() {
    a.replies = _ -> new RepairReply.Unsupported();
    b.replies = _ -> new RepairReply.Failed("busy");
    network.settle();
    assertThat(c.gc.status().isCaughtUp()).isFalse();

    b.replies = reply -> reply;
    network.settle();

    assertThat(c.gc.status().isCaughtUp()).isTrue();
  }

  @Test
  void besideAMajorityThatCannotBeComparedMissedWritesAreUnknown() {
    network.releases = NetworkReleases.NONE;
    List.of(a, b).forEach(member -> member.replies = _ -> new RepairReply.Unsupported());
    network.settle();
    assertThat(c.catchUp()).isEqualTo(CatchUp.UNKNOWN_BESIDE_REFERENCE_PEERS);

    b.replies = reply -> reply;
    network.passDays(1);

    assertThat(c.catchUp()).isEqualTo(CatchUp.COMPLETE);
  }

  @Test
  void aReplicaHasToCatchUpAgainWhenAMigrationEnds() {
    network.settle();

    assertThat(CatchUp.ofFullRepair(c.gc.status(), neighboursOfC(2, true)))
        .isEqualTo(CatchUp.COMPLETE);
    assertThat(CatchUp.ofFullRepair(c.gc.status(), neighboursOfC(2, false)))
        .isEqualTo(CatchUp.RUNNING);
  }

  @Test
  void aFetchUnderAnEarlierKeyspaceDoesNotCountTowardsAMajority() {
    network.releases = NetworkReleases.NONE;
    a.replies = _ -> new RepairReply.Unsupported();
    network.settle();
    b.isUp = false;

    c.driver = new RepairDriver(1, neighboursOfC(2, false));
    c.driver.onViewConfirmed();
    network.settle();

    assertThat(c.catchUp()).isEqualTo(CatchUp.UNKNOWN_BESIDE_REFERENCE_PEERS);
  }

  private static Neighbours neighboursOfC(long keyspaceVersion, boolean isMigrating) {
    return Neighbours.of(
        keyspaceVersion,
        isMigrating,
        ThreeReplicas.KEYSPACE,
        2,
        ShardSet.ALL,
        /* isNative= */ true);
  }

  @Test
  void aDatabaseOfTheReferenceCannotTellWhatItHasMissed() {
    assertThat(CatchUp.ofFullRepair(new RepairReply.Unsupported(), c.driver.neighbours()))
        .isEqualTo(CatchUp.UNKNOWN_IN_REFERENCE_DATABASE);
  }

  @Test
  void aFullDiskIsNotCaughtUpUntilItHasRoomAgain() {
    c.health = DatabaseGc.Health.DISK_FULL;
    a.records.put(key(1), network.value());
    network.settle();
    assertThat(c.gc.status().isCaughtUp()).isFalse();

    c.health = DatabaseGc.Health.OK;
    network.settle();

    assertThat(c.records).containsKey(key(1));
  }

  @Test
  void aReplicaThatRefusesWritesDoesNotStayCaughtUp() {
    c.health = DatabaseGc.Health.DISK_FULL;
    network.settle();

    assertThat(c.gc.status().pendingPeers()).isEmpty();
    assertThat(c.gc.status().isCaughtUp()).isFalse();
  }

  @Test
  void aPeerThatInventsEndlessPagesDoesNotHoldUpTheOthers() {
    MapKey map = new MapKey(ThreeReplicas.NAMESPACE, Bytes.utf8("invented"));
    AtomicInteger pages = new AtomicInteger(100_000);
    a.replies =
        reply ->
            reply instanceof RepairReply.Hashes
                ? new RepairReply.Hashes(
                    Map.of(),
                    1,
                    0,
                    Optional.of(map.field(Bytes.utf8("f" + pages.incrementAndGet()))))
                : reply;
    b.records.put(key(1), network.value());

    network.settle();

    assertThat(c.records).containsKey(key(1));
    assertThat(c.gc.status().pendingPeers()).containsExactly(0);
  }

  @Test
  void aVersionFromAClockThatWasAheadIsFetchedButNotTheHighestPossibleOne() {
    a.records.put(
        key(1),
        StoredRecord.tombstone(
            new RecordVersion((network.now + 3_650 * ThreeReplicas.DAY) * 1_000_000)));
    a.records.put(key(2), StoredRecord.tombstone(new RecordVersion(-1)));

    network.settle();

    assertThat(c.records).containsOnlyKeys(key(1));
  }

  @Test
  void aPeerCannotPlantTheRecordsOfNodes() {
    RecordKey planted = new RecordKey.Single(Namespace.OF_NODES, Bytes.utf8("progress"));
    RepairReply rows =
        new RepairReply.Rows(List.of(new RepairReply.Row(planted, network.value())), false);
    a.records.put(key(1), network.value());
    a.replies = reply -> reply instanceof RepairReply.Rows ? rows : reply;

    network.settle();

    assertThat(a.rowsSent).isPositive();
    assertThat(c.records).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {40, 1_000})
  void scatteredShardsAreReadPageByPageWithoutGaps(int pageRecords) {
    for (int i = 0; i < 100; i++) {
      a.records.put(key(i), network.value());
      a.records.put(
          new RecordKey.Field(ThreeReplicas.NAMESPACE, key(i).key(), Bytes.empty()),
          network.value());
    }
    RepairRange all = RepairRange.allOf(ShardSet.ALL.filter(shard -> shard.index() % 64 < 40));
    RepairScan scan = new RepairScan(KeyScan.Records.of(a.records), pageRecords);
    List<RecordKey> read = new ArrayList<>();

    for (Optional<RepairRange> rest = Optional.of(all); rest.isPresent(); ) {
      RepairReply.Rows page =
          scan.read(
              new RepairRequest.Read(
                  rest.get(), IntStream.range(0, RepairScan.BUCKETS).boxed().toList()));
      page.rows().forEach(row -> read.add(row.key()));
      rest = page.cutAt().map(all::startingAfter);
    }

    assertThat(read)
        .isNotEmpty()
        .isEqualTo(a.records.keySet().stream().filter(all.keys()).sorted(all.order()).toList());
  }
}
