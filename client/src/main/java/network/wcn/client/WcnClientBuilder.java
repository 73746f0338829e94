package network.wcn.client;

import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import network.wcn.client.wiring.QuicTransports;
import network.wcn.domain.Bytes;
import network.wcn.domain.client.RetryPolicy;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.ContractDataReader;
import network.wcn.port.rpc.LinkSettings;
import network.wcn.port.rpc.Priority;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.time.WallClock;
import network.wcn.wire.encryption.EncryptionMode;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.onchain.OnChainData;

/**
 * Collects the settings of a {@link WcnClient} and connects it.
 *
 * <p>Needed: a {@linkplain #secretKey(SecretKey) key} and one {@linkplain #bootstrap(String...)
 * bootstrap node} or more. With a {@linkplain #clusterKey cluster key} the client learns all nodes
 * from the network and follows their changes; without one it asks the bootstrap nodes only.
 */
public final class WcnClientBuilder {
  private static final Duration MAX_TIMEOUT = Duration.ofDays(365);

  /** Room on a link beside the operations: for tokens, the time, the view, and late attempts. */
  private static final int SPARE_CALLS = 64;

  /** Far more than a node takes from one connection. */
  private static final int MAX_CALLS_PER_LINK = 1_000_000;

  private final Set<ClientNode> bootstrap = new LinkedHashSet<>();
  private final Set<OperatorId> trusted = new HashSet<>();
  private final Set<OperatorId> ignored = new HashSet<>();
  private RetryPolicy retryPolicy = RetryPolicy.DEFAULT;
  private Duration connectTimeout = Duration.ofSeconds(5);
  private int maxConcurrentOperations = 10_000;
  private Optional<RpcTransport> transport = Optional.empty();
  private Optional<SecretKey> secretKey = Optional.empty();
  private Optional<ContractDataReader> contractData = Optional.empty();
  private Optional<ClusterKey> clusterKey = Optional.empty();
  private Encryption encryption = Encryption.DEFAULT;
  private Optional<AttemptObserver> observer = Optional.empty();
  private Optional<ClientConfig> config = Optional.empty();
  private boolean directCalls;
  private boolean sharedSignatures;
  private WallClock clock = WallClock.system();

  WcnClientBuilder() {}

  /**
   * Takes the nodes and keys of a {@code client.json}, and its namespace for {@link
   * WcnClient#records}.
   */
  public WcnClientBuilder config(ClientConfig file) {
    config = Optional.of(file);
    bootstrap.addAll(file.nodes());
    file.clusterKey().ifPresent(this::clusterKey);
    return secretKey(file.secretKey());
  }

  /** The client's identity, which operators list with the namespaces it may use. */
  public WcnClientBuilder secretKey(SecretKey key) {
    secretKey = Optional.of(Objects.requireNonNull(key, "the secret key"));
    return this;
  }

  /**
   * The client's identity.
   *
   * @deprecated use {@link #secretKey(SecretKey)}
   */
  @Deprecated
  @SuppressWarnings("InlineMeSuggester")
  public WcnClientBuilder secretKey(network.wcn.domain.identity.SecretKey key) {
    return secretKey(key.unwrap());
  }

  /**
   * Nodes to begin with, each as {@code <peer ID>@<host>:<port>}. The client tries all addresses of
   * a host name, and follows it when it moves. {@link #connect} does not wait for a name that is
   * unknown.
   *
   * @throws IllegalArgumentException if one is malformed
   */
  public WcnClientBuilder bootstrap(String... nodes) {
    bootstrap.addAll(Stream.of(nodes).map(String::strip).map(ClientNode::parseUnresolved).toList());
    return this;
  }

  /** Nodes to begin with; one that answers is enough. */
  public WcnClientBuilder bootstrap(ClientNode... nodes) {
    bootstrap.addAll(List.of(nodes));
    return this;
  }

  /** The key of the nodes' addresses: lets the client find every node of the network. */
  public WcnClientBuilder clusterKey(ClusterKey key) {
    clusterKey = Optional.of(Objects.requireNonNull(key, "the cluster key"));
    return contractData(new OnChainData(key));
  }

  WcnClientBuilder contractData(ContractDataReader reader) {
    contractData = Optional.of(reader);
    return this;
  }

  WcnClientBuilder clock(WallClock wallClock) {
    clock = wallClock;
    return this;
  }

  /**
   * Operators whose nodes may tell who belongs to the network, once a bootstrap node has; all if
   * none is named. {@link #connect} fails if none of them is in the network.
   */
  public WcnClientBuilder trust(OperatorId... operators) {
    trusted.addAll(List.of(operators));
    return this;
  }

  /** Operators whose nodes get no operation, not even those that are bootstrap nodes. */
  public WcnClientBuilder ignore(OperatorId... operators) {
    ignored.addAll(List.of(operators));
    return this;
  }

  /**
   * How long an operation may take, attempts and pauses together; 10 seconds if not set. More than
   * a year counts as a year.
   *
   * @throws IllegalArgumentException if it is not positive
   */
  public WcnClientBuilder operationTimeout(Duration timeout) {
    retryPolicy = retryPolicy.withOperationTimeout(positive("the operation timeout", timeout));
    return this;
  }

  /**
   * How many more requests one operation may send after its first; 9 if not set.
   *
   * @throws IllegalArgumentException if it is negative
   */
  public WcnClientBuilder maxRetries(int retries) {
    if (retries < 0) {
      throw new IllegalArgumentException("the number of retries must be 0 or more, got " + retries);
    }
    retryPolicy = retryPolicy.withMaxAttempts(Math.clamp(retries + 1L, 1, Integer.MAX_VALUE));
    return this;
  }

  /**
   * How long {@link #connect} may take, and as long again to look host names up; 5 seconds if not
   * set. More than a year counts as a year.
   *
   * @throws IllegalArgumentException if it is not positive
   */
  public WcnClientBuilder connectTimeout(Duration timeout) {
    connectTimeout = positive("the connect timeout", timeout);
    return this;
  }

  private static Duration positive(String name, Duration timeout) {
    if (!Objects.requireNonNull(timeout, name).isPositive()) {
      throw new IllegalArgumentException(name + " must be positive, got " + timeout);
    }
    return capped(timeout);
  }

  /** Returns a timeout from which a deadline can be computed. */
  static Duration capped(Duration timeout) {
    if (timeout.isNegative()) {
      return Duration.ZERO;
    }
    return timeout.compareTo(MAX_TIMEOUT) > 0 ? MAX_TIMEOUT : timeout;
  }

  /** How many operations may be in flight, more fail at once; 10,000 if not set. */
  public WcnClientBuilder maxConcurrentOperations(int count) {
    if (count < 1) {
      throw new IllegalArgumentException(
          "the limit on concurrent operations must be at least 1, got " + count);
    }
    maxConcurrentOperations = count;
    return this;
  }

  /**
   * Whether the client calls the replicas itself, so that a read or write takes one round trip to
   * the nearest majority; off if not set. It needs the {@linkplain #clusterKey cluster key}. The
   * guarantees are the same. What replicas cannot serve directly goes through a coordinator.
   *
   * @see WcnClient#routeCounts
   */
  public WcnClientBuilder directCalls(boolean enabled) {
    directCalls = enabled;
    return this;
  }

  /**
   * Whether writes to a {@linkplain WcnClient#verifiedNamespace(SecretKey) verified namespace}
   * share one signature when they are made at the same time; off if not set. That saves most of
   * their extra CPU time. Turn it on once all databases, and all clients of the namespace, run
   * 0.5.0 or later: earlier ones take such a record for a forged one.
   */
  public WcnClientBuilder sharedSignatures(boolean enabled) {
    sharedSignatures = enabled;
    return this;
  }

  /**
   * Encrypts the values of all namespaces under a key derived from {@code secret}, which nodes
   * never see.
   *
   * @throws IllegalArgumentException if it is empty
   */
  public WcnClientBuilder encryptValues(Bytes secret) {
    return encryptValues(List.of(Objects.requireNonNull(secret, "the encryption secret")));
  }

  /**
   * As {@link #encryptValues(Bytes)}, while the secret is being changed.
   *
   * @param secrets the first encrypts, and all decrypt
   * @throws IllegalArgumentException if there is none, or one is empty
   */
  public WcnClientBuilder encryptValues(List<Bytes> secrets) {
    encryption = encryption.withSecrets(secrets);
    return this;
  }

  /**
   * The formats of encrypted values in all namespaces. If not set, it is {@link
   * EncryptionMode#LENIENT} in private ones and {@link EncryptionMode#REFERENCE} in the others.
   */
  public WcnClientBuilder encryptionMode(EncryptionMode mode) {
    encryption = encryption.withMode(Objects.requireNonNull(mode, "the encryption mode"));
    return this;
  }

  /** Receives the result of every request. */
  public WcnClientBuilder observer(AttemptObserver attemptObserver) {
    observer = Optional.of(Objects.requireNonNull(attemptObserver, "the observer"));
    return this;
  }

  /**
   * How calls travel, instead of QUIC with {@link #secretKey(SecretKey)}; closed with the client.
   */
  public WcnClientBuilder transport(RpcTransport rpcTransport) {
    transport = Optional.of(Objects.requireNonNull(rpcTransport, "the transport"));
    return this;
  }

  /**
   * Connects and waits until a node accepted us.
   *
   * @throws IllegalStateException if there is no key or no bootstrap node, or direct calls lack the
   *     cluster key
   * @throws OperationException of kind {@link OperationException.Kind#NO_NODE} if none did in time,
   *     all refused, or the cluster key is wrong
   */
  public WcnClient connect() {
    if (bootstrap.isEmpty()) {
      throw new IllegalStateException("a client needs a bootstrap node, none was given");
    }
    if (directCalls && (contractData.isEmpty() || secretKey.isEmpty())) {
      throw new IllegalStateException(
          "direct calls need the cluster key, to find the replicas, and a secret key");
    }
    WcnClient client =
        new WcnClient(
            new ClientSettings(
                secretKey.map(SecretKey::peerId),
                retryPolicy,
                connectTimeout,
                linkSettings(),
                trusted,
                ignored,
                encryption,
                observer,
                maxConcurrentOperations,
                directCalls,
                sharedSignatures),
            openTransport(),
            contractData,
            config,
            clusterKey,
            clock);
    client.connect(List.copyOf(bootstrap));
    return client;
  }

  private LinkSettings linkSettings() {
    return new LinkSettings(
        Duration.ofSeconds(2),
        Duration.ofMillis(100),
        Math.min(maxConcurrentOperations, MAX_CALLS_PER_LINK) + SPARE_CALLS,
        Duration.ofSeconds(2),
        Priority.HIGH);
  }

  private RpcTransport openTransport() {
    if (transport.isPresent()) {
      return transport.get();
    }
    return QuicTransports.open(
        secretKey.orElseThrow(
            () -> new IllegalStateException("a client needs a secret key, none was given")));
  }
}
