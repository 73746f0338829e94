package network.wcn.simulator.command;

import java.math.BigInteger;
import java.util.List;
import network.wcn.domain.child.KeySpaceRegistry;
import network.wcn.gateway.resp.Reply;
import network.wcn.simulator.run.Guarantee;
import network.wcn.simulator.run.Hazard;
import network.wcn.simulator.run.SimulationException;
import network.wcn.simulator.world.SimulatedChain;
import network.wcn.simulator.world.SimulatedNode;
import network.wcn.simulator.world.World;

/**
 * Hands an empty namespace over to a key space, and keeps writing to it. Nobody would read a write
 * that the parent network acknowledges afterwards.
 */
final class KeySpaceProbe {
  private final World world;

  /** The earliest time at which the registration takes the namespace for empty. */
  private long handedOverNanos = Long.MAX_VALUE;

  private BigInteger registeredVersion = BigInteger.ZERO;
  private boolean haveNodesSeenIt;

  KeySpaceProbe(World world) {
    this.world = world;
  }

  /** Registers the namespace if that is due, and returns whether it has been handed over. */
  boolean advance() {
    if (world.conditions.has(Hazard.KEY_SPACES)
        && world.chain.isFinalized()
        && handedOverNanos == Long.MAX_VALUE) {
      world.trace(() -> "a namespace is registered in a key space");
      world.chain.registerKeySpace();
      registeredVersion = world.chain.view().version();
      handedOverNanos =
          world.nowNanos()
              + KeySpaceRegistry.timeToStopWrites(world.nodes().getFirst().view().settings())
                  .toNanos();
    }
    if (world.nowNanos() <= handedOverNanos) {
      return false;
    }
    // A real registration also waits until every node that replies has the view.
    haveNodesSeenIt |=
        world.nodes().stream()
            .filter(SimulatedNode::isUp)
            .allMatch(node -> node.view().contract().version().compareTo(registeredVersion) >= 0);
    return haveNodesSeenIt;
  }

  /** Blocks. */
  void write(Application application) {
    Reply reply =
        application
            .open(SimulatedChain.OF_KEY_SPACE, new Application.TimeLog())
            .connect()
            .send(List.of("SET", Generator.KEY, "value"));
    SimulationException.require(
        reply instanceof Reply.Failure,
        Guarantee.KEY_SPACES_ARE_FENCED,
        "a SET through " + application.name + " is acknowledged");
  }
}
