package network.wcn.domain.auth;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import network.wcn.domain.child.KeySpaceRegistry;
import network.wcn.domain.child.KeySpaces;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.ClusterViewReader;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.ViewUpdate;
import network.wcn.domain.operation.Refusal;

/**
 * What a node of a child network knows of a parent's view, and until when it may act on it. The
 * parent decides who may use the namespaces that it has handed over, and the child enforces that.
 *
 * <p>The node regularly asks the parent's nodes for their views. It believes a view only if the
 * operators that report it hold a majority of some shard in the view that it believed before; at
 * first, if most of the registered nodes that reply report it. So a false view cannot name its own
 * voters. A believed view renews the lease if such a majority of its own operators reports it.
 *
 * <p>A command that revokes a client or removes the child waits until a majority of every shard has
 * the change. So each later renewal sees the change, and each earlier one ends within {@link
 * KeySpaceRegistry#LEASE}.
 *
 * <p>Immutable. Times are those of the node's monotonic clock.
 *
 * @see "docs/deploy/key-spaces.md#access"
 */
public final class ParentLease {

  /** The lease of a node that has not heard from the parent. */
  public static final ParentLease NONE =
      new ParentLease(Optional.empty(), Optional.empty(), Set.of(), OptionalLong.empty());

  private final Optional<ClusterView> view;
  private final Optional<ClusterView> believedView;
  private final Set<Namespace> namespaces;
  private final OptionalLong renewedNanos;

  private ParentLease(
      Optional<ClusterView> view,
      Optional<ClusterView> believedView,
      Set<Namespace> namespaces,
      OptionalLong renewedNanos) {
    this.view = view;
    this.believedView = believedView;
    this.namespaces = namespaces;
    this.renewedNanos = renewedNanos;
  }

  /**
   * Returns the lease after the parent's nodes have reported their views.
   *
   * @param registered the parent's nodes at the time of the registration
   * @param askedNanos when the first of them was asked
   * @param reader has the parent's cluster key
   * @param leadsHere whether an entry of the parent has the address of this network
   */
  public ParentLease after(
      Map<PeerId, ContractView> replies,
      Set<PeerId> registered,
      long askedNanos,
      ClusterViewReader reader,
      Predicate<KeySpaceRegistry.Entry> leadsHere) {
    Optional<ClusterView> believed =
        replies.values().stream()
            .distinct()
            .filter(reported -> isBelievable(reported, replies, registered))
            .max(Comparator.comparing(ContractView::version))
            .flatMap(reported -> successor(reported, reader));
    if (believed.isEmpty()) {
      return this;
    }
    if (!hasQuorum(believed.get().contract(), replies, believed.get())) {
      return new ParentLease(view, believed, namespaces, renewedNanos);
    }
    return new ParentLease(
        believed,
        believed,
        KeySpaces.of(believed.get()).children().entries().stream()
            .filter(leadsHere)
            .map(KeySpaceRegistry.Entry::namespace)
            .collect(Collectors.toUnmodifiableSet()),
        OptionalLong.of(askedNanos));
  }

  private boolean isBelievable(
      ContractView reported, Map<PeerId, ContractView> replies, Set<PeerId> registered) {
    if (believedView.isPresent()) {
      return hasQuorum(reported, replies, believedView.get());
    }
    List<ContractView> votes =
        registered.stream().filter(replies::containsKey).map(replies::get).toList();
    return Collections.frequency(votes, reported) > votes.size() / 2;
  }

  /** Returns whether a majority of some shard of {@code voters} has replied {@code reported}. */
  private static boolean hasQuorum(
      ContractView reported, Map<PeerId, ContractView> replies, ClusterView voters) {
    Set<Integer> slots =
        replies.keySet().stream()
            .filter(node -> reported.equals(replies.get(node)))
            .flatMap(node -> voters.slotsOfNode(node).stream())
            .collect(Collectors.toSet());
    return voters.primary().spareReplicas(slots::contains) < 0;
  }

  /** Returns {@code reported} decoded, unless it is invalid or older than the lease's view. */
  private Optional<ClusterView> successor(ContractView reported, ClusterViewReader reader) {
    if (view.isPresent() && reported.version().compareTo(view.get().version()) < 0) {
      return Optional.empty();
    }
    ViewUpdate update =
        view.isPresent() ? reader.read(reported, view.get()) : reader.read(reported);
    return update instanceof ViewUpdate.Accepted(ClusterView accepted)
        ? Optional.of(accepted)
        : Optional.empty();
  }

  /** Returns the view that last renewed the lease, even if the lease has ended. */
  Optional<ClusterView> view() {
    return view;
  }

  /** Returns the latest believed view, which says which nodes to ask but gives no rights. */
  public Optional<ClusterView> believedView() {
    return believedView;
  }

  /** Returns whether the lease was renewed by a request that was sent at {@code askedNanos}. */
  public boolean wasRenewedAt(long askedNanos) {
    return renewedNanos.equals(OptionalLong.of(askedNanos));
  }

  public boolean isValid(long nowNanos) {
    return renewedNanos.isPresent()
        && nowNanos - renewedNanos.getAsLong() < KeySpaceRegistry.LEASE.toNanos();
  }

  /** Returns whether {@code peer} may connect to the child, which by itself opens no namespace. */
  public boolean listsClient(PeerId peer) {
    return view.isPresent() && view.get().isClient(peer);
  }

  /** Returns why the child must serve {@code namespace} to nobody now, or empty if it may. */
  Optional<Refusal> refusalOf(Namespace namespace, long nowNanos) {
    if (!isValid(nowNanos)) {
      return Optional.of(Refusal.Kind.PARENT_UNREACHABLE.refusal());
    }
    return namespaces.contains(namespace)
        ? Optional.empty()
        : Optional.of(Refusal.Kind.NOT_REGISTERED.refusal());
  }
}
