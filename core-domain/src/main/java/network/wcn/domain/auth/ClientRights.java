package network.wcn.domain.auth;

import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import network.wcn.domain.child.KeySpaces;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.usage.Quotas;

/**
 * Decides what a client may do at one node. Rights are per namespace, never per shard.
 *
 * <p>A peer is a client if any operator lists it in the contract, or if it is on this node's own
 * client list. It may read and write
 *
 * <ul>
 *   <li>the namespaces that an operator gives it in the contract,
 *   <li>the private namespaces of the tokens that it has presented, while those are valid,
 *   <li>the shared namespace, if this node offers it.
 * </ul>
 *
 * <p>In a namespace that this network stores for a parent, only the parent's list of clients
 * counts.
 *
 * <p>A token only proves that a client has a namespace's key. It never admits a peer that is not a
 * client. A private network names the clients that own a namespace. Once all of them are revoked,
 * nobody may use it, so a leaked key is of no use with another client's identity.
 *
 * <p>A client never copies shards. Rights are checked on every operation, so a revocation also
 * affects open connections.
 *
 * @see "docs/internals/protocol.md#private-namespaces"
 */
public final class ClientRights {

  private final String network;
  private final boolean allowsSharedNamespace;
  private final Predicate<PeerId> isListedByNode;

  /**
   * Creates the rules of one node.
   *
   * @param network address of the contract, as tokens name it
   * @param allowsSharedNamespace whether every client may use {@link Namespace#SHARED}
   */
  public ClientRights(
      String network, boolean allowsSharedNamespace, Predicate<PeerId> isListedByNode) {
    this.network = network;
    this.allowsSharedNamespace = allowsSharedNamespace;
    this.isListedByNode = isListedByNode;
  }

  /** Returns whether {@code peer} may connect as a client. */
  public boolean isClient(ClusterView view, PeerId peer) {
    return view.isClient(peer) || isListedByNode.test(peer);
  }

  /**
   * Returns whether {@code client} may read and write {@code namespace}.
   *
   * @param tokensByNamespace the {@linkplain PresentedTokens#namespaces namespaces} of the tokens
   *     that it has presented
   */
  public boolean mayUse(
      ClusterView view,
      PeerId client,
      Namespace namespace,
      Map<Namespace, TokenClaims> tokensByNamespace,
      long nowUnixSeconds) {
    if (KeySpaces.of(view).parents().find(namespace).isPresent()
        || Quotas.isRevoked(view, namespace)) {
      return false;
    }
    return view.mayUse(client, namespace)
        || (isClient(view, client)
            && isOpenTo(view, client, namespace, tokensByNamespace, nowUnixSeconds));
  }

  /** Returns whether the namespace is shared, or the client has proven that it has the key. */
  private boolean isOpenTo(
      ClusterView view,
      PeerId client,
      Namespace namespace,
      Map<Namespace, TokenClaims> tokensByNamespace,
      long nowUnixSeconds) {
    TokenClaims token = tokensByNamespace.get(namespace);
    return token == null
        ? allowsSharedNamespace && namespace.equals(Namespace.SHARED)
        : refusalOfToken(view, client, token, nowUnixSeconds).isEmpty();
  }

  /**
   * Returns why {@code client} may not use a namespace that this network stores for the parent of
   * {@code lease}, or empty if it may.
   *
   * @param nowNanos the time of the lease's clock
   */
  public Optional<Refusal> refusalForParent(
      ClusterView view,
      ParentLease lease,
      PeerId client,
      Namespace namespace,
      Map<Namespace, TokenClaims> tokensByNamespace,
      long nowUnixSeconds,
      long nowNanos) {
    Optional<Refusal> refusal = lease.refusalOf(namespace, nowNanos);
    if (refusal.isPresent()) {
      return refusal;
    }
    ClusterView parent = lease.view().orElseThrow();
    if (Quotas.isRevoked(parent, namespace)) {
      return Optional.of(Refusal.unauthorized());
    }
    boolean mayUse =
        parent.mayUse(client, namespace)
            || (lease.listsClient(client)
                && isOpenTo(view, client, namespace, tokensByNamespace, nowUnixSeconds));
    return mayUse ? Optional.empty() : Optional.of(Refusal.unauthorized());
  }

  /** Returns why a correctly signed token is not valid now, or empty if it is valid. */
  public Optional<AuthRefusal> refusalOfToken(
      ClusterView view, PeerId client, TokenClaims token, long nowUnixSeconds) {
    return token.refusal(network, client, view, nowUnixSeconds);
  }

  /**
   * Returns whether {@code client} may call this node as a replica for {@code namespace}. Any
   * client may use verified namespaces, which are available only through direct calls.
   *
   * @param tokensByNamespace as for {@link #mayUse}
   */
  public boolean mayUseDirectly(
      ClusterView view,
      PeerId client,
      Namespace namespace,
      Map<Namespace, TokenClaims> tokensByNamespace,
      long nowUnixSeconds) {
    if (KeySpaces.of(view).children().find(namespace).isPresent()) {
      // The namespace is registered to another network. The client falls back to a coordinator,
      // whose refusal explains that.
      return false;
    }
    if (namespace.isVerified()) {
      // A write needs the owner's signature, and the namespace's ID cannot be guessed.
      return view.settings().allowsVerifiedNamespaces() && isClient(view, client);
    }
    return mayUse(view, client, namespace, tokensByNamespace, nowUnixSeconds);
  }
}
