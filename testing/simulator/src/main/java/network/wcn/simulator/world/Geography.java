package network.wcn.simulator.world;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import network.wcn.domain.keyspace.Labels;
import network.wcn.domain.keyspace.Layout;
import network.wcn.domain.keyspace.Placement;
import network.wcn.domain.keyspace.UniformLayout;

/**
 * The region and organization of each operator in a simulated network.
 *
 * @param labels by slot
 */
public record Geography(List<Labels> labels) {
  /**
   * Draws random labels. Usually there are three regions, mostly assigned round-robin. Some
   * operators share an organization.
   */
  static Geography draw(SplittableRandom random, int operators) {
    int regions = random.nextInt(3) > 0 ? 3 : random.nextInt(1, 6);
    List<Labels> labels = new ArrayList<>();
    for (int slot = 0; slot < operators; slot++) {
      int region = random.nextInt(5) > 0 ? slot % regions : random.nextInt(regions);
      labels.add(
          new Labels(
              "region-" + region, random.nextBoolean() ? "" : "company " + random.nextInt(3)));
    }
    return new Geography(List.copyOf(labels));
  }

  /** Returns the slots of all operators in the region of the one in {@code slot}. */
  public List<Integer> regionOf(int slot) {
    return IntStream.range(0, labels.size())
        .filter(other -> labels.get(other).region().equals(labels.get(slot).region()))
        .boxed()
        .toList();
  }

  /** Draws a random strategy, number of replicas and weights that fit {@code slots}. */
  public Layout drawLayout(SplittableRandom random, List<Integer> slots) {
    boolean usesFiveReplicas = slots.size() >= UniformLayout.REPLICAS && random.nextBoolean();
    if (usesFiveReplicas && random.nextBoolean()) {
      return new UniformLayout(slots);
    }
    List<Placement.Member> members = new ArrayList<>();
    for (int slot : slots) {
      members.add(new Placement.Member(slot, labels.get(slot), random.nextInt(50, 200)));
    }
    int smallReplicaCount = slots.size() == 1 ? 1 : 3;
    return new Placement(usesFiveReplicas ? 5 : smallReplicaCount, members);
  }

  /**
   * Returns whether {@code layout} guarantees to survive the loss of any region: it is a placement,
   * and its members allow replica sets in which no region has a majority.
   */
  public boolean survivesRegionLoss(Layout layout) {
    int minority = layout.replicas() / 2;
    long usable =
        layout.slots().stream()
            .map(this::regionOf)
            .distinct()
            .mapToLong(region ->
                Math.min(minority, region.stream().filter(layout.slots()::contains).count()))
            .sum();
    return layout instanceof Placement && usable >= layout.replicas();
  }
}
