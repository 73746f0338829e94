package network.wcn.domain.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.membership.ViewFixture;
import network.wcn.domain.replica.ReplicaEvent;
import org.junit.jupiter.api.Test;

class OperatorShardsTest {
  private static final ShardSet SOME = ShardSet.ALL.filter(shard -> shard.index() < 10);

  /** Operator 5 replaces operator 0, since second 10. */
  private static OperatorShards of(int slot) {
    return new OperatorShards(ViewFixture.inMigrationWithASeventhOperator(), slot, SOME);
  }

  @Test
  void aMigrationBringsWhatAJoinerHadLostBeforeItStarted() {
    assertEquals(ShardSet.EMPTY, of(5).toRebuild(MissingShards.all(10_000_000)));
    assertEquals(SOME, of(5).toRebuild(MissingShards.all(10_000_001)));
  }

  @Test
  void aJoinerThatIsStillCopyingTakesLostShardsAsAJoiner() {
    assertEquals(
        ShardTransfer.Purpose.JOIN, of(5).toCopy(SOME, ShardSet.EMPTY, 0).getFirst().purpose());
  }

  @Test
  void aRefillAlsoReadsJoinersAndIsOnlyOfTheOperatorsShards() {
    assertEquals(List.of(5), of(1).rebuildOfAll().getFirst().joiners());
    assertEquals(SOME, of(5).rebuildOfAll().getFirst().shards());
    assertEquals(List.of(), of(6).rebuildOfAll());
  }

  @Test
  void oneProbeThatFindsDataLetsWritesIn() {
    List<ReplicaEvent> besideComplete = new ArrayList<>();
    List<ReplicaEvent> besideRestored = new ArrayList<>();
    FirstWrites ofComplete = new FirstWrites(SOME, besideComplete::add);
    FirstWrites ofRestored = new FirstWrites(SOME, besideRestored::add);
    ofComplete.onMissingShards(MissingShards.all(1), of(1).view(), 1);
    ofRestored.onMissingShards(MissingShards.all(1), of(1).view(), 1);

    ofComplete.probeSucceeded(
        ofComplete.nextProbes(0).getFirst(), TransferSchedule.Finding.HOLDS_DATA);
    ofRestored.probeFailed(
        ofRestored.nextProbes(0).getFirst(),
        "refilling",
        TransferSchedule.FailureKind.LACKS_SHARDS,
        0);

    assertEquals(new ReplicaEvent.NetworkProbed(true), besideComplete.getLast());
    assertEquals(new ReplicaEvent.NetworkProbed(true), besideRestored.getLast());
  }

  @Test
  void aSilentOperatorIsNewsOnceWhenItIsGivenUp() {
    TransferSources sources = TransferSources.toProbe(of(1).rebuildOfAll());
    TransferSchedule.Probe probe = sources.nextProbes(0).getFirst();

    assertEquals(
        List.of(false, false, false, true, false),
        IntStream.range(0, 5)
            .mapToObj(
                _ -> sources.probeFailed(probe, "away", TransferSchedule.FailureKind.FAILED, 0))
            .toList());
  }
}
