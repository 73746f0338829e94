package network.wcn.domain.keyspace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;
import network.wcn.domain.keyspace.Placement.Member;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class PlacementTest {
  private static final String[] SIX = {"eu", "us", "ap", "eu", "us", "ap"};
  private static final ShardSet SOME = ShardSet.ALL.filter(shard -> shard.index() % 4_099 == 0);

  @Tag("placement")
  @Test
  void threeReplicasInThreeRegionsOutlastAnyRegion() {
    Keyspace keyspace = Keyspace.of(Placements.of(3, SIX));

    for (int region = 0; region < 3; region++) {
      int lost = region;
      assertEquals(
          new Keyspace.Outage(0, ShardId.COUNT, 0), keyspace.outage(slot -> slot % 3 == lost));
    }
  }

  @Test
  void fiveReplicasTakeEveryRegionBeforeAnyTwice() {
    Placement placement = Placements.of(5, "eu", "eu", "eu", "eu", "us", "us", "us", "ap", "sa");
    Keyspace keyspace = Keyspace.of(placement);

    assertEquals(ShardId.COUNT, keyspace.shardCounts().get(7));
    assertEquals(ShardId.COUNT, keyspace.shardCounts().get(8));
    assertEquals(0, keyspace.outage(slot -> slot < 4).shardsWithoutQuorum());
  }

  @Test
  void withTwoRegionsTheLossOfOneStopsSomeShards() {
    Keyspace keyspace = Keyspace.of(Placements.of(3, "eu", "eu", "us", "us"));

    Keyspace.Outage outage = keyspace.outage(slot -> slot < 2);

    assertEquals(0.5, (double) outage.shardsWithoutQuorum() / ShardId.COUNT, 0.01);
    assertEquals(0, outage.shardsWithoutReplica());
  }

  @Tag("placement")
  @Test
  void anOperatorIsPassedOverIfItsOrganizationIsNeededInAnotherRegion() {
    Keyspace keyspace = Keyspace.of(Placements.of(3, "eu/x", "eu/y", "us/x", "ap/z"));

    assertEquals(Map.of(0, 0, 1, 65_536, 2, 65_536, 3, 65_536), keyspace.shardCounts());
  }

  @Tag("weights")
  @Test
  void withinARegionShardsFollowTheWeights() {
    Keyspace keyspace = Keyspace.of(Placements.of(3, "eu//100", "eu//300", "eu//600", "us", "ap"));

    assertEquals(0.1, (double) keyspace.shardCounts().getOrDefault(0, 0) / ShardId.COUNT, 0.01);
    assertEquals(0.3, (double) keyspace.shardCounts().getOrDefault(1, 0) / ShardId.COUNT, 0.01);
  }

  @Test
  void aNewMemberIsTheOnlyOneThatCopies() {
    Keyspace seven = Keyspace.of(Placements.of(3, "eu", "us", "ap", "eu", "us", "ap", "eu"));

    var copies = new MigrationPlan(Keyspace.of(Placements.of(3, SIX)), seven).copyCounts();

    assertEquals(Set.of(6), copies.keySet());
    assertEquals(Set.of(0, 3), copies.firstEntry().getValue().keySet());
    assertEquals(1 / 3.0, (double) seven.shardCounts().getOrDefault(6, 0) / ShardId.COUNT, 0.01);
  }

  @Test
  void aGreaterWeightMovesShardsOnlyToItsOperator() {
    Keyspace heavier = Keyspace.of(Placements.of(3, "eu", "us//150", "ap", "eu", "us", "ap"));

    var copies = new MigrationPlan(Keyspace.of(Placements.of(3, SIX)), heavier).copyCounts();

    assertEquals(Set.of(1), copies.keySet());
  }

  @Test
  void withoutLabelsAndWeightsFiveReplicasStayWhereStrategyZeroHasThem() {
    List<Integer> slots = List.of(3, 9, 10, 50, 128, 200, 255);
    Keyspace placed = Keyspace.of(Placements.unlabelled(5, slots));

    assertEquals(Map.of(), new MigrationPlan(Keyspace.of(slots), placed).copyCounts());
    assertNotEquals(Keyspace.of(slots), placed);
  }

  @Test
  void keyspacesOfTheSameMembersDifferByLabelsWeightsAndReplicas() {
    Keyspace keyspace = Keyspace.of(Placements.of(3, SIX), SOME);

    assertEquals(keyspace, Keyspace.of(Placements.of(3, SIX), SOME));
    assertNotEquals(keyspace, Keyspace.of(Placements.of(5, SIX), SOME));
    assertNotEquals(
        keyspace, Keyspace.of(Placements.of(3, "eu/x", "us", "ap", "eu", "us", "ap"), SOME));
    assertNotEquals(
        keyspace, Keyspace.of(Placements.of(3, "eu//1", "us", "ap", "eu", "us", "ap"), SOME));
  }

  @Test
  void theCostGrowsWithEveryStepOfTheHashAndIsTheLogarithm() {
    for (int step = 1; step < 65_536; step++) {
      long hash = (long) step << 48;
      assertTrue(
          WeightedScore.of(hash - 1, Placement.MAX_WEIGHT)
              < WeightedScore.of(hash, Placement.MAX_WEIGHT));
      double exact = -Math.log(1 - (step + 0.5) / 65_536) / Math.log(2);
      assertEquals(exact * (1 << 24), WeightedScore.cost(step), 2);
    }
  }

  @Test
  void theChosenSetIsTheFirstOfTheBestAmongAllSets() {
    for (int seed = 0; seed < 300; seed++) {
      Placement placement = random(new SplittableRandom(seed));
      Keyspace keyspace = Keyspace.of(placement, SOME);
      for (ShardId shard : SOME.stream().toList()) {
        assertEquals(
            byTryingAll(placement, shard), keyspace.replicas(shard).slots(), "seed " + seed);
      }
    }
  }

  private static Placement random(SplittableRandom random) {
    int regions = random.nextInt(1, 7);
    int organizations = random.nextInt(1, 7);
    String[] members = new String[random.nextInt(5, 10)];
    for (int i = 0; i < members.length; i++) {
      String organization = random.nextInt(6) == 0 ? "" : "o" + random.nextInt(organizations);
      members[i] =
          "r" + random.nextInt(regions) + "/" + organization + "/" + random.nextInt(1, 1_001);
    }
    return Placements.of(random.nextBoolean() ? 3 : 5, members);
  }

  /** The highest bit of a mask is the best rank, so of equal sets the greatest mask comes first. */
  private static List<Integer> byTryingAll(Placement placement, ShardId shard) {
    ShardHash hash = new ShardHash();
    List<Member> ranked = new ArrayList<>(placement.members());
    ranked.sort(
        Comparator.comparingLong(
            m -> WeightedScore.of(hash.of(m.slot(), shard.index()), m.weight())));
    int size = ranked.size();
    return IntStream.iterate((1 << size) - 1, mask -> mask > 0, mask -> mask - 1)
        .filter(mask -> Integer.bitCount(mask) == placement.replicas())
        .mapToObj(mask ->
            IntStream.range(0, size)
                .filter(i -> (mask >> (size - 1 - i) & 1) == 1)
                .mapToObj(ranked::get)
                .toList())
        .reduce((best, next) -> overlap(next) < overlap(best) ? next : best)
        .orElseThrow()
        .stream()
        .map(Member::slot)
        .toList();
  }

  private static int overlap(List<Member> set) {
    return 100 * pairs(set, Labels::region) + pairs(set, Labels::organization);
  }

  private static int pairs(List<Member> set, Function<Labels, String> label) {
    int pairs = 0;
    for (int i = 0; i < set.size(); i++) {
      String own = label.apply(set.get(i).labels());
      for (Member other : set.subList(0, i)) {
        pairs += !own.isEmpty() && own.equals(label.apply(other.labels())) ? 1 : 0;
      }
    }
    return pairs;
  }

  @Test
  void whatCannotBePlacedIsRefused() {
    assertThrows(IllegalArgumentException.class, () -> Placements.of(4, SIX));
    assertThrows(IllegalArgumentException.class, () -> Placements.of(3, "eu", "us"));
    assertThrows(IllegalArgumentException.class, () -> Placements.of(3, "eu//0", "us", "ap"));
    assertThrows(IllegalArgumentException.class, () -> Placements.of(3, "eu//1001", "us", "ap"));
    assertThrows(IllegalArgumentException.class, () -> Placements.unlabelled(3, List.of(1, 2, 2)));
    assertThrows(IllegalArgumentException.class, () -> new Labels("EU", ""));
    assertThrows(IllegalArgumentException.class, () -> new Labels("eu", "é".repeat(17)));
    assertThrows(IllegalArgumentException.class, () -> new Labels("eu", "two\nlines"));
  }
}
