package network.wcn.domain.membership.peers;

import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.DoubleSupplier;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Chooses the nodes of other operators to which a node stays connected, since a large network has
 * too many.
 *
 * <p>Up to a target number, it keeps all connections. In a larger network it keeps one to each
 * operator, which replication needs, and draws the rest at random. Half of the weight is shared
 * equally among operators and half by their stake, so an operator without stake is not left out. An
 * operator's nodes share its weight, so running more nodes gains nothing. Connections are replaced
 * at random over time, so that an attacker cannot surround a node for long.
 */
public final class PeerConnectionPolicy {
  /** The average lifetime of a connection with no weight. */
  private static final double DROP_SECONDS = 20;

  private final int target;

  /**
   * Creates a policy.
   *
   * @param target how many connections to keep; if there are more operators than that, one is kept
   *     to each
   */
  public PeerConnectionPolicy(int target) {
    this.target = target;
  }

  /** Returns the nodes to be connected to from now on, in a network without stake. */
  public <N> Set<N> choose(
      List<List<N>> nodesByOperator, Set<N> connected, double seconds, DoubleSupplier random) {
    return choose(nodesByOperator, unused -> 0, connected, seconds, random);
  }

  /**
   * Returns the nodes to be connected to from now on.
   *
   * @param nodesByOperator all candidate nodes
   * @param stake returns the stake of the operator at an index of that list; not negative, in any
   *     unit
   * @param connected the nodes that are reachable now; only these can be kept
   * @param seconds the time since the last call
   * @param random returns numbers from 0 (inclusive) to 1 (exclusive)
   */
  public <N> Set<N> choose(
      List<List<N>> nodesByOperator,
      IntToDoubleFunction stake,
      Set<N> connected,
      double seconds,
      DoubleSupplier random) {
    Set<N> all = new LinkedHashSet<>(nodesByOperator.stream().flatMap(List::stream).toList());
    if (all.size() <= target) {
      return all;
    }
    Set<N> chosen = new LinkedHashSet<>();
    Map<N, Double> weights = new LinkedHashMap<>();
    double[] stakes =
        IntStream.range(0, nodesByOperator.size())
            .mapToDouble(i -> nodesByOperator.get(i).isEmpty() ? 0 : stake.applyAsDouble(i))
            .toArray();
    double totalStake = Arrays.stream(stakes).sum();
    double equalShare = 1.0 / nodesByOperator.stream().filter(nodes -> !nodes.isEmpty()).count();
    for (int i = 0; i < stakes.length; i++) {
      List<N> nodes = nodesByOperator.get(i);
      double stakeShare = totalStake == 0 ? equalShare : stakes[i] / totalStake;
      double share = (equalShare + stakeShare) / 2 / nodes.size();
      double dropChance = connected.size() < target ? 0 : dropProbability(share, seconds);
      nodes.stream()
          .filter(node -> connected.contains(node) && random.getAsDouble() >= dropChance)
          .forEach(chosen::add);
      if (!nodes.isEmpty() && nodes.stream().noneMatch(chosen::contains)) {
        chosen.add(nodes.get((int) (random.getAsDouble() * nodes.size())));
      }
      nodes.forEach(node -> weights.put(node, share));
    }
    weights.keySet().removeAll(chosen);
    while (chosen.size() < target) {
      N drawn = draw(weights, random.getAsDouble());
      weights.remove(drawn);
      chosen.add(drawn);
    }
    return chosen;
  }

  /**
   * Returns the probability of dropping a connection that has {@code share} of the total weight.
   */
  double dropProbability(double share, double seconds) {
    return seconds / DROP_SECONDS * (1 - Math.min(1, share * target));
  }

  /** Draws one key, with a probability in proportion to its weight. */
  static <N> N draw(Map<N, Double> weights, double random) {
    double left = random * weights.values().stream().mapToDouble(Double::doubleValue).sum();
    Iterator<Map.Entry<N, Double>> entries = weights.entrySet().iterator();
    Map.Entry<N, Double> drawn = entries.next();
    while (left >= drawn.getValue() && entries.hasNext()) {
      left -= drawn.getValue();
      drawn = entries.next();
    }
    return drawn.getKey();
  }
}
