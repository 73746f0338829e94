package network.wcn.simulator.fault;

import java.util.SplittableRandom;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.simulator.run.Guarantee;
import network.wcn.simulator.run.SimulationException;
import network.wcn.simulator.world.Links;
import network.wcn.simulator.world.SimulatedKeys;
import network.wcn.simulator.world.SimulatedNode;
import network.wcn.simulator.world.World;

/**
 * Injects partitions between healthy operators, and checks that calls are forwarded around them.
 */
public final class Partitions {
  /** How long the partition of {@link #isolateAndRead} lasts. */
  public static final long ISOLATION_NANOS = 60 * World.SECOND;

  /**
   * A read needs several attempts, because messages may be late and a forwarder has to be found
   * first.
   */
  private static final int MAX_ATTEMPTS = 10;

  private final World world;
  private final SplittableRandom random;

  public Partitions(World world) {
    this.world = world;
    this.random = world.splitRouteRandom();
  }

  /**
   * Injects random partitions for {@code lengthNanos}. Each separates an operator, or the clients,
   * from some operators.
   */
  public void injectFor(long lengthNanos) {
    for (long at = random.nextLong(2 * World.SECOND);
        at < lengthNanos;
        at += random.nextLong(World.SECOND / 2, 3 * World.SECOND)) {
      int victim = random.nextInt(Links.CLIENTS, world.operators.size());
      int percent = random.nextInt(20, 90);
      long durationNanos = random.nextLong(World.SECOND / 2, 4 * World.SECOND);
      for (int other = 0; other < world.operators.size(); other++) {
        if (other != victim && random.nextInt(100) < percent) {
          cut(victim, other, at, durationNanos);
        }
      }
    }
  }

  private void cut(int one, int other, long afterNanos, long durationNanos) {
    world.after(afterNanos, () -> world.network.cut(one, other));
    world.after(afterNanos + durationNanos, () -> world.network.restoreRoute(one, other));
  }

  /**
   * Isolates one operator from all others but one, in a network without other faults. Its node
   * still has to answer a read of each key.
   */
  public void isolateAndRead() {
    int count = world.operators.size();
    int victim = random.nextInt(count);
    int forwarder = (victim + random.nextInt(1, count)) % count;
    for (int other = 0; other < count; other++) {
      if (other != victim && other != forwarder) {
        cut(victim, other, 0, ISOLATION_NANOS);
      }
    }
    SimulatedNode node = world.operator(victim).nodes.getFirst();
    for (int key = 0; key < world.settings.keys(); key++) {
      Operation read = new Operation.Get(SimulatedKeys.NAMESPACE, SimulatedKeys.key(key));
      world.after(World.SECOND, () -> read(node, read, 1));
    }
  }

  private void read(SimulatedNode node, Operation read, int attempt) {
    node.coordinate(
        read,
        /* wasQueued= */ false,
        response -> {
          // In compatible mode, this refusal means that every replica has answered.
          if (response instanceof StorageResponse.Refused(Refusal refusal)
              && refusal.kind() != Refusal.Kind.NO_MAJORITY) {
            if (attempt == MAX_ATTEMPTS) {
              throw new SimulationException(
                  Guarantee.PARTITIONS_ARE_BYPASSED,
                  read + " fails at node " + node.slot + ": " + refusal);
            }
            world.after(World.SECOND / 2, () -> read(node, read, attempt + 1));
          }
        });
  }
}
