package network.wcn.client;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.membership.ContractDataReader;
import network.wcn.domain.membership.ContractView;
import network.wcn.port.rpc.LinkPool;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import network.wcn.wire.encryption.RecordCipher;
import network.wcn.wire.identity.SecretKey;

/**
 * Stores and reads values in a network. Start here: {@link #builder}. Safe for use by many threads;
 * one client serves a whole program.
 *
 * <pre>{@code
 * try (WcnClient client = WcnClient.builder().secretKey(key).bootstrap(node).connect()) {
 *   client.namespace(namespace).set("greeting", "hello", Duration.ofHours(1));
 * }
 * }</pre>
 */
public final class WcnClient implements AutoCloseable {
  private static final long POLL_MILLIS = 5;

  private final ClientSettings settings;
  private final RpcTransport transport;
  private final Ticker ticker = Ticker.system();
  private final LinkPool<ClientNode> links;
  private final PrivateNamespaces privateNamespaces;
  private final ClockSync time;
  private final WriteClock clock;
  private final Optional<ContractDataReader> contractData;
  private final Optional<ClientConfig> config;
  private final Optional<DirectCalls> direct;
  private final Dispatcher dispatcher;
  private final Optional<ObserverQueue> observerQueue;
  private final VerifiedNamespaces verified;
  private volatile CompletableFuture<NodeSelection.Selected> first = new CompletableFuture<>();
  private volatile Optional<ContractView> toldView = Optional.empty();
  private volatile Optional<ViewFollower> follower = Optional.empty();

  /**
   * @param contractData reads the cluster view; without it, only bootstrap nodes are asked
   * @param clusterKey names the network in the signatures of verified namespaces
   */
  WcnClient(
      ClientSettings settings,
      RpcTransport transport,
      Optional<ContractDataReader> contractData,
      Optional<ClientConfig> config,
      Optional<ClusterKey> clusterKey,
      WallClock wallClock) {
    this.config = config;
    this.contractData = contractData;
    this.settings = settings;
    this.transport = transport;
    this.links = new LinkPool<>(transport, settings.linkSettings(), ClientNode::coordinator);
    this.time = new ClockSync(links, wallClock, ticker);
    this.clock = new WriteClock(time);
    this.privateNamespaces = new PrivateNamespaces(settings, transport, ticker);
    this.direct = contractData.filter(_ -> settings.makesDirectCalls()).map(this::newDirectCalls);
    this.dispatcher = new Dispatcher(settings, links, privateNamespaces, direct, clock, ticker);
    this.observerQueue = settings.observer().map(ObserverQueue::new);
    observerQueue.ifPresent(dispatcher::addListener);
    this.verified = new VerifiedNamespaces(settings, clusterKey, viewPoll(), dispatcher, wallClock);
  }

  private DirectCalls newDirectCalls(ContractDataReader reader) {
    return new DirectCalls(
        settings.identity().orElseThrow(),
        reader,
        new DirectTokens(privateNamespaces, () -> dispatcher().anyOpenNode(), ticker),
        node -> transport.dial(node.direct(), DirectCalls.LINK_SETTINGS),
        ticker);
  }

  private ViewPoll viewPoll() {
    return new ViewPoll(transport, settings.linkSettings(), ticker);
  }

  /** Returns a builder with defaults for everything but the key and the bootstrap nodes. */
  public static WcnClientBuilder builder() {
    return new WcnClientBuilder();
  }

  /**
   * Connects to the network of a {@code client.json}; {@link #records()} is its namespace. For more
   * settings use {@link WcnClientBuilder#config}.
   *
   * @throws java.io.UncheckedIOException if the file cannot be read
   * @throws IllegalArgumentException if its content is wrong
   * @throws OperationException if no node accepts this client
   */
  public static WcnClient connect(Path file) {
    return builder().config(ClientConfig.read(file)).connect();
  }

  /**
   * Waits until a node has accepted this client, or closes it.
   *
   * @throws OperationException if no node accepts this client
   */
  void connect(List<ClientNode> bootstrap) {
    List<ClientNode> resolved = new ArrayList<>();
    List<NodeFailure> unknownHosts = new ArrayList<>();
    Addresses.resolveAll(bootstrap, settings.connectTimeout())
        .forEach((node, found) ->
            found.ifPresentOrElse(
                resolved::add, () -> unknownHosts.add(NodeFailure.unknownHost(node))));
    try {
      if (resolved.isEmpty()) {
        throw notConnected("no bootstrap node has an address", unknownHosts, List.of());
      }
      verified.bootstrap(resolved);
      dispatcher.start();
      direct.ifPresent(DirectCalls::start);
      connectDespiteLiar(resolved, unknownHosts);
    } catch (OperationException e) {
      close();
      throw e;
    }
  }

  /**
   * The fastest bootstrap node tells the first view, and a false one could keep this client from
   * its verified namespaces. So if most bootstrap nodes tell another, it begins again with those.
   */
  private void connectDespiteLiar(List<ClientNode> bootstrap, List<NodeFailure> unknownHosts) {
    try {
      connect(bootstrap, unknownHosts);
    } catch (OperationException failure) {
      follower.ifPresent(ViewFollower::close);
      Deadline deadline = Deadline.after(ticker, settings.connectTimeout());
      List<ClientNode> witnesses =
          toldView
              .flatMap(told -> viewPoll().witnessesAgainst(told, bootstrap, deadline))
              .orElseThrow(() -> failure);
      first = new CompletableFuture<>();
      connect(witnesses, unknownHosts);
    }
  }

  private void connect(List<ClientNode> bootstrap, List<NodeFailure> unknownHosts) {
    Deadline deadline = Deadline.after(ticker, settings.connectTimeout());
    NodeSelection selection = new NodeSelection(settings, contractData, bootstrap);
    if (selection.needsView()) {
      ViewFollower views =
          new ViewFollower(
              transport,
              settings.linkSettings(),
              ticker,
              view -> apply(view, selection),
              bootstrap);
      follower = Optional.of(views);
      views.start();
      if (!await(deadline, first::isDone, views::failures)) {
        throw notConnected(
            "no bootstrap node told the cluster view", views.failures(), unknownHosts);
      }
    } else {
      first.complete(selection.withoutView());
      install(first.join().asked());
    }
    Optional<String> problem = first.join().problem();
    if (problem.isPresent()) {
      throw notConnected(problem.get(), List.of(), List.of());
    }
    if (!await(deadline, () -> links.openCount() > 0, dispatcher::nodeFailures)) {
      throw notConnected("no node accepted a connection", dispatcher.nodeFailures(), unknownHosts);
    }
    time.synchronize(deadline);
  }

  /** Uses the nodes of a view, and returns those that may tell the next one. */
  private List<ClientNode> apply(ContractView view, NodeSelection selection) {
    toldView = Optional.of(view);
    verified.doubtView();
    NodeSelection.Selected selected = selection.select(view);
    if (first.isDone() || selected.problem().isEmpty()) {
      install(selected.asked());
      direct
          .filter(_ -> selected.isWholeNetwork())
          .ifPresent(calls -> calls.network().follow(view, selected.asked()));
    }
    first.complete(selected);
    return selected.trusted();
  }

  private void install(List<ClientNode> nodes) {
    Map<Object, List<ClientNode>> byOperator = new LinkedHashMap<>();
    for (ClientNode node : nodes) {
      byOperator.computeIfAbsent(node.owner(), _ -> new ArrayList<>()).add(node);
    }
    links.keep(nodes);
    dispatcher.install(List.copyOf(byOperator.values()));
    time.install(List.copyOf(byOperator.values()));
  }

  /**
   * Waits until {@code isDone}, and returns whether it is. Stops early once every node has refused:
   * asking again and again would only get this address banned.
   */
  private boolean await(
      Deadline deadline, BooleanSupplier isDone, Supplier<List<NodeFailure>> failures) {
    try {
      while (!isDone.getAsBoolean() && !deadline.hasPassed(ticker) && !allRefused(failures.get())) {
        Thread.sleep(Duration.ofMillis(POLL_MILLIS));
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return isDone.getAsBoolean();
  }

  private static boolean allRefused(List<NodeFailure> failures) {
    return !failures.isEmpty() && failures.stream().allMatch(NodeFailure::isRefusal);
  }

  private static OperationException notConnected(
      String summary, List<NodeFailure> failures, List<NodeFailure> unknownHosts) {
    return OperationException.noNode(
        summary, 0, Stream.concat(failures.stream(), unknownHosts.stream()).toList());
  }

  /**
   * Returns the operations of the namespace that this client's {@code client.json} names.
   *
   * @throws IllegalStateException if it has no such file, or that names none
   */
  public Records records() {
    return config
        .flatMap(file -> file.records(this))
        .orElseThrow(() ->
            new IllegalStateException(
                "records() needs a client.json with \"namespace\" or \"namespace_key\""));
  }

  /** Returns the operations of a namespace, which its operator must have opened to this client. */
  public Records namespace(Namespace namespace) {
    return privateNamespaces
        .keyOf(namespace)
        .map(this::namespace)
        .orElseGet(() ->
            records(namespace, Optional.empty(), settings.encryption().ofOperatorNamespace()));
  }

  /**
   * Returns the operations of the private namespace of {@code key}, like {@link
   * #privateNamespace(SecretKey)}, but operators can read its values unless {@link
   * WcnClientBuilder#encryptValues(Bytes)} is set.
   *
   * @throws IllegalStateException if this client was built without a secret key of its own
   */
  public Records namespace(SecretKey key) {
    return records(key, settings.encryption().ofPrivateNamespace());
  }

  /**
   * Returns the operations of the private namespace that belongs to the holders of {@code key},
   * with encrypted values. The client gets the tokens that open it by itself, and may have any
   * number of such namespaces.
   *
   * <p>Values are encrypted under a key derived from {@code key}, or from the secret of {@link
   * WcnClientBuilder#encryptValues(Bytes)} if that is set. Keys, fields and sizes stay visible.
   *
   * @throws IllegalStateException if this client was built without a secret key of its own
   * @see WcnClientBuilder#encryptionMode
   */
  public Records privateNamespace(SecretKey key) {
    return settings.encryption().shared().isPresent()
        ? namespace(key)
        : privateNamespace(key, List.of(key.secretBytes()));
  }

  /**
   * As {@link #privateNamespace(SecretKey)}, with secrets of its own. So the secret can change
   * while the namespace stays: name the new one first, and then {@link SecretKey#secretBytes}.
   *
   * @param secrets the first encrypts, and all decrypt
   * @throws IllegalArgumentException if there is no secret, or one is empty
   */
  public Records privateNamespace(SecretKey key, List<Bytes> secrets) {
    return records(key, Optional.of(settings.encryption().ofPrivateNamespace(secrets)));
  }

  /**
   * Returns the operations of the verified namespace that belongs to the holders of {@code key}. It
   * holds against one lying operator of a shard's five, and outlasts one fault instead of two. Its
   * values are signed, and encrypted as in {@link #privateNamespace(SecretKey)}, which is another
   * namespace.
   *
   * <p>The client needs the {@linkplain WcnClientBuilder#clusterKey cluster key}, and bootstrap
   * nodes of several operators: name three or more, and no operator with more than half of them.
   * The first call waits until they agree on the network, for the connect timeout at most.
   *
   * @throws IllegalStateException if this client was built without a secret key, the cluster key,
   *     or a second bootstrap node
   * @throws OperationException if the nodes do not agree, or the network's owner does not allow
   *     verified namespaces
   * @see "docs/verified.md"
   */
  public Records verifiedNamespace(SecretKey key) {
    return verifiedNamespace(
        key,
        settings
            .encryption()
            .ofPrivateNamespace()
            .orElseGet(() -> settings.encryption().ofPrivateNamespace(List.of(key.secretBytes()))));
  }

  /**
   * As {@link #verifiedNamespace(SecretKey)}, with secrets of its own.
   *
   * @param secrets the first encrypts, and all decrypt
   * @throws IllegalArgumentException if there is no secret, or one is empty
   */
  public Records verifiedNamespace(SecretKey key, List<Bytes> secrets) {
    return verifiedNamespace(key, settings.encryption().ofPrivateNamespace(secrets));
  }

  private Records verifiedNamespace(SecretKey key, RecordCipher cipher) {
    // An in-memory network has no replicas that could lie.
    return transport instanceof InMemoryNetwork.Transport
        ? records(Namespace.verifiedOfKey(key.publicKey()), Optional.empty(), Optional.of(cipher))
        : verified.open(key, cipher);
  }

  private Records records(SecretKey key, Optional<RecordCipher> cipher) {
    return records(privateNamespaces.add(key), Optional.of(key), cipher);
  }

  private Records records(
      Namespace namespace, Optional<SecretKey> key, Optional<RecordCipher> cipher) {
    return new Records(
        new NamespaceOperations(
            dispatcher.runnerOf(key), clock, namespace, cipher, Optional.empty()));
  }

  Dispatcher dispatcher() {
    return dispatcher;
  }

  /**
   * Waits until every node has either accepted {@linkplain WcnClientBuilder#directCalls direct
   * calls} for the namespaces that were opened so far, or cannot be asked. No program has to call
   * this: operations go through coordinators meanwhile.
   *
   * @return whether more than half of the operators take direct calls
   */
  public boolean awaitDirectCalls(Duration timeout) {
    if (direct.isEmpty()) {
      return false;
    }
    DirectNetwork network = direct.get().network();
    boolean _ =
        await(
            Deadline.after(ticker, WcnClientBuilder.capped(timeout)), network::isSettled, List::of);
    return network.reachesMajority();
  }

  /** Returns how many operations went to the replicas directly, and how many to coordinators. */
  public RouteCounts routeCounts() {
    return dispatcher.routeCounts();
  }

  /**
   * Returns what this client adds to the machine's clock for its writes. It is zero unless that
   * clock is more than half a second from those of the nodes, and negative if it is ahead.
   */
  public Duration clockCorrection() {
    return time.correction();
  }

  /** Returns how many nodes would take a request now. */
  public int openLinkCount() {
    return links.openCount();
  }

  /**
   * Fails the operations in flight and closes every link. May be called twice, and from callbacks.
   */
  @Override
  public void close() {
    follower.ifPresent(ViewFollower::close);
    dispatcher.close();
    verified.close();
    direct.ifPresent(DirectCalls::close);
    links.close();
    transport.close();
    observerQueue.ifPresent(ObserverQueue::close);
  }
}
