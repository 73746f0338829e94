package network.wcn.app.node.service;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import network.wcn.app.base.environment.BuildVersion;
import network.wcn.app.base.http.Readiness;
import network.wcn.app.base.lifecycle.Lifecycle;
import network.wcn.app.base.lifecycle.ServedPorts;
import network.wcn.app.base.lifecycle.StartException;
import network.wcn.app.base.limit.TransferPace;
import network.wcn.app.base.metrics.PrometheusMetrics;
import network.wcn.app.base.metrics.SystemGauges;
import network.wcn.app.node.NodeSettings;
import network.wcn.app.node.service.auth.AuthService;
import network.wcn.app.node.service.auth.ClientAccess;
import network.wcn.app.node.service.auth.ClientList;
import network.wcn.app.node.service.coordination.AntiEntropy;
import network.wcn.app.node.service.coordination.CoordinatorService;
import network.wcn.app.node.service.coordination.DirectService;
import network.wcn.app.node.service.coordination.Forwarder;
import network.wcn.app.node.service.coordination.ForwardingLinks;
import network.wcn.app.node.service.coordination.ReplicaService;
import network.wcn.app.node.service.coordination.WarmUp;
import network.wcn.app.node.service.instance.DatabaseClaims;
import network.wcn.app.node.service.instance.DatabaseGate;
import network.wcn.app.node.service.instance.DatabaseGateKeeper;
import network.wcn.app.node.service.instance.HeartbeatExchange;
import network.wcn.app.node.service.membership.ClockCheck;
import network.wcn.app.node.service.membership.ClusterLinks;
import network.wcn.app.node.service.membership.ClusterService;
import network.wcn.app.node.service.membership.ClusterTracker;
import network.wcn.app.node.service.membership.DisputedNodes;
import network.wcn.app.node.service.membership.NodeAddresses;
import network.wcn.app.node.service.membership.NodeInspector;
import network.wcn.app.node.service.membership.OperatorLink;
import network.wcn.app.node.service.membership.OperatorLinks;
import network.wcn.app.node.service.membership.OwnOperator;
import network.wcn.app.node.service.rewards.RewardsPoller;
import network.wcn.app.node.service.status.ClusterMetricsPage;
import network.wcn.app.node.service.status.ClusterStatusPage;
import network.wcn.app.node.service.status.HttpPages;
import network.wcn.app.node.service.status.MaintenanceReminder;
import network.wcn.app.node.service.status.NodeHealth;
import network.wcn.app.node.service.status.NodeMetricsService;
import network.wcn.app.node.service.status.RegionGauges;
import network.wcn.app.node.service.status.SharedSignerWarning;
import network.wcn.app.node.service.status.StatusPage;
import network.wcn.app.node.service.transfer.DataRelay;
import network.wcn.app.node.service.transfer.MigrationProgress;
import network.wcn.app.node.service.transfer.MigrationService;
import network.wcn.app.node.service.transfer.TransferTimeouts;
import network.wcn.domain.api.Api;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.ClusterViewReader;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.Isolation;
import network.wcn.domain.membership.NodeOwners;
import network.wcn.domain.membership.PeerConnectionPolicy;
import network.wcn.domain.transfer.MigrationDriver;
import network.wcn.port.cluster.ChainException;
import network.wcn.port.cluster.ClusterContract;
import network.wcn.port.rpc.LinkSettings;
import network.wcn.port.rpc.Priority;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;

/** Starts a node: its view of the cluster, its links, its two RPC ports and its HTTP port. */
public final class NodeServer {
  private static final Duration LINK_CHECK = Duration.ofSeconds(5);
  private static final Duration FORWARDER_PROBE = Duration.ofSeconds(1);
  private static final Duration SIGNER_CHECK = Duration.ofMinutes(10);

  private static final Duration DATABASE_CALL = Duration.ofMillis(1500);
  private static final LinkSettings DATABASE_LINK =
      new LinkSettings(
          Duration.ofSeconds(1),
          Duration.ofMillis(100),
          5000,
          Duration.ofSeconds(2),
          Priority.HIGH);

  /** No disk or network needs that long for one frame. */
  public static final Duration STREAM_TIMEOUT = Duration.ofMinutes(2);

  private final NodeAdapters adapters;
  private final NodeSettings settings;
  private final PrometheusMetrics metrics;
  private final WallClock clock;
  private final Ticker ticker;

  public NodeServer(NodeAdapters adapters) {
    this.adapters = adapters;
    this.settings = adapters.settings();
    this.metrics = adapters.metrics();
    this.clock = adapters.clock();
    this.ticker = adapters.ticker();
  }

  public void start(Lifecycle lifecycle, Readiness readiness) {
    lifecycle.setGrace(settings.common().shutdownGrace());
    SystemGauges.register(metrics);
    metrics.gauge("wcn_node_version", () -> (double) BuildVersion.current().number());
    Timer timer = new Timer();
    lifecycle.onClose("timer", timer);
    ServedPorts ports = new ServedPorts(lifecycle);
    HttpPages pages = new HttpPages();
    pages.open(ports, settings, metrics, readiness, timer);

    RpcTransport transport = adapters.transports().get();
    lifecycle.onClose("transport", transport);
    RpcLink unguarded =
        transport.dialPerThread(settings.database().primary(Api.DATABASE), DATABASE_LINK);
    DatabaseGate gate = new DatabaseGate(ticker);
    OperatorLink database = new OperatorLink(List.of(gate.guard(unguarded)), DATABASE_CALL, ticker);
    ClusterContract contract = adapters.contracts().get();
    NodeAddresses addresses = new NodeAddresses(settings.addressCalledAtLoopback());
    NodeInspector inspector =
        new NodeInspector(transport, addresses, settings.database().secondary(Api.METRICS), ticker);
    DisputedNodes disputes = new DisputedNodes(inspector, ticker);
    ClusterTracker tracker =
        follow(contract, adapters, view -> inspector.views(view, disputes::nodesOf));
    lifecycle.onClose("cluster", tracker);
    tracker.follow((view, _) -> disputes.follow(view));

    PeerId self = settings.common().secretKey().peerId();
    OwnOperator operator =
        new OwnOperator(self, settings.operator().or(contract::signer), disputes);
    ClusterLinks links =
        new ClusterLinks(
            new PeerConnectionPolicy(settings.outgoingConnections()),
            operator::slotIn,
            disputes::nodesOf,
            database,
            node -> addresses.primary(node, Api.REPLICA),
            transport,
            ClusterLinks.OPERATIONS,
            ticker);
    lifecycle.onClose("links", links);
    tracker.follow(links);
    timer.every(LINK_CHECK, links::renew);
    tracker.start();
    lifecycle.onClose("disputed nodes", disputes);
    metrics.gauge("wcn_node_disputed_nodes", () -> NodeOwners.disputed(tracker.view()).size());
    disputes.start(tracker::view, links::refresh);
    HeartbeatExchange heartbeats =
        new HeartbeatExchange(tracker, links, transport, settings, ticker);
    lifecycle.onClose("heartbeats", heartbeats);
    DatabaseClaims claims = new DatabaseClaims(unguarded, settings, ticker);
    DatabaseGateKeeper watch =
        new DatabaseGateKeeper(tracker, operator, claims, heartbeats, gate, readiness, metrics);
    lifecycle.onClose("database watch", watch);
    watch.start();
    ForwardingLinks replicas = new ForwardingLinks(links, tracker, clock, ticker, metrics);
    timer.every(FORWARDER_PROBE, replicas::probe);
    RewardsPoller rewards =
        new RewardsPoller(settings.rewards(), adapters.incentives()::get, ticker);
    lifecycle.onClose("rewards", rewards);
    rewards.start(operator::id, metrics);
    links.preferBy(rewards::stakeWeight);
    pages.show(rewards);
    ClusterMetricsPage clusterMetrics =
        new ClusterMetricsPage(
            self, settings.common().primaryPort(), tracker, metrics, inspector, ticker);

    ClockCheck clockCheck = new ClockCheck(clock, ticker, readiness, metrics);
    RpcLink bulk =
        gate.guard(transport.dial(settings.database().secondary(Api.DATABASE), ClusterLinks.BULK));
    Supplier<MigrationProgress> progress =
        copyShards(
            lifecycle,
            new MigrationService.Parts(
                adapters,
                transport,
                tracker,
                bulk,
                contract,
                operator,
                disputes,
                clockCheck,
                transferTimeouts(timer, STREAM_TIMEOUT)));
    MaintenanceReminder maintenance = new MaintenanceReminder(tracker, ticker, metrics);
    maintenance.start(timer);
    StatusPage status = new StatusPage(self, operator::slotIn, tracker, progress, maintenance);
    pages.show(
        clusterMetrics, status, new ClusterStatusPage(status, tracker, inspector, clusterMetrics));
    serve(
        ports,
        lifecycle,
        new Parts(
            transport,
            tracker,
            operator,
            disputes,
            heartbeats,
            replicas,
            database,
            bulk,
            timer,
            clockCheck,
            inspector,
            status));
    if (contract.signer().isPresent()) {
      SharedSignerWarning others =
          new SharedSignerWarning(self, tracker, operator::slotIn, inspector);
      timer.every(SIGNER_CHECK, others::start);
    }
    new RegionGauges(
            tracker,
            operator::slotIn,
            slot -> links.operator(slot).isReachable() || links.isReachedByForwarder(slot),
            metrics)
        .start(timer);
    new NodeHealth(
            self,
            tracker,
            replicas,
            new OperatorLink(List.of(unguarded), DATABASE_CALL, ticker),
            readiness,
            settings.viewMaxAge(),
            new Isolation(settings.isolationGrace()),
            () -> progress.get().status(),
            ticker,
            metrics)
        .start(timer);
  }

  /** What the services are made of. */
  private record Parts(
      RpcTransport transport,
      ClusterTracker tracker,
      OwnOperator operator,
      DisputedNodes disputes,
      HeartbeatExchange heartbeats,
      OperatorLinks links,
      OperatorLink database,
      RpcLink bulk,
      Timer timer,
      ClockCheck clockCheck,
      NodeInspector inspector,
      StatusPage status) {}

  private void serve(ServedPorts ports, Lifecycle lifecycle, Parts parts) {
    ClientList clients = new ClientList(settings.clients().listed(), settings.clients().file());
    clients.follow(parts.timer);
    ClientAccess access =
        new ClientAccess(
            settings.chain().contract().toString(),
            clients,
            settings.clients().sharedNamespace(),
            clock,
            metrics);
    CoordinatorService coordinator =
        new CoordinatorService(
            parts.tracker,
            access,
            parts.links,
            parts.timer,
            clock,
            parts.clockCheck,
            ticker,
            metrics);
    DataRelay relay =
        new DataRelay(
            parts.tracker,
            parts.operator::slotIn,
            parts.bulk,
            new TransferPace(
                "tx",
                () -> parts.tracker.view().settings().migrationTxBytesPerSecond(),
                ticker,
                LockSupport::parkNanos,
                metrics),
            clock,
            parts.clockCheck,
            transferTimeouts(parts.timer, STREAM_TIMEOUT),
            ticker);
    Forwarder forwarder = new Forwarder(parts.tracker, parts.links, clock, metrics);
    ReplicaService replica =
        new ReplicaService(
            parts.tracker,
            parts.database,
            relay,
            forwarder,
            parts.heartbeats::serve,
            clock,
            ticker);
    DirectService direct =
        new DirectService(
            parts.tracker,
            access,
            parts.links,
            coordinator::repair,
            clock,
            parts.clockCheck,
            ticker,
            metrics);
    compareReplicas(lifecycle, parts, coordinator);
    ClusterService cluster = new ClusterService(parts.tracker, access::isClient);
    lifecycle.onDrain(
        "event-streams",
        _ -> {
          cluster.close();
          return true;
        });
    AuthService auth =
        new AuthService(parts.tracker, access, settings.common().secretKey(), clock, ticker);
    NodeMetricsService metricsService =
        new NodeMetricsService(
            parts.tracker,
            metrics,
            parts.inspector,
            parts.status,
            () ->
                parts.disputes.answer(
                    parts.tracker.view(), parts.operator.idIn(parts.tracker.view())),
            clock);
    int secondary =
        ports.openRpc(
            parts.transport,
            settings.secondaryServer(),
            List.of(coordinator, replica, metricsService));
    new WarmUp(adapters, parts.transport, secondary, coordinator, parts.links, parts.tracker).run();
    ports.openRpc(
        parts.transport,
        settings.primaryServer(),
        List.of(coordinator, replica, direct, cluster, auth));
  }

  private void compareReplicas(Lifecycle lifecycle, Parts parts, CoordinatorService coordinator) {
    AntiEntropy service =
        new AntiEntropy(
            settings.common().secretKey().peerId(),
            parts.tracker,
            parts.links,
            coordinator::repair,
            clock,
            ticker,
            LockSupport::parkNanos,
            transferTimeouts(parts.timer, AntiEntropy.TIMEOUT),
            metrics);
    lifecycle.onClose("anti-entropy", service);
    service.start();
  }

  /** Begins to copy what our database lacks, and returns how to ask how far it is. */
  private Supplier<MigrationProgress> copyShards(
      Lifecycle lifecycle, MigrationService.Parts copying) {
    MigrationService service =
        new MigrationService(
            new MigrationDriver(
                settings.common().secretKey().peerId(),
                copying.contract().signer().isPresent(),
                copying.operator()::slotIn,
                ShardSet.ALL),
            copying);
    metrics.gauge("wcn_node_migration_shards", () -> service.progress().status().shards());
    metrics.gauge("wcn_node_migration_shards_done", () -> service.progress().status().copied());
    lifecycle.onClose("migration", service);
    service.start();
    return service::progress;
  }

  /** Returns a watch that ends stalled streams by itself. */
  private TransferTimeouts transferTimeouts(Timer timer, Duration timeout) {
    TransferTimeouts watch = new TransferTimeouts(timeout, ticker);
    timer.every(Duration.ofSeconds(1), watch::breakStalled);
    return watch;
  }

  /**
   * Reads the contract for the first time. If that fails, or the cluster key is wrong, the process
   * ends; a supervisor restarts a node.
   *
   * @param peers returns what the other operators say while the chain does not answer
   * @see "docs/operating.md#start-and-stop"
   */
  public static ClusterTracker follow(
      ClusterContract contract,
      NodeAdapters adapters,
      Function<ClusterView, Collection<ContractView>> peers) {
    ClusterTracker tracker;
    try {
      tracker =
          new ClusterTracker(
              contract,
              new ClusterViewReader(adapters.onChainData()),
              peers,
              adapters.settings().viewPollInterval(),
              adapters.ticker(),
              adapters.metrics());
    } catch (IllegalStateException | ChainException e) {
      throw new StartException("Failed to read the cluster's contract", e);
    }
    try {
      adapters.ownClusterKey().require(tracker.view());
    } catch (StartException wrongKey) {
      tracker.close();
      throw wrongKey;
    }
    return tracker;
  }
}
