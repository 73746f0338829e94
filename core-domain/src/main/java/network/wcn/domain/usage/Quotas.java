package network.wcn.domain.usage;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.AddedSetting;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.operation.Refusal;

/**
 * Decides which limits apply to an operation. Immutable.
 *
 * <p>Records do not say who wrote them, so a limit applies to its client's namespace, whoever uses
 * it. If clients share a namespace, the lowest limit counts.
 *
 * <p>Any client can make a new namespace by generating a key, so limits also follow the client. A
 * client with a storage quota cannot add data to a namespace without a quota, and its rate limit
 * also covers all namespaces without a rate limit.
 *
 * @see "docs/operate/usage.md"
 */
public final class Quotas implements AddedSetting {
  public static final Quotas NONE = new Quotas(List.of());

  private final List<ClientQuota> clients;
  private final Map<PeerId, ClientQuota> byClient = new HashMap<>();
  private final Map<Namespace, List<ClientQuota>> owners = new HashMap<>();
  private final Map<Namespace, ClientQuota> storageQuotas = new LinkedHashMap<>();
  private final Map<Namespace, ClientQuota> rateLimits = new HashMap<>();

  public Quotas(List<ClientQuota> clients) {
    this.clients = List.copyOf(clients);
    for (ClientQuota quota : clients) {
      byClient.put(quota.client(), quota);
      owners.computeIfAbsent(quota.namespace(), unused -> new ArrayList<>()).add(quota);
      if (quota.limitsStorage()) {
        storageQuotas.merge(quota.namespace(), quota, lowest(ClientQuota::maxBytes));
      }
      if (quota.limitsRate()) {
        rateLimits.merge(quota.namespace(), quota, lowest(ClientQuota::maxOperationsPerSecond));
      }
    }
  }

  public static Quotas of(ClusterView view) {
    return view.added(Quotas.class, NONE);
  }

  private static BinaryOperator<ClientQuota> lowest(ToLongFunction<ClientQuota> limit) {
    return BinaryOperator.minBy(Comparator.comparingLong(limit));
  }

  public List<ClientQuota> clients() {
    return clients;
  }

  public Optional<ClientQuota> named(String name) {
    return clients.stream().filter(quota -> quota.name().equals(name)).findFirst();
  }

  /** Returns these clients with the limits of those in {@code changed} that have the same names. */
  public Quotas withLimitsOf(Quotas changed) {
    return new Quotas(
        clients.stream()
            .map(quota ->
                changed
                    .named(quota.name())
                    .map(
                        other -> quota.withLimits(other.maxBytes(), other.maxOperationsPerSecond()))
                    .orElse(quota))
            .toList());
  }

  /** Returns the names of the clients that own {@code namespace}. */
  public List<String> namesOf(Namespace namespace) {
    return owners.getOrDefault(namespace, List.of()).stream().map(ClientQuota::name).toList();
  }

  public boolean isNamed(Namespace namespace) {
    return owners.containsKey(namespace);
  }

  /** Returns whether {@code namespace} belongs to named clients, and all of them are revoked. */
  public static boolean isRevoked(ClusterView view, Namespace namespace) {
    return of(view).isRevoked(namespace, view::isClient);
  }

  /** Returns whether {@code namespace} belongs to named clients, and none of them is listed. */
  public boolean isRevoked(Namespace namespace, Predicate<PeerId> isListed) {
    List<ClientQuota> named = owners.getOrDefault(namespace, List.of());
    for (ClientQuota owner : named) {
      if (isListed.test(owner.client())) {
        return false;
      }
    }
    return !named.isEmpty();
  }

  public boolean hasLimits() {
    return !storageQuotas.isEmpty() || !rateLimits.isEmpty();
  }

  /** Returns the namespaces that have a storage quota. */
  public Set<Namespace> namespacesWithStorageQuota() {
    return Collections.unmodifiableSet(storageQuotas.keySet());
  }

  /** Returns the client whose storage quota applies to {@code namespace}. */
  public Optional<ClientQuota> storageQuota(Namespace namespace) {
    return Optional.ofNullable(storageQuotas.get(namespace));
  }

  /** Returns the client whose rate limit applies to {@code namespace}. */
  public Optional<ClientQuota> rateLimit(Namespace namespace) {
    return Optional.ofNullable(rateLimits.get(namespace));
  }

  /** Returns the namespace to which an operation of {@code client} on {@code used} is charged. */
  public Namespace chargedTo(PeerId client, Namespace used) {
    ClientQuota clientQuota =
        rateLimits.isEmpty() || rateLimits.containsKey(used) ? null : byClient.get(client);
    return clientQuota != null && clientQuota.limitsRate() ? clientQuota.namespace() : used;
  }

  /** Returns why {@code client} may not add data to {@code namespace}, or empty if it may. */
  Optional<Refusal> storageRefusal(PeerId client, Namespace namespace, UsageReport usage) {
    ClientQuota quota = storageQuotas.get(namespace);
    if (quota == null) {
      return Optional.ofNullable(byClient.get(client))
          .filter(ClientQuota::limitsStorage)
          .map(clientQuota ->
              Refusal.invalid(
                  clientQuota.name()
                      + " has a storage quota, so it cannot write to a namespace without one"));
    }
    long usedBytes = usage.of(namespace).bytes();
    return usedBytes < quota.maxBytes()
        ? Optional.empty()
        : Optional.of(
            Refusal.invalid(
                "storage quota exceeded: %s stores %d of %d bytes; delete records, or ask the network's owner to raise the quota"
                    .formatted(quota.name(), usedBytes, quota.maxBytes())));
  }
}
