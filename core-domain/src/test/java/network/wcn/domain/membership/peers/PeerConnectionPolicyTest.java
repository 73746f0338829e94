package network.wcn.domain.membership.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checks to which other nodes a node keeps connections. */
class PeerConnectionPolicyTest {
  private static final int TARGET = 20;

  private final PeerConnectionPolicy policy = new PeerConnectionPolicy(TARGET);
  private final SplittableRandom random = new SplittableRandom(4);

  private static List<String> nodes(String operator, int count) {
    return IntStream.range(0, count).mapToObj(i -> operator + "/" + i).toList();
  }

  private static List<List<String>> operators(int count, int nodesOfEach) {
    return IntStream.range(0, count).mapToObj(i -> nodes("" + i, nodesOfEach)).toList();
  }

  private Set<String> choose(List<List<String>> network, Set<String> connected, double seconds) {
    return policy.choose(network, connected, seconds, random::nextDouble);
  }

  @Test
  void aSmallNetworkKeepsAllConnections() {
    assertEquals(TARGET, choose(operators(10, 2), Set.of(), 1_000_000).size());
  }

  @Test
  void aLargerNetworkHasAsManyAsWantedAndReachesEveryOperator() {
    List<List<String>> network = operators(15, 4);

    Set<String> chosen = choose(network, Set.of(), 0);

    assertEquals(TARGET, chosen.size());
    assertTrue(network.stream().allMatch(nodes -> nodes.stream().anyMatch(chosen::contains)));
    assertEquals(chosen, choose(network, chosen, 0), "no time, no change");
    assertEquals(30, choose(operators(30, 2), Set.of(), 0).size(), "one for each operator");
  }

  @Test
  void anOperatorWithAllTheStakeGetsHalfOfTheFreeChoicesAndNobodyIsLeftOut() {
    List<List<String>> network = operators(5, 100);
    long ofStaker = 0;
    for (int round = 0; round < 200; round++) {
      Set<String> chosen =
          policy.choose(network, i -> i == 0 ? 250_000 : 0, Set.of(), 0, random::nextDouble);
      assertTrue(network.stream().allMatch(nodes -> nodes.stream().anyMatch(chosen::contains)));
      ofStaker += chosen.stream().filter(network.getFirst()::contains).count();
    }

    // Its one sure connection, and of the 15 others a half and a fifth of the other half.
    assertEquals(1 + 15 * 0.6, ofStaker / 200.0, 0.7);
  }

  @Test
  void aNodeOutOfReachIsReplaced() {
    List<List<String>> network = operators(1, 1_000);
    Set<String> connected = new HashSet<>(choose(network, Set.of(), 0));
    String lost = connected.iterator().next();
    connected.remove(lost);

    Set<String> next = choose(network, connected, 0);

    assertTrue(next.containsAll(connected));
    assertEquals(TARGET, next.size());
    assertFalse(next.contains(lost));
  }

  @Test
  void connectionsThatAreHardlyWorthKeepingLast25Seconds() {
    assertEquals(0.02, policy.dropProbability(0.01, 0.5), 1e-9);
    assertEquals(0, policy.dropProbability(0.05, 0.5), 1e-9);
  }

  @Test
  void nodesAreDrawnByTheirWeight() {
    int[] drawn = new int[3];
    Map<Integer, Double> weights = Map.of(0, 1.0, 1, 3.0, 2, 6.0);
    for (int i = 0; i < 100_000; i++) {
      drawn[PeerConnectionPolicy.draw(weights, random.nextDouble())]++;
    }

    assertEquals(10_000, drawn[0], 500);
    assertEquals(30_000, drawn[1], 500);
    assertEquals(60_000, drawn[2], 500);
  }

  @Test
  void aThousandNodesOfOneOperatorCannotSurroundANode() {
    List<List<String>> network =
        IntStream.range(0, 10).mapToObj(i -> nodes("" + i, i == 0 ? 1_000 : 20)).toList();
    Set<String> connected = Set.of();
    int ofAttacker = 0;
    for (int i = 0; i < 1_000; i++) {
      connected = choose(network, connected, 5);
      ofAttacker += (int) connected.stream().filter(node -> node.startsWith("0/")).count();
    }

    // One that replication needs, and a tenth of the ten others.
    assertEquals(2, ofAttacker / 1_000.0, 0.3);
  }

  @Test
  void anyNodeOfAnOperatorMayBeItsOnlyConnectedOne() {
    assertEquals(
        Set.of("0/3"), new PeerConnectionPolicy(1).choose(operators(1, 4), Set.of(), 0, () -> 0.9));
  }
}
