package network.wcn.simulator.world;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.simulator.fault.Recovery;
import network.wcn.simulator.fault.RecoveryTest;
import org.junit.jupiter.api.Test;

/** Sends a node what the clients of a random run do not: a burst, and calls without rights. */
class SimulatedAdmissionTest {
  private static final int BURST = 100;
  private static final Operation COUNT =
      new Operation.HCard(new MapKey(SimulatedKeys.NAMESPACE, SimulatedKeys.key(0)));

  private final World world = new World(0, RecoveryTest.CALM);
  private final SimulatedNode node = world.nodes().getFirst();
  private final List<StorageResponse> answers = new ArrayList<>();

  @Test
  void aBurstWaitsAndEachOperationIsAnsweredOnce() {
    sendBurst();
    assertTrue(node.admission().waitingCount() > 0);

    world.queue.runUntil(world.nowNanos() + Recovery.SETTLING_NANOS, () -> {});

    assertEquals(BURST, answers.size());
  }

  @Test
  void whatWaitsIsLostInACrash() {
    sendBurst();
    node.crash();
    node.restart();

    world.queue.runUntil(world.nowNanos() + Recovery.SETTLING_NANOS, () -> {});

    assertEquals(List.of(), answers);
  }

  @Test
  void aClientThatTheContractDoesNotListIsRefused() {
    PeerId stranger = SimulatedChain.peer(0, 99);

    node.admission().serve(stranger, this, COUNT, false, answers::add);

    assertEquals(List.of(StorageResponse.of(Refusal.unauthorized())), answers);
    assertFalse(node.admission().mayUseDirectly(stranger, SimulatedKeys.NAMESPACE));
  }

  private void sendBurst() {
    for (int i = 0; i < BURST; i++) {
      node.admission().serve(SimulatedChain.CLIENT, this, COUNT, false, answers::add);
    }
  }
}
