package network.wcn.client;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.wire.identity.SecretKey;

/**
 * Uses several clusters through one interface, for example a global one and one that lies within a
 * region. Each namespace belongs to one cluster. Its operations never go to another cluster, even
 * when that cluster is down. Thread-safe.
 *
 * <pre>{@code
 * try (MultiClusterClient client =
 *     MultiClusterClient.builder(global).route(sessions, europe).build()) {
 *   client.namespace(sessions).set("id", "open", Duration.ofHours(1)); // stays in Europe
 * }
 * }</pre>
 *
 * @see "docs/deploy/regions.md#a-namespace-within-one-region"
 */
public final class MultiClusterClient implements AutoCloseable {
  private final WcnClient defaultCluster;
  private final Map<Namespace, WcnClient> routes;

  private MultiClusterClient(WcnClient defaultCluster, Map<Namespace, WcnClient> routes) {
    this.defaultCluster = defaultCluster;
    this.routes = Map.copyOf(routes);
  }

  /**
   * Returns a builder.
   *
   * @param defaultCluster the client of the cluster that has all namespaces without a route
   */
  public static Builder builder(WcnClient defaultCluster) {
    return new Builder(defaultCluster);
  }

  /** Like {@link WcnClient#namespace(Namespace)}, in the namespace's cluster. */
  public Records namespace(Namespace namespace) {
    return clientOf(namespace).namespace(namespace);
  }

  /** Like {@link WcnClient#namespace(SecretKey)}, in the namespace's cluster. */
  public Records namespace(SecretKey key) {
    return clientOf(namespaceOf(key)).namespace(key);
  }

  /** Like {@link WcnClient#privateNamespace(SecretKey)}, in the namespace's cluster. */
  public Records privateNamespace(SecretKey key) {
    return clientOf(namespaceOf(key)).privateNamespace(key);
  }

  /** Like {@link WcnClient#privateNamespace(SecretKey, List)}, in the namespace's cluster. */
  public Records privateNamespace(SecretKey key, List<Bytes> secrets) {
    return clientOf(namespaceOf(key)).privateNamespace(key, secrets);
  }

  private WcnClient clientOf(Namespace namespace) {
    return routes.getOrDefault(namespace, defaultCluster);
  }

  private static Namespace namespaceOf(SecretKey key) {
    return Namespace.ofKey(key.publicKey());
  }

  /** Closes the clients of all clusters. May be called twice. */
  @Override
  public void close() {
    routes.values().forEach(WcnClient::close);
    defaultCluster.close();
  }

  /** Collects which namespace belongs to which cluster. */
  public static final class Builder {
    private final WcnClient defaultCluster;
    private final Map<Namespace, WcnClient> routes = new HashMap<>();

    private Builder(WcnClient defaultCluster) {
      this.defaultCluster = Objects.requireNonNull(defaultCluster, "the default cluster's client");
    }

    /**
     * Routes {@code namespace} to {@code cluster}.
     *
     * @throws IllegalArgumentException if it has a route to another client already
     */
    public Builder route(Namespace namespace, WcnClient cluster) {
      WcnClient earlier =
          routes.putIfAbsent(namespace, Objects.requireNonNull(cluster, "the cluster's client"));
      if (earlier != null && !earlier.equals(cluster)) {
        throw new IllegalArgumentException(
            "a namespace can belong to only one cluster, but " + namespace + " has routes to two");
      }
      return this;
    }

    /**
     * Routes the private namespace of {@code key} to {@code cluster}.
     *
     * @throws IllegalArgumentException if it has a route to another client already
     */
    public Builder route(SecretKey key, WcnClient cluster) {
      return route(namespaceOf(key), cluster);
    }

    /** Returns the client, which closes all clients that it was given when it is closed. */
    public MultiClusterClient build() {
      return new MultiClusterClient(defaultCluster, routes);
    }
  }
}
