package network.wcn.domain.auth;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import network.wcn.domain.child.KeySpaceRegistry;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.ViewFixture;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.usage.ClientQuota;
import network.wcn.domain.usage.Quotas;
import org.junit.jupiter.api.Test;

/** A parent with six operators, of which five hold the shards, has handed over one namespace. */
class ParentLeaseTest {
  private static final Namespace NAMESPACE = new Namespace(ViewFixture.id(1), 1);
  private static final PeerId CLIENT = ViewFixture.peer(0, 100);
  private static final long END = KeySpaceRegistry.LEASE.toNanos();
  private static final ContractView REGISTERED = ViewFixture.sixOperatorsAt(2);
  private static final ContractView REMOVED = ViewFixture.sixOperatorsAt(3);
  private static final PeerId STRANGER = ViewFixture.peer(77, 100);

  /** Has a high version, and an operator that lists {@link #STRANGER}. */
  private static final ContractView FALSE =
      ViewFixture.sixOperatorsAt(1_000)
          .withOperatorSlots(
              IntStream.of(0, 1, 2, 3, 4, 77)
                  .mapToObj(number -> Optional.of(ViewFixture.entry(number)))
                  .toList());

  private final ClientRights rights = new ClientRights("child", true, _ -> true);
  private final ClusterView child = ViewFixture.view(ViewFixture.sixOperators());
  private Set<PeerId> registered =
      IntStream.range(0, 6).mapToObj(slot -> ViewFixture.peer(slot, 0)).collect(toSet());
  private Quotas named = Quotas.NONE;
  private ParentLease lease = ParentLease.NONE;

  private void receive(long askedNanos, ContractView... viewsBySlot) {
    Map<PeerId, ContractView> replies = new HashMap<>();
    for (int slot = 0; slot < viewsBySlot.length; slot++) {
      replies.put(ViewFixture.peer(slot, 0), viewsBySlot[slot]);
    }
    KeySpaceRegistry registry =
        replies.containsValue(REMOVED)
            ? KeySpaceRegistry.EMPTY
            : KeySpaceRegistry.EMPTY.withPending("eu", NAMESPACE);
    lease =
        lease.after(
            replies, registered, askedNanos, ViewFixture.readerWith(registry, named), _ -> true);
  }

  private Optional<Refusal> refusalAt(long nowNanos, PeerId client) {
    return rights.refusalForParent(child, lease, client, NAMESPACE, Map.of(), 0, nowNanos);
  }

  @Test
  void onlyTheParentsClientsAreServedAndOnlyUntilTheLeaseEnds() {
    assertThat(refusalAt(0, CLIENT)).contains(Refusal.Kind.PARENT_UNREACHABLE.refusal());

    receive(0, REGISTERED, REGISTERED, REGISTERED);

    assertThat(refusalAt(END - 1, CLIENT)).isEmpty();
    assertThat(refusalAt(END - 1, STRANGER)).contains(Refusal.unauthorized());
    assertThat(refusalAt(END, CLIENT)).contains(Refusal.Kind.PARENT_UNREACHABLE.refusal());
  }

  @Test
  void theNamespaceOfARevokedClientIsClosedInTheChildToo() {
    named = new Quotas(List.of(new ClientQuota("shop", STRANGER, NAMESPACE, 0, 0)));

    receive(0, REGISTERED, REGISTERED, REGISTERED);

    assertThat(refusalAt(0, CLIENT)).contains(Refusal.unauthorized());
  }

  @Test
  void aMinorityCannotRenewTheLease() {
    receive(0, REGISTERED, REGISTERED, REGISTERED);

    receive(END, REGISTERED, REGISTERED);

    assertThat(refusalAt(END, CLIENT)).contains(Refusal.Kind.PARENT_UNREACHABLE.refusal());
  }

  @Test
  void oneNodesFalseViewAdmitsNoClient() {
    receive(0, REGISTERED, REGISTERED, REGISTERED, FALSE);

    assertThat(lease.listsClient(STRANGER)).isFalse();
    assertThat(refusalAt(0, CLIENT)).isEmpty();
  }

  @Test
  void oneNodesFalseViewDoesNotBlockLaterRenewals() {
    receive(0, FALSE);

    receive(END, REGISTERED, REGISTERED, REGISTERED);

    assertThat(refusalAt(END, CLIENT)).isEmpty();
  }

  @Test
  void aMinorityCannotChooseWhichNodesAreAskedNext() {
    receive(0, REGISTERED, REGISTERED, REGISTERED);

    receive(1, FALSE, REGISTERED);

    assertThat(lease.believedView().map(ClusterView::contract)).contains(REGISTERED);
    assertThat(lease.listsClient(STRANGER)).isFalse();
  }

  @Test
  void theOnlyRegisteredNodeGivesAddressesButNoRights() {
    registered = Set.of(ViewFixture.peer(0, 0));

    receive(0, REGISTERED);

    assertThat(lease.believedView().map(ClusterView::contract)).contains(REGISTERED);
    assertThat(refusalAt(0, CLIENT)).contains(Refusal.Kind.PARENT_UNREACHABLE.refusal());
  }

  @Test
  void aMajorityThatDisagreesCannotRenewTheLease() {
    receive(0, REGISTERED, REGISTERED, ViewFixture.sixOperatorsAt(1));

    assertThat(refusalAt(0, CLIENT)).contains(Refusal.Kind.PARENT_UNREACHABLE.refusal());
  }

  @Test
  void anOlderViewCannotUndoARemoval() {
    receive(0, REMOVED, REMOVED, REMOVED);
    assertThat(refusalAt(0, CLIENT)).contains(Refusal.Kind.NOT_REGISTERED.refusal());

    receive(END, REGISTERED, REGISTERED, REGISTERED);

    assertThat(refusalAt(END, CLIENT)).contains(Refusal.Kind.PARENT_UNREACHABLE.refusal());
  }
}
