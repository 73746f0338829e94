package network.wcn.app.base.memory;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class LargeTransfersTest {
  @Test
  void onlyTransfersOfLargeRecordsWaitForEachOther() {
    LargeTransfers transfers = new LargeTransfers(1);
    LargeTransfers.Permit first = transfers.newPermit();
    LargeTransfers.Permit second = transfers.newPermit();

    assertTrue(first.tryAcquireFor(8 << 20));
    assertTrue(first.tryAcquireFor(8 << 20));
    assertTrue(second.tryAcquireFor(1024));
    second.close();
    assertFalse(second.tryAcquireFor(8 << 20));
    first.close();
    assertTrue(second.tryAcquireFor(8 << 20));
  }
}
