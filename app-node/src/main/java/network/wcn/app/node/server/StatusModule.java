package network.wcn.app.node.server;

import dagger.Module;
import dagger.Provides;
import javax.inject.Singleton;
import network.wcn.app.base.environment.BuildVersion;
import network.wcn.app.base.http.Readiness;
import network.wcn.app.base.lifecycle.Lifecycle;
import network.wcn.app.base.metrics.PrometheusMetrics;
import network.wcn.app.base.peer.NodeAddresses;
import network.wcn.app.node.service.NodeAdapters;
import network.wcn.app.node.service.coordination.ForwardingLinks;
import network.wcn.app.node.service.instance.ListedAddressGuard;
import network.wcn.app.node.service.membership.ClusterLinks;
import network.wcn.app.node.service.membership.ClusterTracker;
import network.wcn.app.node.service.membership.DisputedNodes;
import network.wcn.app.node.service.membership.NodeInspector;
import network.wcn.app.node.service.membership.OwnOperator;
import network.wcn.app.node.service.release.ReleaseMonitor;
import network.wcn.app.node.service.rewards.OpenNetworkStatus;
import network.wcn.app.node.service.rewards.RewardsPoller;
import network.wcn.app.node.service.status.ClusterMetricsPage;
import network.wcn.app.node.service.status.ClusterStatusPage;
import network.wcn.app.node.service.status.MaintenanceReminder;
import network.wcn.app.node.service.status.NodeHealth;
import network.wcn.app.node.service.status.NodeMetricsService;
import network.wcn.app.node.service.status.PathsPage;
import network.wcn.app.node.service.status.RegionGauges;
import network.wcn.app.node.service.status.SharedSignerWarning;
import network.wcn.app.node.service.status.StatusPage;
import network.wcn.app.node.service.transfer.MigrationService;
import network.wcn.app.node.service.usage.QuotaGate;
import network.wcn.app.node.service.usage.UsageCalls;
import network.wcn.app.node.service.usage.UsageService;
import network.wcn.app.node.settings.NodeSettings;
import network.wcn.domain.api.Api;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.peers.Isolation;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;

/** Provides the parts that report a node's state: health checks, pages, gauges and warnings. */
@Module
final class StatusModule {
  private StatusModule() {}

  @Provides
  @Singleton
  static NodeHealth health(
      NodeSettings settings,
      PrometheusMetrics metrics,
      Ticker ticker,
      PeerId self,
      Readiness readiness,
      DatabaseLinks database,
      ClusterTracker tracker,
      ForwardingLinks replicas,
      MigrationService migration) {
    return new NodeHealth(
        self,
        tracker,
        replicas,
        database.unguardedOperations(),
        readiness,
        settings.viewMaxAge(),
        new Isolation(settings.isolationGrace()),
        () -> migration.progress().status(),
        () -> database.gate().replica().acceptsClientWrites(),
        ticker,
        metrics);
  }

  @Provides
  @Singleton
  static OpenNetworkStatus openNetwork(
      NodeAdapters adapters,
      NodeSettings settings,
      PrometheusMetrics metrics,
      Ticker ticker,
      PeerId self,
      OwnOperator operator) {
    return new OpenNetworkStatus(
        self, () -> operator.id().or(settings::operator), adapters.onChainData(), metrics, ticker);
  }

  @Provides
  @Singleton
  static RewardsPoller rewards(
      NodeAdapters adapters,
      NodeSettings settings,
      OpenNetworkStatus openNetwork,
      Ticker ticker,
      Lifecycle lifecycle) {
    return lifecycle.closing(
        "rewards",
        new RewardsPoller(settings.rewards(), adapters.incentives()::get, openNetwork, ticker));
  }

  @Provides
  @Singleton
  static ReleaseMonitor releases(ClusterTracker tracker) {
    return new ReleaseMonitor(BuildVersion.current().release(), tracker);
  }

  @Provides
  @Singleton
  static StatusPage status(
      PeerId self,
      ClusterTracker tracker,
      OwnOperator operator,
      MigrationService migration,
      MaintenanceReminder maintenance,
      ReleaseMonitor releases) {
    return new StatusPage(
        self,
        operator::slotIn,
        tracker,
        migration::progress,
        migration::replicaPhase,
        maintenance,
        releases);
  }

  @Provides
  @Singleton
  static ClusterMetricsPage clusterMetrics(
      NodeSettings settings,
      PrometheusMetrics metrics,
      Ticker ticker,
      PeerId self,
      NodeInspector inspector,
      ClusterTracker tracker) {
    return new ClusterMetricsPage(
        self, settings.common().primaryPort(), tracker, metrics, inspector, ticker);
  }

  @Provides
  @Singleton
  static ClusterStatusPage clusterStatus(
      NodeInspector inspector,
      ClusterTracker tracker,
      StatusPage status,
      ClusterMetricsPage clusterMetrics,
      OpenNetworkStatus openNetwork) {
    return new ClusterStatusPage(status, tracker, inspector, clusterMetrics, openNetwork::json);
  }

  @Provides
  @Singleton
  static PathsPage paths(
      WallClock clock, Ticker ticker, NodeInspector inspector, ClusterTracker tracker) {
    return PathsPage.toNodes(tracker, inspector, clock, ticker);
  }

  @Provides
  @Singleton
  static NodeMetricsService metricsService(
      UsageService usage,
      PrometheusMetrics metrics,
      WallClock clock,
      NodeInspector inspector,
      ClusterTracker tracker,
      DisputedNodes disputes,
      OwnOperator operator,
      ListedAddressGuard listedAddress,
      StatusPage status) {
    return new NodeMetricsService(
        tracker,
        metrics,
        inspector,
        status,
        () -> disputes.answer(tracker.view(), operator.idIn(tracker.view())),
        usage::ownReport,
        listedAddress,
        clock);
  }

  @Provides
  @Singleton
  static SharedSignerWarning signerWarning(
      PeerId self, NodeInspector inspector, ClusterTracker tracker, OwnOperator operator) {
    return new SharedSignerWarning(self, tracker, operator::slotIn, inspector);
  }

  @Provides
  @Singleton
  static RegionGauges regionGauges(
      PrometheusMetrics metrics, ClusterTracker tracker, OwnOperator operator, ClusterLinks links) {
    return new RegionGauges(
        tracker,
        operator::slotIn,
        slot -> links.operator(slot).isReachable() || links.isReachedByForwarder(slot),
        metrics);
  }

  @Provides
  @Singleton
  static UsageService usage(
      NodeSettings settings,
      PrometheusMetrics metrics,
      Ticker ticker,
      PeerId self,
      Lifecycle lifecycle,
      RpcTransport transport,
      NodeAddresses addresses,
      ClusterTracker tracker,
      OwnOperator operator,
      QuotaGate gate) {
    UsageCalls calls =
        new UsageCalls(
            transport,
            addresses,
            settings.database().secondary(Api.METRICS),
            node ->
                node.peerId().equals(self) && node.primaryPort() == settings.common().primaryPort(),
            ticker);
    UsageService service =
        new UsageService(tracker, operator::slotIn, gate, calls, metrics, ticker);
    tracker.follow((view, _) -> service.onView(view));
    return lifecycle.closing("usage", service);
  }
}
