package network.wcn.app.node.service.status;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import network.wcn.app.base.http.Readiness;
import network.wcn.app.base.http.Unready;
import network.wcn.app.base.metrics.PrometheusMetrics;
import network.wcn.app.node.service.Timer;
import network.wcn.app.node.service.membership.ClusterTracker;
import network.wcn.app.node.service.membership.OperatorLink;
import network.wcn.app.node.service.membership.OperatorLinks;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.peers.Isolation;
import network.wcn.domain.transfer.MigrationStatus;
import network.wcn.port.time.Ticker;
import network.wcn.wire.onchain.PrivateSettings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks every second whether a node can serve clients, for its health page and metrics. */
public final class NodeHealth {
  private static final Logger log = LoggerFactory.getLogger(NodeHealth.class);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  private static final Duration STARTUP_POLL_INTERVAL = Duration.ofMillis(50);

  private final PeerId self;
  private final ClusterTracker tracker;
  private final OperatorLinks replicas;
  private final OperatorLink database;
  private final Readiness readiness;
  private final Duration viewMaxAge;
  private final Isolation isolation;
  private final Supplier<MigrationStatus> migrationStatus;
  private final BooleanSupplier acceptsClientWrites;
  private final Ticker ticker;
  private final PrometheusMetrics metrics;
  private volatile Isolation.State state = Isolation.State.NORMAL;

  public NodeHealth(
      PeerId self,
      ClusterTracker tracker,
      OperatorLinks replicas,
      OperatorLink database,
      Readiness readiness,
      Duration viewMaxAge,
      Isolation isolation,
      Supplier<MigrationStatus> migrationStatus,
      BooleanSupplier acceptsClientWrites,
      Ticker ticker,
      PrometheusMetrics metrics) {
    this.metrics = metrics;
    this.self = self;
    this.tracker = tracker;
    this.replicas = replicas;
    this.database = database;
    this.readiness = readiness;
    this.viewMaxAge = viewMaxAge;
    this.isolation = isolation;
    this.migrationStatus = migrationStatus;
    this.acceptsClientWrites = acceptsClientWrites;
    this.ticker = ticker;
    metrics.gauge("wcn_isolated", () -> state == Isolation.State.ISOLATED ? 1 : 0);
    metrics.gauge("wcn_degraded", () -> state == Isolation.State.NORMAL ? 0 : 1);
  }

  /** Checks now, and then periodically. */
  public void start(Timer timer) {
    timer.every(POLL_INTERVAL, this::check);
    checkUntilReady(timer);
  }

  private void checkUntilReady(Timer timer) {
    check();
    if (!readiness.reasons().isEmpty()) {
      timer.after(STARTUP_POLL_INTERVAL, () -> checkUntilReady(timer));
    }
  }

  private void check() {
    ClusterView view = tracker.view();
    boolean isListed = view.isNode(self);
    // Other operators reject an unlisted node, so it is not expected to reach any.
    List<Integer> members = isListed ? view.primary().members() : List.of();
    List<Integer> reachable = members.stream().filter(replicas::reaches).toList();
    exportUnreachable(view, members.stream().filter(slot -> !reachable.contains(slot)).toList());
    long forwarded = members.stream().filter(replicas::isReachedByForwarder).count();
    Isolation.Reach reach =
        isListed
            ? Isolation.Reach.of(view.primary(), reachable)
            : Isolation.Reach.ofOperators(0, 0);
    boolean isDatabaseReachable = database.isReachable();
    boolean isViewStale = tracker.age().compareTo(viewMaxAge) > 0;
    Isolation.State newState =
        isolation.update(
            reach,
            isDatabaseReachable,
            Isolation.isImpaired(isViewStale, forwarded),
            ticker.nanos());
    readiness.set(Unready.DB_UNREACHABLE, !isDatabaseReachable);
    MigrationStatus status = migrationStatus.get();
    boolean isRebuildBlocked =
        status.phase() == MigrationStatus.Phase.UNFILLED
            || !status.awaited().isEmpty()
            || !status.lost().isEmpty();
    metrics.replaceGauges("wcn_node_lost_replica", seriesOf(view, status.lost()));
    boolean isRebuilding =
        status.missing() > 0 || (isListed && !acceptsClientWrites.getAsBoolean());
    readiness.set(Unready.REFILLING, isRebuilding && !isRebuildBlocked);
    readiness.set(Unready.UNFILLED, isRebuildBlocked);
    readiness.note("contract", isListed ? Optional.empty() : Optional.of("not_listed"));
    readiness.set(Unready.VIEW_STALE, isViewStale);
    readiness.set(Unready.ISOLATED, newState == Isolation.State.ISOLATED);
    readiness.set(Unready.CONNECTING, isolation.isConnecting() && isDatabaseReachable);
    if (newState != state) {
      log.atInfo()
          .addKeyValue("state", newState)
          .addKeyValue("operators", members.size())
          .addKeyValue("reachable", reachable.size())
          .addKeyValue("database", isDatabaseReachable)
          .log("The node's health changed");
      state = newState;
    }
  }

  /**
   * Names the machines that miss this node's writes, which an older one does not notice itself.
   * Only in a private network can this node's owner act on that.
   */
  private void exportUnreachable(ClusterView view, List<Integer> slots) {
    boolean isExported = !slots.isEmpty() && PrivateSettings.in(view.contract()).hasPlan();
    metrics.replaceGauges(
        "wcn_node_unreachable_machine", seriesOf(view, isExported ? slots : List.of()));
  }

  /** Returns a series of the value 1 for the name of each operator. */
  private static Map<List<String>, Long> seriesOf(ClusterView view, Collection<Integer> slots) {
    Map<List<String>, Long> series = new HashMap<>();
    for (int slot : slots) {
      series.put(
          List.of("name", StatusPage.operator(view, slot).path("name").asText("slot " + slot)), 1L);
    }
    return series;
  }
}
