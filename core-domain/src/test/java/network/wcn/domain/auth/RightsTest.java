package network.wcn.domain.auth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.child.KeySpaceRegistry;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.ViewFixture;
import network.wcn.domain.operation.Condition;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.usage.ClientQuota;
import network.wcn.domain.usage.Quotas;
import network.wcn.domain.verified.Owners;
import org.junit.jupiter.api.Test;

/** Checks what clients and other nodes may do. */
class RightsTest {
  private static final String NETWORK = "0x" + "ab".repeat(20);
  private static final long NOW = 1_800_000_000;
  private static final PeerId GUEST = ViewFixture.peer(77, 0);
  private static final PeerId NODE = ViewFixture.peer(0, 1);
  private static final Bytes KEY = Bytes.fromHex("07".repeat(32));
  private static final TokenClaims TOKEN =
      new TokenClaims(
          NETWORK, GUEST, NODE, TokenClaims.STORAGE, NOW, NOW + 60, List.of(KEY), Optional.of("a"));

  private final ClusterView view = ViewFixture.view(ViewFixture.sixOperators());
  private final Set<PeerId> listed = new HashSet<>(Set.of(GUEST));

  private final ClientRights rights = new ClientRights(NETWORK, false, listed::contains);

  private boolean mayUsePrivateNamespace(long nowUnixSeconds) {
    return rights.mayUse(view, GUEST, Namespace.ofKey(KEY), TOKEN.namespaces(), nowUnixSeconds);
  }

  @Test
  void aTokenOpensItsNamespaceUntilItExpires() {
    assertTrue(mayUsePrivateNamespace(NOW));
    assertFalse(mayUsePrivateNamespace(NOW + 3_600));
  }

  @Test
  void aTokenIsOfNoUseToAPeerThatIsNoClientAnyMore() {
    listed.clear();
    assertFalse(mayUsePrivateNamespace(NOW));
  }

  private boolean mayUseNamespaceOf(PeerId... owners) {
    Namespace namespace = Namespace.ofKey(KEY);
    Quotas named =
        new Quotas(
            Stream.of(owners)
                .map(owner -> new ClientQuota("shop", owner, namespace, 0, 0))
                .toList());
    ClusterView naming =
        ViewFixture.readerWith(KeySpaceRegistry.EMPTY, named).read(view.contract()).orElseThrow();
    return rights.mayUse(naming, GUEST, namespace, TOKEN.namespaces(), NOW);
  }

  @Test
  void aNamespacesKeyIsOfNoUseOnceAllItsClientsAreRevoked() {
    PeerId revoked = ViewFixture.peer(78, 0);

    assertFalse(mayUseNamespaceOf(revoked));
    assertTrue(mayUseNamespaceOf(revoked, ViewFixture.peer(0, 100)));
  }

  @Test
  void theSharedNamespaceIsOpenOnlyWhereANodeOffersIt() {
    ClientRights sharing = new ClientRights(NETWORK, true, listed::contains);

    assertTrue(sharing.mayUse(view, GUEST, Namespace.SHARED, Map.of(), NOW));
    assertFalse(rights.mayUse(view, GUEST, Namespace.SHARED, Map.of(), NOW));
  }

  @Test
  void replicasServeOnlyNodesThatNameTheKeyspaceInForce() {
    RequestSummary current = summaryOf(new Operation.Get(Namespace.SHARED, KEY));
    long now = NOW * 1_000_000_000;

    assertEquals(Optional.empty(), NodeRights.check(view, NODE, current, now));
    assertEquals(Optional.of(Refusal.unauthorized()), NodeRights.check(view, GUEST, current, now));
    assertEquals(
        Optional.of(Refusal.keyspaceVersionMismatch()),
        NodeRights.check(view, NODE, new RequestSummary(OptionalLong.empty(), false), now));
  }

  private boolean mayCallDirectly(TokenClaims token, Namespace namespace, long nowUnixSeconds) {
    return rights.mayUseDirectly(view, GUEST, namespace, token.namespaces(), nowUnixSeconds);
  }

  @Test
  void aTokenOpensNothingToDirectCallsOnceItsClientIsRemoved() {
    ClusterView on = ViewFixture.view(ViewFixture.withVerifiedNamespaces(view.contract()));
    assertTrue(mayCallDirectly(TOKEN, Namespace.ofKey(KEY), NOW));

    listed.clear();

    assertFalse(mayCallDirectly(TOKEN, Namespace.ofKey(KEY), NOW));
    assertFalse(
        rights.mayUseDirectly(on, GUEST, Owners.OWNER.namespace(), TOKEN.namespaces(), NOW));
  }

  @Test
  void onlyWhatANodeWouldServeItselfIsForwarded() {
    RequestSummary current = summaryOf(new Operation.Get(Namespace.SHARED, KEY));
    OperatorId third = ViewFixture.id(3);
    long now = NOW * 1_000_000_000;

    assertEquals(OptionalInt.of(2), NodeRights.slotToForwardTo(view, NODE, third, current, now));
    assertEquals(OptionalInt.empty(), NodeRights.slotToForwardTo(view, GUEST, third, current, now));
    assertEquals(
        OptionalInt.empty(),
        NodeRights.slotToForwardTo(
            view, NODE, third, new RequestSummary(OptionalLong.of(7), false), now));
    assertEquals(
        OptionalInt.empty(),
        NodeRights.slotToForwardTo(view, NODE, ViewFixture.id(99), current, now));
  }

  @Test
  void aVerifiedNamespaceIsOpenToDirectCallsOfClientsOnceTheOwnerAllowsIt() {
    ClientRights plain = new ClientRights("network", false, _ -> false);
    ClusterView off = ViewFixture.view(ViewFixture.sixOperators());
    ClusterView on = ViewFixture.view(ViewFixture.withVerifiedNamespaces(off.contract()));
    Namespace verified = Owners.OWNER.namespace();
    PeerId listed = ViewFixture.peer(0, 100);

    assertTrue(plain.mayUseDirectly(on, listed, verified, Map.of(), 0));
    assertFalse(plain.mayUseDirectly(off, listed, verified, Map.of(), 0));
    assertFalse(plain.mayUseDirectly(on, ViewFixture.peer(0, 101), verified, Map.of(), 0));
    assertFalse(plain.mayUse(on, listed, verified, Map.of(), 0));
  }

  @Test
  void aClientMayUseTheNamespacesThatItsOperatorGivesIt() {
    PeerId client = ViewFixture.peer(0, 100);

    assertTrue(rights.mayUse(view, client, new Namespace(ViewFixture.id(1), 1), Map.of(), NOW));
    assertTrue(
        rights.mayUseDirectly(view, client, new Namespace(ViewFixture.id(1), 1), Map.of(), NOW));
    assertFalse(
        rights.mayUseDirectly(view, client, new Namespace(ViewFixture.id(1), 2), Map.of(), NOW));
    assertFalse(rights.mayUse(view, client, new Namespace(ViewFixture.id(2), 1), Map.of(), NOW));
  }

  @Test
  void otherNodesMayReadTheRecordsOfNodesButNotWriteThem() {
    RecordVersion version = new RecordVersion(1);
    Operation.Del delete = new Operation.Del(Namespace.OF_NODES, KEY, version);
    long now = NOW * 1_000_000_000;

    for (Operation allowed :
        List.of(
            new Operation.Get(Namespace.OF_NODES, KEY),
            new Operation.Del(Namespace.SHARED, KEY, version))) {
      assertEquals(Optional.empty(), NodeRights.check(view, NODE, summaryOf(allowed), now));
    }
    for (Operation forbidden :
        List.of(delete, new Operation.Conditional(delete, Condition.ABSENT, 1))) {
      RequestSummary request = summaryOf(forbidden);
      assertEquals(Optional.of(Refusal.unauthorized()), NodeRights.check(view, NODE, request, now));
      assertEquals(
          OptionalInt.empty(),
          NodeRights.slotToForwardTo(view, NODE, ViewFixture.id(3), request, now));
    }
  }

  private RequestSummary summaryOf(Operation operation) {
    return RequestSummary.of(
        new StorageRequest(
            operation, OptionalLong.of(view.contract().keyspaceVersion()), Optional.empty()));
  }

  private static Optional<Refusal> refusalOfCopy(
      ClusterView view, PeerId peer, long keyspaceVersion) {
    return NodeRights.refusalOfCopy(view, peer, ShardSet.ALL, keyspaceVersion, NOW * 1_000_000_000);
  }

  /** Slot 5 has no shards. */
  @Test
  void outsideAMigrationOnlyHoldersCopyShardsAndOnlyByTheKeyspaceInForce() {
    assertEquals(Optional.empty(), refusalOfCopy(view, NODE, 0));
    assertEquals(Optional.of(Refusal.keyspaceVersionMismatch()), refusalOfCopy(view, NODE, 1));
    assertEquals(Optional.of(Refusal.unauthorized()), refusalOfCopy(view, GUEST, 0));
    assertEquals(
        Refusal.Code.UNAUTHORIZED,
        refusalOfCopy(view, ViewFixture.peer(5, 0), 0).orElseThrow().code());
  }

  @Test
  void whereAllMachinesAreOneOwnersAnyNodeMayBackUp() {
    long now = NOW * 1_000_000_000;
    assertEquals(
        Optional.empty(), NodeRights.refusalOfBackup(view, ViewFixture.peer(5, 0), 0, now));
    assertEquals(
        Optional.of(Refusal.unauthorized()), NodeRights.refusalOfBackup(view, GUEST, 0, now));
  }

  @Test
  void duringAMigrationAJoinerMayCopy() {
    assertEquals(
        Optional.empty(),
        refusalOfCopy(ViewFixture.verifiedInMigration(), ViewFixture.peer(5, 0), 1));
  }

  @Test
  void anOperatorSendsShardsThatItDoesNotHoldOnlyDuringAMigration() {
    assertEquals(
        Optional.empty(), NodeRights.refusalAsSource(view, OptionalInt.of(0), ShardSet.ALL));
    assertTrue(NodeRights.refusalAsSource(view, OptionalInt.of(5), ShardSet.ALL).isPresent());
    assertTrue(NodeRights.refusalAsSource(view, OptionalInt.empty(), ShardSet.ALL).isPresent());
    assertEquals(
        Optional.empty(),
        NodeRights.refusalAsSource(
            ViewFixture.verifiedInMigration(), OptionalInt.of(5), ShardSet.ALL));
  }
}
