package network.wcn.clientapp;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import network.wcn.app.base.http.HealthRoutes;
import network.wcn.app.base.http.Readiness;
import network.wcn.app.base.http.Unready;
import network.wcn.app.base.lifecycle.Lifecycle;
import network.wcn.app.base.lifecycle.ServedPorts;
import network.wcn.app.base.lifecycle.StartException;
import network.wcn.app.base.metrics.PrometheusMetrics;
import network.wcn.app.base.metrics.SystemGauges;
import network.wcn.client.NodeFailure;
import network.wcn.client.OperationException;
import network.wcn.client.Records;
import network.wcn.client.WcnClient;
import network.wcn.port.time.Ticker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The common parts of a server that is itself a client of the network, such as the gateway: the
 * client, metrics, health checks and a TCP port. The server's {@link Lifecycle} closes them.
 *
 * <pre>{@code
 * ClientApp app = new ClientApp(settings, settings.network()::connect, lifecycle, readiness);
 * app.listen("gateway", new GatewayProtocol(app.records(), app.metrics()));
 * }</pre>
 */
public final class ClientApp {
  private static final Logger log = LoggerFactory.getLogger(ClientApp.class);
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);
  private static final Duration MAX_LOOP_DELAY = Duration.ofSeconds(4);

  private final ClientAppSettings settings;
  private final Lifecycle lifecycle;
  private final Readiness readiness;
  private final PrometheusMetrics metrics = new PrometheusMetrics(Ticker.system());
  private final List<TcpListener> listeners = new CopyOnWriteArrayList<>();
  private final CountDownLatch shutdownSignal = new CountDownLatch(1);
  private final WcnClient client;
  private final Records records;

  /**
   * Opens the metrics port and connects. Retries while no node is reachable, so that servers may
   * start in any order.
   *
   * @param connector {@link NetworkAccess#connect}, or a connector to an in-memory network
   * @throws StartException if the nodes refuse the client or its namespace, or a port is taken
   */
  public ClientApp(
      ClientAppSettings settings,
      Supplier<WcnClient> connector,
      Lifecycle lifecycle,
      Readiness readiness) {
    this(settings, connector, lifecycle, readiness, new ServedPorts(lifecycle));
  }

  /**
   * Creates the parts of a server that runs inside a larger process, and may share its HTTP port.
   */
  public ClientApp(
      ClientAppSettings settings,
      Supplier<WcnClient> connector,
      Lifecycle lifecycle,
      Readiness readiness,
      ServedPorts ports) {
    this.settings = settings;
    this.lifecycle = lifecycle;
    this.readiness = readiness;
    lifecycle.setGrace(settings.shutdownGrace());
    lifecycle.onDrain(
        "checks",
        _ -> {
          shutdownSignal.countDown();
          return true;
        });
    readiness.set(Unready.NETWORK_UNREACHABLE, true);
    SystemGauges.register(metrics);
    ports.offerHttp(
        settings.metricsPort(), HealthRoutes.of(metrics, readiness, this::isResponsive));
    this.client = connect(connector);
    lifecycle.onClose("client", client);
    metrics.gauge("wcn_app_nodes", client::openLinkCount);
    this.records = open(settings.network().namespace());
    Optional<OperationException> refusal =
        checkNetwork().filter(e -> e.kind() == OperationException.Kind.UNAUTHORIZED);
    if (refusal.isPresent()) {
      throw new StartException(
          "The client %s may not use the namespace %s"
              .formatted(settings.network().key().peerId(), records.async().namespace()),
          refusal.get());
    }
    Thread.ofPlatform().name("checks").daemon().start(this::runPeriodicChecks);
  }

  private boolean isResponsive() {
    return listeners.stream().allMatch(listener -> listener.isResponsive(MAX_LOOP_DELAY));
  }

  private WcnClient connect(Supplier<WcnClient> connector) {
    while (true) {
      try {
        return connector.get();
      } catch (OperationException e) {
        if (e.nodeFailures().stream().noneMatch(ClientApp::isTransient)) {
          throw new StartException("Failed to connect to the network", e);
        }
        pauseBeforeRetry(e);
      }
    }
  }

  /**
   * Opens the namespace. Retries, because a verified namespace needs several nodes, and the client
   * may so far have reached only one.
   */
  private Records open(NamespaceChoice namespace) {
    while (true) {
      try {
        return namespace.open(client);
      } catch (OperationException e) {
        if (e.kind() != OperationException.Kind.NO_NODE) {
          throw new StartException("Failed to open the namespace", e);
        }
        pauseBeforeRetry(e);
      }
    }
  }

  private void pauseBeforeRetry(OperationException failure) {
    log.atWarn().addKeyValue("cause", failure.getMessage()).log("Waiting for the network");
    if (awaitShutdown(CHECK_INTERVAL)) {
      throw new StartException("The server stopped before it reached the network", failure);
    }
  }

  private static boolean isTransient(NodeFailure failure) {
    return failure.reason() == NodeFailure.Reason.UNREACHABLE
        || failure.reason() == NodeFailure.Reason.UNKNOWN_HOST;
  }

  private boolean awaitShutdown(Duration time) {
    try {
      return shutdownSignal.await(time.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return true;
    }
  }

  private void runPeriodicChecks() {
    while (!awaitShutdown(CHECK_INTERVAL)) {
      listeners.forEach(TcpListener::refreshTls);
      var _ = checkNetwork();
    }
  }

  private Optional<OperationException> checkNetwork() {
    boolean wasReachable = !readiness.reasons().contains(Unready.NETWORK_UNREACHABLE);
    Optional<OperationException> failure = NetworkProbe.failure(records);
    readiness.set(Unready.NETWORK_UNREACHABLE, failure.isPresent());
    if (failure.isEmpty() && !wasReachable) {
      log.atInfo()
          .addKeyValue("namespace", records.async().namespace())
          .log("The network is reachable");
    } else if (failure.isPresent() && wasReachable && shutdownSignal.getCount() > 0) {
      log.atWarn()
          .addKeyValue("cause", failure.get().getMessage())
          .log("Requests to the network are failing");
    }
    return failure;
  }

  /** Returns the client, for further namespaces. */
  public WcnClient client() {
    return client;
  }

  /** Returns the records of the namespace in the settings. */
  public Records records() {
    return records;
  }

  public PrometheusMetrics metrics() {
    return metrics;
  }

  /**
   * Opens the configured TCP port.
   *
   * @param name the program's name, for thread names and the log
   * @throws StartException if the port cannot be opened
   */
  public TcpListener listen(String name, TcpListener.Protocol protocol) {
    ListenerSettings port = settings.listener();
    TcpListener listener = new TcpListener(name, port, protocol, metrics);
    listeners.add(listener);
    lifecycle.onDrain(name, listener::drain);
    lifecycle.onClose(name, listener);
    log.atInfo()
        .addKeyValue("address", port.address().getHostString())
        .addKeyValue("port", listener.port())
        .addKeyValue("tls", port.tls().isPresent())
        .addKeyValue("server_name", name)
        .log("Serving");
    return listener;
  }
}
