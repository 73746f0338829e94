package network.wcn.simulator.world;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** Simulates one operator: a database and two nodes. */
public final class SimulatedOperator {
  public final SimulatedDatabase database;
  public final List<SimulatedNode> nodes;
  private final SplittableRandom random;

  SimulatedOperator(World world, int slot) {
    this.random = world.splitRandom();
    this.database = new SimulatedDatabase(world, world.scenario.ofReference().contains(slot));
    this.nodes =
        List.of(
            new SimulatedNode(world, slot, this, /* nodeIndex= */ 0),
            new SimulatedNode(world, slot, this, /* nodeIndex= */ 1));
    database.store.whenPurgeIsListed = new SimulatedPurges(world, this)::onListed;
  }

  /** Returns a random node that appears to be up to its peers, if there is one. */
  public Optional<SimulatedNode> anyReachableNode() {
    int first = random.nextInt(nodes.size());
    for (int i = 0; i < nodes.size(); i++) {
      SimulatedNode node = nodes.get((first + i) % nodes.size());
      if (node.appearsUpToPeers()) {
        return Optional.of(node);
      }
    }
    return Optional.empty();
  }
}
