package network.wcn.app.base.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class MemoryBudgetTest {
  private static final long MIB = 1 << 20;
  private static final long GIB = 1 << 30;

  @Test
  void aLargeMachineLeavesMostOfItsMemoryToThePageCache() {
    MemoryBudget budget = new MemoryBudget(256 * GIB, 30 * GIB);

    assertEquals(4 * GIB, budget.blockCacheBytes());
    assertEquals(4 * GIB, budget.sharedBlockCacheBytes());
    assertEquals(128 * MIB, budget.writeBufferBytes());
    assertEquals(16 * MIB, budget.sharedWriteBufferBytes());
    assertEquals(128 * MIB, budget.gatewayBufferBytes());
    assertEquals(64 * MIB, budget.scriptBytes());
  }
}
