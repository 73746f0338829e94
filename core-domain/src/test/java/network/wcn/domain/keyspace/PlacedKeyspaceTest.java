package network.wcn.domain.keyspace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PlacedKeyspaceTest {
  private static final ShardSet SOME = ShardSet.ALL.filter(shard -> shard.index() < 10);
  private static final Placement THREE =
      new Placement(
          3,
          IntStream.of(1, 2, 4)
              .mapToObj(slot -> new Placement.Member(slot, Labels.NONE, 100))
              .toList());

  private final Keyspace keyspace = Keyspace.of(THREE, SOME);

  @Test
  void threeMembersEachHoldAllAndTwoAreAMajority() {
    assertTrue(keyspace.holdsAll(4, SOME));
    assertFalse(keyspace.holdsAll(3, SOME));
    assertEquals(3, keyspace.replicaCount());
    assertEquals(2, keyspace.replicas(new ShardId(0)).majority());
  }

  @Test
  void theOrderOfReplicasDoesNotMakeAnotherSet() {
    assertTrue(keyspace.replicas(new ShardId(0)).hasSameSlots(new ReplicaSet(0x01_02_04, 3)));
  }

  @Test
  void logsShowMembersAndReplicas() {
    assertEquals("Keyspace[1, 2, 4] with 3 placed replicas", keyspace.toString());
    assertEquals("[1, 2, 4]", new ReplicaSet(0x04_02_01, 3).toString());
  }

  @Test
  void aMemberIsFoundByItsSlot() {
    assertEquals(4, THREE.member(4).orElseThrow().slot());
    assertThrows(IllegalArgumentException.class, () -> new Placement.Member(256, Labels.NONE, 100));
  }

  @Test
  void labelsIgnoreCaseAndSpacing() {
    assertEquals("us-east", Labels.parseRegion("US-East"));
    assertTrue(new Labels("", "Acme Ltd").hasOrganizationOf(new Labels("", " ACME  ltd")));
    assertFalse(new Labels("", "Acme Ltd").hasOrganizationOf(new Labels("", "x".repeat(32))));
  }
}
