package network.wcn.domain.auth;

import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.ClusterView;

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
 * <p>A client never copies shards. Rights are checked on every operation, so a revocation also
 * affects open connections.
 *
 * @see "docs/internals/protocol.md#private-namespaces"
 */
public final class ClientRights {
  /**
   * For how long after it was issued a token admits a client that this node does not list. It is
   * short because the issuer may have taken the client off its list.
   */
  public static final long ADMISSION_SECONDS = 300;

  private final String network;
  private final boolean allowsSharedNamespace;
  private final Predicate<PeerId> isListedByNode;
  private final Predicate<TokenClaims> isRevoked;

  /**
   * Creates the rules of one node.
   *
   * @param network address of the contract, as tokens name it
   * @param allowsSharedNamespace whether every client may use {@link Namespace#SHARED}
   */
  public ClientRights(
      String network,
      boolean allowsSharedNamespace,
      Predicate<PeerId> isListedByNode,
      Predicate<TokenClaims> isRevoked) {
    this.network = network;
    this.allowsSharedNamespace = allowsSharedNamespace;
    this.isListedByNode = isListedByNode;
    this.isRevoked = isRevoked;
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
    if (view.mayUse(client, namespace)) {
      return true;
    }
    if (!isClient(view, client)) {
      return false;
    }
    TokenClaims token = tokensByNamespace.get(namespace);
    return token == null
        ? allowsSharedNamespace && namespace.equals(Namespace.SHARED)
        : refusalOfToken(view, client, token, nowUnixSeconds).isEmpty();
  }

  /** Returns why a correctly signed token is not valid now, or empty if it is valid. */
  public Optional<AuthRefusal> refusalOfToken(
      ClusterView view, PeerId client, TokenClaims token, long nowUnixSeconds) {
    return token
        .refusal(network, client, view, nowUnixSeconds)
        .or(() ->
            isRevoked.test(token) ? Optional.of(AuthRefusal.TOKEN_REVOKED) : Optional.empty());
  }

  /**
   * Returns whether {@code client} may call this node as a replica for {@code namespace}. A client
   * that is listed only by another node needs a recent token, and may use that token's private
   * namespaces. Any admitted client may use verified namespaces, which are available only through
   * direct calls.
   *
   * @param tokensByNamespace as for {@link #mayUse}
   */
  public boolean mayUseDirectly(
      ClusterView view,
      PeerId client,
      Namespace namespace,
      Map<Namespace, TokenClaims> tokensByNamespace,
      long nowUnixSeconds) {
    if (view.keySpaces().find(namespace).isPresent()) {
      // The namespace is registered to another network. The client falls back to a coordinator,
      // whose refusal explains that.
      return false;
    }
    if (namespace.isVerified()) {
      // A write needs the owner's signature, and the namespace's ID cannot be guessed.
      return view.settings().allowsVerifiedNamespaces()
          && (isClient(view, client)
              || tokensByNamespace.values().stream()
                  .anyMatch(
                      token -> refusalOfAdmission(view, client, token, nowUnixSeconds).isEmpty()));
    }
    if (isClient(view, client)) {
      return mayUse(view, client, namespace, tokensByNamespace, nowUnixSeconds);
    }
    TokenClaims token = tokensByNamespace.get(namespace);
    return token != null && refusalOfAdmission(view, client, token, nowUnixSeconds).isEmpty();
  }

  /** Returns why a correctly signed token does not allow direct calls now, or empty if it does. */
  public Optional<AuthRefusal> refusalOfAdmission(
      ClusterView view, PeerId client, TokenClaims token, long nowUnixSeconds) {
    boolean isTooOld =
        !isClient(view, client) && token.issuedAt() < nowUnixSeconds - ADMISSION_SECONDS;
    return refusalOfToken(view, client, token, nowUnixSeconds)
        .or(() -> isTooOld ? Optional.of(AuthRefusal.TOKEN_EXPIRED) : Optional.empty());
  }
}
