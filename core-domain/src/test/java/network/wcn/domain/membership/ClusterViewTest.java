package network.wcn.domain.membership;

import static network.wcn.domain.membership.ViewFixture.FIRST_FIVE;
import static network.wcn.domain.membership.ViewFixture.LAST_FIVE;
import static network.wcn.domain.membership.ViewFixture.NEVER;
import static network.wcn.domain.membership.ViewFixture.id;
import static network.wcn.domain.membership.ViewFixture.peer;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.InvariantException;
import network.wcn.domain.auth.NodeRights;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.operation.Refusal;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ClusterViewTest {
  private final ContractView six = ViewFixture.sixOperators();

  @Tag("bootstrapping")
  @Test
  void withoutTheChainANewerViewCountsOnceMostOperatorsTellIt() {
    ClusterView view = ViewFixture.view(six);
    ContractView newer = six.withVersion(BigInteger.TWO);
    ContractView invented = newer.withMaintenance(Optional.of(id(1)));

    assertEquals(Optional.empty(), view.newerOf(List.of(newer, newer, newer, invented)));
    assertEquals(Optional.of(newer), view.newerOf(List.of(newer, newer, newer, newer, invented)));
    assertEquals(Optional.empty(), view.newerOf(List.of(six, six, six, six, six)));
  }

  @Test
  void clientsMayUseTheNamespacesThatTheirOperatorLists() {
    ClusterView view = ViewFixture.view(six);

    assertTrue(view.isClient(peer(2, 100)));
    assertTrue(view.mayUse(peer(2, 100), new Namespace(id(3), 1)));
    assertTrue(view.mayUse(peer(2, 100), new Namespace(id(3), 255)));
    assertFalse(view.mayUse(peer(2, 100), new Namespace(id(3), 0)));
  }

  @Test
  void clientsMayNotUseNamespacesOfOtherOperators() {
    ClusterView view = ViewFixture.view(six);

    assertFalse(view.mayUse(peer(2, 100), new Namespace(id(4), 1)));
    assertFalse(view.mayUse(peer(2, 100), new Namespace(id(99), 1)));
    assertFalse(view.mayUse(peer(2, 0), new Namespace(id(3), 1)));
  }

  @Test
  void nodesAreNotClientsAndClientsAreNotNodes() {
    ClusterView view = ViewFixture.view(six);

    assertTrue(view.isNode(peer(5, 1)));
    assertEquals(List.of(5), view.slotsOfNode(peer(5, 1)));
    assertFalse(view.isClient(peer(5, 1)));
    assertFalse(view.isNode(peer(5, 100)));
    assertEquals(List.of(), view.slotsOfNode(peer(5, 100)));
  }

  @Test
  void anOperatorThatListsAnothersNodeDoesNotOwnIt() {
    List<Optional<OperatorEntry>> slots = new ArrayList<>(six.operatorSlots());
    slots.set(1, Optional.of(new OperatorEntry(id(2), ViewFixture.entry(5).data())));
    ClusterView view = ViewFixture.view(six.withOperatorSlots(slots));

    assertEquals(List.of(1, 5), view.slotsOfNode(peer(5, 1)));
    assertEquals(OptionalInt.of(5), view.ownSlot(peer(5, 1), Optional.of(id(6))));
    assertEquals(OptionalInt.empty(), view.ownSlot(peer(5, 1), Optional.empty()));
    assertEquals(OptionalInt.empty(), view.ownSlot(peer(5, 1), Optional.of(id(3))));
    assertEquals(OptionalInt.of(3), view.ownSlot(peer(3, 0), Optional.empty()));
  }

  @Test
  void nodesGetStoredRecordsOfWhatTheirOperatorHolds() {
    long now = 1_800_000_000_000_000_000L;
    ClusterView view =
        ViewFixture.view(
            six.withMigration(
                2, List.of(ViewFixture.spec(List.of(0, 1, 2, 3, 4, 5)), FIRST_FIVE), NEVER));
    ShardSet own = ShardSet.ALL.filter(shard -> view.primaryReplicas(shard).contains(3));

    assertEquals(Optional.empty(), NodeRights.refusalOfCopy(view, peer(3, 0), own, 2, now));
    assertEquals(
        Optional.of(Refusal.Code.UNAUTHORIZED),
        NodeRights.refusalOfCopy(view, peer(3, 0), ShardSet.ALL, 2, now).map(Refusal::code));
    assertEquals(
        Optional.of(Refusal.keyspaceVersionMismatch()),
        NodeRights.refusalOfCopy(view, peer(3, 0), own, 1, now));
    assertEquals(
        Optional.of(Refusal.unauthorized()),
        NodeRights.refusalOfCopy(view, peer(3, 100), own, 2, now));
  }

  @Test
  void everyNodePullsWhileAMigrationRuns() {
    ContractMigration running = new ContractMigration(1, 1_000, 0, SlotMask.of(List.of(5)));
    ClusterView view =
        ViewFixture.view(six.withMigration(1, List.of(FIRST_FIVE, LAST_FIVE), running));
    ShardSet shard = ShardSet.ALL.filter(any -> any.index() == 7);
    long begun = 1_000_000_000_000L + 7_500_000_000L;

    assertEquals(Optional.empty(), NodeRights.refusalOfCopy(view, peer(5, 0), shard, 1, begun));
    for (long version : List.of(0L, 2L)) {
      assertEquals(
          Optional.of(Refusal.keyspaceVersionMismatch()),
          NodeRights.refusalOfCopy(view, peer(3, 0), shard, version, begun));
    }
    assertEquals(
        Optional.of(Refusal.keyspaceVersionMismatch()),
        NodeRights.refusalOfCopy(view, peer(5, 0), shard, 1, begun - 1));
  }

  @Test
  void aCorruptedOperatorKeepsItsShardsButHasNoNodes() {
    ClusterView view = ViewFixture.view(six);
    ClusterView corrupted =
        ViewFixture.reader()
            .read(replaced(six, 2, new OperatorEntry(id(3), ViewFixture.CORRUPTED)), view)
            .orElseThrow();

    CorruptedOperator operator =
        assertInstanceOf(CorruptedOperator.class, corrupted.operator(2).orElseThrow());
    assertEquals(ViewFixture.CORRUPTED, operator.data());
    assertEquals(List.of(), corrupted.nodes(2));
    assertFalse(corrupted.isNode(peer(2, 0)));
    assertFalse(corrupted.isClient(peer(2, 100)));
    assertSame(view.primary(), corrupted.primary());
    assertTrue(corrupted.primary().members().contains(2));
  }

  @Test
  void shardsHaveASecondReplicaSetWhileAMigrationRuns() {
    ShardId shard = new ShardId(7);
    ClusterView before = ViewFixture.view(six);
    assertEquals(Optional.empty(), before.migratingReplicas(shard));

    ClusterView during = ViewFixture.reader().read(migrating(six), before).orElseThrow();

    assertEquals(before.primaryReplicas(shard), during.primaryReplicas(shard));
    assertTrue(during.migratingReplicas(shard).orElseThrow().contains(5));
    assertFalse(during.migratingReplicas(shard).orElseThrow().contains(0));
  }

  private static ContractView replaced(ContractView view, int slot, OperatorEntry operator) {
    List<Optional<OperatorEntry>> slots = new ArrayList<>(view.operatorSlots());
    slots.set(slot, Optional.of(operator));
    return view.withOperatorSlots(slots);
  }

  private static ContractView migrating(ContractView view) {
    return view.withMigration(
        1, List.of(FIRST_FIVE, LAST_FIVE), new ContractMigration(1, 10, 0, LAST_FIVE.operators()));
  }

  @Test
  void whatDidNotChangeIsTakenOver() {
    ViewFixture.FakeData data = new ViewFixture.FakeData();
    ClusterViewReader reader = new ClusterViewReader(data);
    ClusterView first = reader.read(six).orElseThrow();
    assertEquals(6, data.decodedCount);

    OperatorEntry changed = new OperatorEntry(id(1), Bytes.of((byte) 77));
    ClusterView second = reader.read(replaced(six, 0, changed), first).orElseThrow();
    assertEquals(7, data.decodedCount);
    assertSame(first.primary(), second.primary());
    assertSame(first.operator(1).orElseThrow(), second.operator(1).orElseThrow());
    assertTrue(second.isNode(peer(77, 0)));
    assertFalse(second.isNode(peer(0, 0)));

    ClusterView migrating = reader.read(migrating(second.contract()), second).orElseThrow();
    ContractView completed =
        migrating
            .contract()
            .withMigration(
                1, List.of(FIRST_FIVE, LAST_FIVE), new ContractMigration(1, 10, 0, SlotMask.EMPTY))
            .withVersion(BigInteger.valueOf(9));
    assertSame(
        migrating.migration().orElseThrow().target(),
        reader.read(completed, migrating).orElseThrow().primary());
    assertEquals(7, data.decodedCount);
  }

  @Test
  void eventsOfThePastAreIncluded() {
    ClusterView view = ViewFixture.view(six.withVersion(BigInteger.TEN));

    assertTrue(view.includes(finished(9)));
    assertTrue(view.includes(finished(10)));
    assertFalse(view.includes(finished(11)));
  }

  private static ContractEvent finished(long version) {
    return new ContractEvent.MaintenanceToggled(id(1), false, BigInteger.valueOf(version));
  }

  @Test
  void slotsBeyondTheLastAreEmpty() {
    ClusterView view = ViewFixture.view(six);
    assertEquals(Optional.empty(), view.operator(6));
    assertEquals(Optional.empty(), view.operator(255));
    assertEquals(List.of(), view.nodes(-1));
    assertEquals(OptionalInt.of(5), view.slotOf(id(6)));
    assertEquals(OptionalInt.empty(), view.slotOf(id(7)));
  }

  @Test
  void aRejectedViewSaysWhy() {
    ViewUpdate update =
        ViewFixture.reader().read(six.withOperatorSlots(six.operatorSlots().subList(0, 4)));

    InvariantException violation = assertThrows(InvariantException.class, update::orElseThrow);
    assertTrue(violation.toString().contains("names slot 4, which is empty"), violation.toString());
  }

  private ContractView withSlots(int count) {
    return six.withOperatorSlots(
            IntStream.range(0, count)
                .mapToObj(slot -> Optional.of(ViewFixture.entry(slot)))
                .toList())
        .withMigration(0, List.of(ViewFixture.NOBODY, ViewFixture.NOBODY), ViewFixture.NEVER);
  }

  @Test
  void aClusterHasOneTo256Slots() {
    assertTrue(ViewRules.problem(withSlots(0)).isPresent());
    assertEquals(Optional.empty(), ViewRules.problem(withSlots(1)));
    assertEquals(Optional.empty(), ViewRules.problem(withSlots(256)));
    assertDoesNotThrow(() -> Ledger.restored(withSlots(256), OperatorId.ZERO, Map.of()));
    assertThrows(
        IllegalArgumentException.class,
        () -> Ledger.restored(withSlots(257), OperatorId.ZERO, Map.of()));
  }

  @Test
  void anInvalidViewIsExplained() {
    ContractView five = six.withOperatorSlots(six.operatorSlots().subList(0, 5));
    ContractView abortedNever =
        six.withMigration(
            0, six.keyspaces(), new ContractMigration(1, 1, Long.MAX_VALUE, SlotMask.EMPTY));

    assertEquals(
        Optional.of("the keyspace names slot 5, which is empty"),
        ViewRules.problem(migrating(five)));
    assertEquals(
        Optional.of("operator " + id(1) + " holds two slots"),
        ViewRules.problem(replaced(six, 5, ViewFixture.entry(0))));
    assertTrue(ViewRules.problem(abortedNever).orElseThrow().startsWith("abortedAt"));
  }

  @Test
  void aViewMayHaveMoreSlotsThanTheOneBefore() {
    ClusterView five = ViewFixture.view(six.withOperatorSlots(six.operatorSlots().subList(0, 5)));

    assertEquals(6, ViewFixture.reader().read(six, five).orElseThrow().operators().size());
  }

  @Test
  void aViewNamesWhoIsInMaintenance() {
    assertEquals(
        Optional.of(id(2)),
        ViewFixture.view(six.withMaintenance(Optional.of(id(2)))).maintenance());
  }

  @Test
  void aMigrationCanBeAbortedInTheSecondOfItsStart() {
    assertTrue(new ContractMigration(1, 10, 10, SlotMask.EMPTY).isAborted());
    assertFalse(new ContractMigration(2, 11, 10, SlotMask.EMPTY).isAborted());
  }
}
