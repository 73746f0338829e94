package network.wcn.app.node.service.status;

import static network.wcn.harness.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import network.wcn.app.base.http.Readiness;
import network.wcn.app.base.http.Unready;
import network.wcn.app.base.metrics.PrometheusMetrics;
import network.wcn.app.node.service.FakeLink;
import network.wcn.app.node.service.FakeReplicas;
import network.wcn.app.node.service.TestNetwork;
import network.wcn.app.node.service.Timer;
import network.wcn.app.node.service.membership.ClusterTracker;
import network.wcn.app.node.service.membership.OperatorLink;
import network.wcn.domain.api.Api;
import network.wcn.domain.membership.peers.Isolation;
import network.wcn.domain.transfer.MigrationStatus;
import network.wcn.domain.transfer.MigrationStatus.Phase;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.time.Ticker;
import network.wcn.tck.cluster.FakeClusterContract;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that a node reports why it is not ready. */
class NodeHealthTest {
  private static final Duration VIEW_MAX_AGE = Duration.ofMinutes(30);

  private final AtomicLong nanos = new AtomicLong();
  private final Ticker ticker = nanos::get;
  private final TestNetwork network = new TestNetwork();
  private final FakeClusterContract contract = network.cluster().connect(Optional.empty());
  private final ClusterTracker tracker =
      new ClusterTracker(
          contract, network.reader(), _ -> List.of(), Duration.ofMillis(5), ticker, Metrics.none());
  private final FakeReplicas replicas = new FakeReplicas();
  private MigrationStatus copying = status(Phase.IDLE, 0);
  private final Readiness readiness = new Readiness();
  private final NodeHealth watch =
      new NodeHealth(
          TestNetwork.peer(0, 0),
          tracker,
          replicas,
          new OperatorLink(
              List.of(
                  new FakeLink(
                      new LinkTarget(
                          TestNetwork.peer(50, 0),
                          InetSocketAddress.createUnresolved("db", 1),
                          Api.DATABASE))),
              Duration.ofMinutes(1),
              ticker),
          readiness,
          VIEW_MAX_AGE,
          new Isolation(Duration.ofSeconds(30)),
          () -> copying,
          () -> true,
          ticker,
          new PrometheusMetrics(Ticker.system()));

  @BeforeEach
  void begin() {
    readiness.set(Unready.STARTING, false);
  }

  @AfterEach
  void close() {
    tracker.close();
  }

  private List<Unready> reasons() {
    try (Timer timer = new Timer()) {
      watch.start(timer);
    }
    return readiness.reasons();
  }

  @Test
  void aViewThatNobodyConfirmedForTooLongIsAReason() {
    nanos.addAndGet(VIEW_MAX_AGE.toNanos());
    assertEquals(List.of(), reasons());

    nanos.incrementAndGet();
    assertEquals(List.of(Unready.VIEW_STALE), reasons());
  }

  @Test
  void aViewThatIsConfirmedAgainIsNone() {
    nanos.addAndGet(VIEW_MAX_AGE.toNanos() + 1);
    assertEquals(List.of(Unready.VIEW_STALE), reasons());

    tracker.start();
    await().until(() -> tracker.age().isZero());
    assertEquals(List.of(), reasons());
  }

  private static MigrationStatus status(Phase phase, int missing) {
    return new MigrationStatus(
        phase,
        missing,
        missing,
        0,
        0,
        new TreeMap<>(),
        new TreeSet<>(),
        new TreeSet<>(),
        Optional.empty(),
        Optional.empty());
  }

  @Test
  void aRefillThatNeedsTheOperatorIsToldFromOneThatGoesOn() {
    copying = status(Phase.REFILLING, 5);
    assertEquals(List.of(Unready.REFILLING), reasons());

    copying = status(Phase.UNFILLED, 5);
    assertEquals(List.of(Unready.UNFILLED), reasons());
  }

  private List<Unready> reasonsAfterAMinuteAlone() {
    IntStream.range(0, 5).forEach(replicas::cutOff);
    List<Unready> _ = reasons();
    nanos.addAndGet(Duration.ofMinutes(1).toNanos());
    return reasons();
  }

  @Test
  void aNodeIsNotReadyBeforeItHasReachedTheOthers() {
    IntStream.range(2, 5).forEach(replicas::cutOff);

    assertEquals(List.of(Unready.CONNECTING), reasons());
  }

  @Test
  void aListedNodeThatReachesNobodyIsIsolated() {
    assertEquals(List.of(Unready.ISOLATED), reasonsAfterAMinuteAlone());
    assertEquals(Map.of(), readiness.notes());
  }

  @Test
  void aNodeThatTheContractDoesNotListIsReadyAndSaysSo() {
    network.replaceNode(0, TestNetwork.peer(77, 0));
    tracker.start();
    await().until(() -> !tracker.view().isNode(TestNetwork.peer(0, 0)));

    assertEquals(List.of(), reasonsAfterAMinuteAlone());
    assertEquals(Map.of("contract", "not_listed"), readiness.notes());
  }
}
