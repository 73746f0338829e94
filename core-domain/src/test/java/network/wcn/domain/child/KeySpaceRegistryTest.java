package network.wcn.domain.child;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.membership.ViewFixture;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.RecordVersion;
import org.junit.jupiter.api.Test;

class KeySpaceRegistryTest {
  private static final Namespace SHOP = new Namespace(ViewFixture.id(1), 1);
  private static final Namespace OTHER = new Namespace(ViewFixture.id(1), 2);
  private static final Bytes KEY = Bytes.utf8("key");
  private static final Bytes ADDRESS = Bytes.utf8("address");

  private final KeySpaceRegistry pending = KeySpaceRegistry.EMPTY.withPending("eu", SHOP);

  @Test
  void aRegistrationStopsWritesFirstAndThenReads() {
    Operation read = new Operation.Get(SHOP, KEY);
    Operation write = new Operation.Del(SHOP, KEY, new RecordVersion(1));
    KeySpaceRegistry done = pending.withAddress("eu", SHOP, ADDRESS);

    assertEquals(Optional.empty(), pending.refusalOf(read));
    assertTrue(pending.refusalOf(write).orElseThrow().isRetryable());
    assertFalse(done.refusalOf(read).orElseThrow().isRetryable());
    assertFalse(done.refusalOf(write).orElseThrow().isRetryable());
    assertEquals(Optional.empty(), done.refusalOf(new Operation.Get(OTHER, KEY)));
  }

  @Test
  void theStepsBeforeAndAfterAnAddressRefuseReads() {
    KeySpaceRegistry closed = pending.withoutReads(SHOP);
    KeySpaceRegistry withdrawn = closed.withAddress("eu", SHOP, ADDRESS).withoutAddress("eu");

    assertTrue(closed.refusalOf(new Operation.Get(SHOP, KEY)).orElseThrow().isRetryable());
    assertTrue(withdrawn.refusalOf(new Operation.Get(SHOP, KEY)).orElseThrow().isRetryable());
  }

  @Test
  void aRegistrationCannotUndoARemovalThatHasBegun() {
    KeySpaceRegistry withdrawn = pending.withAddress("eu", SHOP, ADDRESS).withoutAddress("eu");

    assertEquals(withdrawn, withdrawn.withoutReads(SHOP).withAddress("eu", SHOP, ADDRESS));
    assertEquals(withdrawn, pending.withoutReads(SHOP).withoutAddress("eu"));
  }

  @Test
  void aRegistrationCanBeCancelledOnlyBeforeClientsGetAnAddress() {
    KeySpaceRegistry done = pending.withAddress("eu", SHOP, ADDRESS);

    assertEquals(KeySpaceRegistry.EMPTY, pending.withoutReads(SHOP).withoutUnfinished(SHOP));
    assertEquals(done, done.withoutUnfinished(SHOP));
    assertEquals(done.withoutAddress("eu"), done.withoutAddress("eu").withoutUnfinished(SHOP));
  }

  @Test
  void aRemovalDoesNotCloseANamespaceThatMayHaveRecords() {
    assertEquals(pending, pending.withoutAddress("eu"));
  }

  @Test
  void completingOneRegistrationLeavesAnInterruptedOnePending() {
    assertTrue(
        pending
            .withPending("eu", OTHER)
            .withAddress("eu", OTHER, ADDRESS)
            .find(SHOP)
            .orElseThrow()
            .isPending());
  }

  @Test
  void aNamespaceWhoseWritesWereNotStoppedGetsNoAddress() {
    assertEquals(pending, pending.withAddress("eu", OTHER, ADDRESS));
  }

  @Test
  void aRestoreWithholdsTheAddressButRemembersIt() {
    KeySpaceRegistry restored = pending.withAddress("eu", SHOP, ADDRESS).restored();
    KeySpaceRegistry.Entry entry = restored.find(SHOP).orElseThrow();

    assertTrue(entry.isPending());
    assertEquals(ADDRESS, entry.lastAddress());
    assertEquals(restored, restored.restored());
  }
}
