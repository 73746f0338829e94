package network.wcn.domain.replication.coordination;

import static network.wcn.domain.replication.coordination.ReplicaGroup.field;
import static network.wcn.domain.replication.coordination.ReplicaGroup.value;
import static network.wcn.domain.replication.coordination.ReplicaGroup.version;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.RequestTrailer;
import network.wcn.domain.replication.RequestTrailer.Detail;
import network.wcn.domain.replication.StorageResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MapReadCoordinationTest {
  private static final Operation.HCard HCARD =
      new Operation.HCard(new MapKey(ReplicaGroup.NAMESPACE, ReplicaGroup.KEY));

  private static Operation.HScan scan(int count, Optional<String> cursor) {
    return new Operation.HScan(
        new MapKey(ReplicaGroup.NAMESPACE, ReplicaGroup.KEY), count, cursor.map(Bytes::utf8));
  }

  private static ReplicaGroup groupWith(int fields) {
    ReplicaGroup group = new ReplicaGroup();
    for (int i = 0; i < fields; i++) {
      group.store(field("f" + i), value("v" + i, i + 1), 0, 1, 2, 3, 4);
    }
    return group;
  }

  private static List<String> fields(Answer answer) {
    return ((Answer.Page) answer)
        .page().entries().stream().map(entry -> entry.field().toUtf8()).toList();
  }

  @Test
  void aPageCrossesTheNetworkOnceWhileReplicasAgree() {
    ReplicaGroup group = groupWith(5);
    group.begin(scan(3, Optional.empty()));
    group.settle();

    assertEquals(List.of("f0", "f1", "f2"), fields(group.answer()));
    assertTrue(((Answer.Page) group.answer()).page().hasNext());
    long full =
        group.sent().stream()
            .filter(ask ->
                ask.message().trailer().orElseThrow()
                        instanceof RequestTrailer.Page(Detail detail, _, _, _)
                    && detail == Detail.FULL)
            .count();
    assertEquals(1, full);
  }

  @Test
  void aMapThatExceedsAFrameIsCountedAndReadBesideThreeReplicasOfTheReference() {
    VotingReplicas replicas = new VotingReplicas();
    replicas.useCompatibleMode(0, 1, 2);
    StoredRecord large =
        StoredRecord.value(Bytes.wrap(new byte[1 << 20]), Expiration.NEVER, new RecordVersion(1));
    for (int i = 0; i < 9; i++) {
      replicas.store(field("f" + i), large, 0, 1, 2, 3, 4);
    }

    assertEquals(new Answer.Cardinality(9), replicas.answerOf(HCARD));
    assertEquals(
        List.of("f0", "f1", "f2"), fields(replicas.answerOf(scan(1_000, Optional.empty()))));
  }

  @Test
  void threeReplicasThatAgreeAreEnoughForAPage() {
    ReplicaGroup group = groupWith(5);
    group.beginWithThree(scan(3, Optional.empty()));
    group.settle();

    assertEquals(List.of("f0", "f1", "f2"), fields(group.answer()));
    assertEquals(3, group.sent().size());
  }

  @Test
  void theOthersDecideWhereTheFirstReplicasDiffer() {
    ReplicaGroup group = groupWith(2);
    group.store(field("new"), value("v", 9), 0, 2, 3, 4);
    group.beginWithThree(scan(10, Optional.empty()));
    group.deliver(0, 1, 2, 3);

    assertEquals(List.of("f0", "f1", "new"), fields(group.answer()));
  }

  @Test
  void underOverloadSlowReplicasAndAWriteInFlightCostNoFurtherCalls() {
    ReplicaGroup group = groupWith(2);
    group.store(field("new"), value("v", 9), 0, 2, 3, 4);
    group.overload();

    group.beginWithThree(HCARD);
    group.deliver(0, 1, 2);
    group.pass(Duration.ofMillis(200));
    group.settle();

    assertEquals(new Answer.Cardinality(3), group.answer());
    assertEquals(5, group.sent().size());
  }

  @Test
  void aWriteInFlightBesideStoppedReplicasListsNoRemovedFields() {
    ReplicaGroup group = groupWith(2);
    group.kill(3, 4);
    group.store(field("new"), value("v", 9), 0, 1);

    group.begin(scan(10, Optional.empty()));
    group.deliver(0, 1, 2, 3, 4, 0, 1, 2, 3, 4);
    group.store(field("new"), value("v", 9), 2);
    group.settle();

    assertEquals(List.of("f0", "f1", "new"), fields(group.answer()));
    assertEquals(0, listingsOfRemovedFields(group));
  }

  @Test
  void aMissedWriteBesideStoppedReplicasListsTheRemovedFieldsOnlyOnce() {
    ReplicaGroup group = groupWith(2);
    group.kill(3, 4);
    group.store(field("new"), value("v", 9), 0, 1);

    for (int read = 0; read < 3; read++) {
      assertEquals(List.of("f0", "f1", "new"), fields(group.run(scan(10, Optional.empty()))));
    }

    assertEquals(1, listingsOfRemovedFields(group));
  }

  private static long listingsOfRemovedFields(ReplicaGroup group) {
    return group.sent().stream()
        .filter(ask ->
            ask.replica() == 0
                && ask.message().trailer().orElse(null) instanceof RequestTrailer.Page page
                && page.listsDead())
        .count();
  }

  @Test
  void theLastPageSaysSo() {
    ReplicaGroup group = groupWith(5);
    group.begin(scan(3, Optional.of("f2")));
    group.settle();

    assertEquals(List.of("f3", "f4"), fields(group.answer()));
    assertTrue(!((Answer.Page) group.answer()).page().hasNext());
  }

  @Test
  void ifThePreferredReplicaIsDownAnotherBringsThePage() {
    ReplicaGroup group = groupWith(5);
    group.kill(0);
    group.begin(scan(10, Optional.empty()));
    group.settle();

    assertEquals(5, fields(group.answer()).size());
  }

  @Test
  void ofTwoValuesOfOneVersionAPageShowsTheAcknowledgedOne() {
    ReplicaGroup group = new ReplicaGroup();
    group.store(field("f"), value("a", 1), 0, 1);
    group.store(field("f"), value("b", 1), 2, 3, 4);
    group.begin(scan(10, Optional.empty()));
    group.settle();

    MapEntry entry = ((Answer.Page) group.answer()).page().entries().getFirst();
    assertEquals(Bytes.utf8("b"), entry.record().value());
  }

  @Test
  void aMapThatOthersWriteToAllTheTimeCostsFewCalls() {
    for (Operation.MapRead read : List.of(HCARD, scan(100, Optional.empty()))) {
      ReplicaGroup group = groupWith(2_000);
      group.begin(read);
      int writes = 0;
      while (!group.waiting().isEmpty() || group.wake()) {
        for (int replica = 0; replica < 5; replica++) {
          writes++;
          group.store(field("f" + writes % 10), value("w", 5_000 + writes), 0, 1, 2, 3, 4);
          group.deliver(replica);
        }
      }
      assertTrue(group.isAnswered());
      assertTrue(group.sent().size() < 100, () -> group.sent().size() + " calls for " + read);
    }
  }

  @Test
  void withoutAMajorityOfEqualDigestsEveryFieldIsMergedAndRepaired() {
    ReplicaGroup group = groupWith(2);
    for (int i = 0; i < 5; i++) {
      group.store(field("only" + i), value("x" + i, 100 + i), i);
    }
    group.begin(scan(100, Optional.empty()));
    group.settle();

    assertEquals(
        List.of("f0", "f1", "only0", "only1", "only2"),
        fields(group.answer()).stream().filter(f -> !f.equals("only3")).toList().subList(0, 5));
    for (String name : fields(group.answer())) {
      long holders =
          IntStream.range(0, 5).filter(i -> group.records(i).containsKey(field(name))).count();
      assertTrue(holders >= 3, name + " is on " + holders);
    }
  }

  @Test
  void twoReplicasWithFullDisksDoNotFailAPageThatNeedsRepair() {
    ReplicaGroup group = groupWith(2);
    group.store(field("new"), value("n", 50), 0, 4);
    group.store(field("newer"), value("n", 60), 2);
    group.fillDisk(0, 1);
    group.begin(scan(10, Optional.empty()));
    group.settle();

    assertEquals(List.of("f0", "f1", "new", "newer"), fields(group.answer()));
    assertEquals(group.records(2), group.records(3));
    assertEquals(group.records(2), group.records(4));
  }

  @Test
  void threeReplicasWithFullDisksLeaveOutAFieldThatOnlyAMinorityTakes() {
    ReplicaGroup group = groupWith(2);
    group.store(field("new"), value("n", 50), 0, 4);
    group.store(field("newer"), value("n", 60), 2);
    group.fillDisk(0, 1, 3);
    group.begin(scan(10, Optional.empty()));
    group.settle();

    assertEquals(List.of("f0", "f1", "new"), fields(group.answer()));
  }

  @Test
  void countsAgreeWithPagesWhenReplicasDiffer() {
    ReplicaGroup group = groupWith(250);
    group.store(field("a"), value("x", 1_000), 0);
    group.store(field("b"), value("x", 1_001), 1);
    group.store(field("c"), value("x", 1_002), 2);
    group.begin(HCARD);
    group.settle();

    assertEquals(new Answer.Cardinality(253), group.answer());
  }

  @Test
  void replicasOfTheReferenceDecideByEqualAnswers() {
    ReplicaGroup group = groupWith(4);
    group.replicas.useCompatibleMode(0, 1, 2, 3, 4);
    group.store(field("extra"), value("e", 90), 0, 1);
    group.begin(scan(10, Optional.empty()));
    group.settle();

    assertEquals(List.of("f0", "f1", "f2", "f3"), fields(group.answer()));
  }

  @Test
  void withoutEqualCountsOfTheReferenceTheFieldsOfAMajorityAreCounted() {
    ReplicaGroup group = new ReplicaGroup();
    group.replicas.useCompatibleMode(0, 1, 2, 3, 4);
    int[] counts = {5, 1, 9, 7, 3};
    for (int i = 0; i < 5; i++) {
      for (int f = 0; f < counts[i]; f++) {
        group.store(field("f" + f), value("v", 1), i);
      }
    }
    group.begin(HCARD);
    group.settle();

    assertEquals(new Answer.Cardinality(5), group.answer());
  }

  @Test
  void aFieldThatAMissedDeletionPushedOffAPageOfTheReferenceIsNotSkipped() {
    ReplicaGroup group = new ReplicaGroup();
    group.replicas.useCompatibleMode(0, 1, 2, 3, 4);
    group.store(field("a"), value("v", 1), 0, 1, 2, 3, 4);
    group.store(field("b"), value("deleted", 1), 0);
    group.store(field("c"), value("v", 1), 0, 1, 2);
    group.begin(scan(2, Optional.empty()));
    group.settle();

    assertEquals(List.of("a", "c"), fields(group.answer()));
    assertFalse(((Answer.Page) group.answer()).page().hasNext());
  }

  @Test
  void anOldFieldThatOneReplicaHasIsShownAndCopied() {
    ReplicaGroup group = groupWith(1);
    group.store(field("old"), ReplicaGroup.twoDaysOld("v"), 2, 3, 4);
    group.kill(3, 4);

    assertEquals(List.of("f0", "old"), fields(group.run(scan(10, Optional.empty()))));
    assertEquals(group.records(2), group.records(0));
  }

  @ParameterizedTest
  @CsvSource({"0, 1", "2000000, 1", "-2000000, 0"})
  void oneWrongClockChangesNoCount(int aheadMillis, long expected) {
    ReplicaGroup group = groupWith(1);
    group.replicas.now += expected == 0 ? 1_000 : 0;
    group.replicas.clocksAheadMillis.put(0, aheadMillis);
    group.replicas.coordinatorAheadMillis = aheadMillis;

    assertEquals(new Answer.Cardinality(expected), group.run(HCARD));
    assertEquals(expected, fields(group.run(scan(10, Optional.empty()))).size());
  }

  @Test
  void twoReplicasAreNotEnough() {
    ReplicaGroup group = groupWith(1);
    group.kill(0, 1, 4);
    group.begin(HCARD);
    group.settle();

    assertTrue(group.refusal().isNetwork());
  }

  private static StorageResponse distorted(
      StorageResponse response,
      UnaryOperator<MapPage> answer,
      UnaryOperator<ReplicaMetadata> metadata) {
    return response instanceof StorageResponse.Succeeded(Answer.Page(var page), var told)
        ? new StorageResponse.Succeeded(new Answer.Page(answer.apply(page)), told.map(metadata))
        : response;
  }

  @Test
  void aPageThatContradictsItsMetadataCountsAsNoAnswer() {
    ReplicaGroup group = groupWith(4);
    group.distort(
        0,
        response ->
            distorted(
                response,
                page ->
                    page.entries().isEmpty()
                        ? page
                        : new MapPage(page.entries().subList(1, page.entries().size()), false),
                UnaryOperator.identity()));
    group.begin(scan(10, Optional.empty()));
    group.settle();

    assertEquals(List.of("f0", "f1", "f2", "f3"), fields(group.answer()));
  }

  @Test
  void aPageThatIsReadWhileAShardMovesIsNotLostWithItsOldReplicas() {
    ReplicaGroup both = new ReplicaGroup();
    both.store(field("a"), value("v", 1), 0, 1, 2, 3, 4);
    both.begin(
        scan(3, Optional.empty()),
        ReplicaGroup.joint(List.of(0, 1, 2, 3, 4), List.of(0, 5, 6, 7, 8)));
    both.settle();

    assertEquals(List.of("a"), fields(both.answer()));
    assertEquals(Optional.of(value("v", 1)), both.stored(5, field("a")));
  }

  @Test
  void emptyPagesThatAnnounceMoreCauseNoEndlessRead() {
    ReplicaGroup group = groupWith(250);
    for (int i = 0; i < 5; i++) {
      group.store(field("only" + i), value("x", 1_000 + i), i);
      group.distort(
          i,
          response ->
              distorted(response, _ -> new MapPage(List.of(), true), UnaryOperator.identity()));
    }
    group.begin(HCARD);
    group.settle();

    assertTrue(group.refusal().isNetwork());
    assertTrue(group.sent().size() < 40, "asked " + group.sent().size() + " times");
  }

  @Test
  void twoReplicasOfTheReferenceDoNotWeakenAReadOfTheOthers() {
    ReplicaGroup group = groupWith(4);
    group.replicas.useCompatibleMode(0, 1);
    // Acknowledged by three, one of which has only one version to show.
    group.store(field("f2"), value("new", 90), 1, 2, 3);
    group.begin(scan(10, Optional.empty()));
    group.settle();

    Answer.Page answer = (Answer.Page) group.answer();
    assertEquals(List.of("f0", "f1", "f2", "f3"), fields(answer));
    assertEquals(Bytes.utf8("new"), answer.page().entries().get(2).record().value());
  }

  @Test
  void aPageOfTheReferenceKeepsTheOrderOfFields() {
    ReplicaGroup group = new ReplicaGroup();
    group.replicas.useCompatibleMode(0, 1, 2, 3, 4);
    for (String name : List.of("b", "aa", "ccc")) {
      group.store(field(name), value("v", 1), 0, 1, 2);
    }
    group.store(field("x"), value("v", 1), 0, 3);
    group.store(field("y"), value("v", 1), 1, 4);
    group.begin(scan(10, Optional.empty()));
    group.settle();

    assertEquals(List.of("b", "aa", "ccc"), fields(group.answer()));
  }

  @Test
  void manyPagesOfTheReferenceWithNothingInCommonAreEmpty() {
    ReplicaGroup group = new ReplicaGroup();
    group.replicas.useCompatibleMode(0, 1, 2, 3, 4);
    for (int i = 0; i < 5; i++) {
      for (int f = 100; f < 500; f++) {
        group.store(field(f + "-" + i), value("v", 1), i);
      }
    }
    group.begin(scan(2, Optional.empty()));
    group.settle();

    assertEquals(new Answer.Page(new MapPage(List.of(), false)), group.answer());
  }

  @Test
  void aReconciledPageFitsIntoOneFrame() {
    ReplicaGroup group = new ReplicaGroup();
    Bytes large = Bytes.wrap(new byte[1 << 20]);
    for (int i = 0; i < 12; i++) {
      StoredRecord record =
          StoredRecord.value(large, new Expiration(ReplicaGroup.NOW + 100), version(i));
      group.store(field("f" + (char) ('a' + i)), record, i % 5, (i + 1) % 5, (i + 2) % 5);
    }
    group.begin(scan(100, Optional.empty()));
    group.settle();

    MapPage page = ((Answer.Page) group.answer()).page();
    assertEquals(3, page.entries().size(), "what a replica puts on a page of 4 MiB");
    assertTrue(page.hasNext());
  }
}
