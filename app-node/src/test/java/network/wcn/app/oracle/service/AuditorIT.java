package network.wcn.app.oracle.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import network.wcn.app.node.service.LocalNetwork;
import network.wcn.app.node.service.TestNetwork;
import network.wcn.app.oracle.settings.AuditSettings;
import network.wcn.app.oracle.settings.ProbeSettings;
import network.wcn.domain.audit.AuditScope;
import network.wcn.domain.audit.AuditTally;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.keyspace.Keyspace;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.harness.Extended;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An oracle with nothing but a client's key audits five real operators. */
@Timeout(180)
@Extended
class AuditorIT {
  private static final int OUT = 0;
  private static final int FORWARDED = 1;
  private static final ProbeSettings SETTINGS =
      new ProbeSettings(
          LocalNetwork.CLIENT,
          TestNetwork.OWNER,
          LocalNetwork.CLUSTER_KEY,
          Optional.empty(),
          Duration.ofSeconds(12),
          0,
          false,
          new AuditSettings(5, Duration.ofSeconds(1)));

  @TempDir private static Path directory;

  @SuppressWarnings("NullAway.Init") // Started before all tests.
  private static LocalNetwork network;

  private volatile Duration oracleClockOffset = Duration.ZERO;
  private final ClusterView view = network.view();
  private final Map<OperatorId, AuditTally> audits = new HashMap<>();
  private final ForwardedAudits forwarded = new ForwardedAudits(FORWARDED);
  private final RpcTransport transport = LocalNetwork.transport(LocalNetwork.CLIENT);
  private final Auditor auditor =
      new Auditor(
          forwarded.around(transport),
          new ListedNodes(transport, Optional.empty(), Ticker.system()),
          SETTINGS,
          () -> WallClock.system().unixMicros() + TimeUnit.MICROSECONDS.convert(oracleClockOffset),
          Ticker.system(),
          () -> false,
          Metrics.none());

  @BeforeAll
  static void start() throws IOException {
    network = new LocalNetwork(directory, 5, WallClock.system());
  }

  @AfterEach
  void closeOracle() {
    auditor.close();
    transport.close();
  }

  @AfterAll
  static void stop() {
    network.close();
  }

  @Test
  void anOutageAndTheWritesMissedInItCostUptimeAndNoAudit() throws InterruptedException {
    auditUntilAllHaveAnswered();

    network.stop("db" + OUT);
    Set<OperatorId> up;
    do {
      up = round().latencyMicros().keySet();
      assertThat(up).doesNotContain(TestNetwork.operator(OUT));
      assertThat(audits.values()).allMatch(tally -> tally.failed() == 0);
    } while (up.size() < 4);
    network.startDatabase(OUT, network.directoryOf(OUT));

    auditUntilAllHaveAnswered();
  }

  @Test
  void anOracleWithAToleratedClockSkewStillProbesDatabases() throws InterruptedException {
    auditUntilAllHaveAnswered();
    oracleClockOffset = Duration.ofSeconds(20);
    network.stop("db" + OUT);
    try {
      Sampler.Round _ = round();

      assertThat(round().latencyMicros()).doesNotContainKey(TestNetwork.operator(OUT));
    } finally {
      network.startDatabase(OUT, network.directoryOf(OUT));
    }
    auditUntilAllHaveAnswered();
  }

  @Test
  void mostFailuresOfAnOperatorBehindForwardersCount() throws InterruptedException {
    var noHeader = new ReplicaMetadata.OfRecord(Optional.empty(), Optional.empty());
    var missing =
        new StorageResponse.Succeeded(new Answer.Found(Optional.empty()), Optional.of(noHeader));
    forwarded.answer(_ -> Optional.of(missing));

    while (ofForwarded().counted() == 0) {
      Sampler.Round _ = round();
    }

    assertThat(ofForwarded().failuresBySuspect().values().stream().mapToInt(count -> count).sum())
        .as("each failure has one suspect")
        .isEqualTo(ofForwarded().failed());
  }

  @Test
  void anAuditThatForwardersDoNotBringCostsNothing() throws InterruptedException {
    Optional<StorageResponse> refusal = Optional.of(StorageResponse.of(Refusal.internal("no")));
    PeerId liar = LocalNetwork.nodeKey(2).peerId();
    forwarded.answer(forwarder -> refusal.filter(_ -> forwarder.equals(liar)));
    while (ofForwarded().answered() == 0) {
      Sampler.Round _ = round();
    }
    assertThat(round().latencyMicros()).containsKey(TestNetwork.operator(FORWARDED));

    AtomicBoolean wasAsked = new AtomicBoolean();
    forwarded.answer(_ -> {
      wasAsked.set(true);
      return refusal;
    });
    while (!wasAsked.get()) {
      assertThat(round().latencyMicros()).containsKey(TestNetwork.operator(FORWARDED));
    }
    assertThat(ofForwarded().failed()).isZero();
  }

  @Test
  void recordsThatASwitchOfNodesRevealsCostNothing() throws InterruptedException {
    auditUntilAllHaveAnswered();
    forwarded.hideHeaders();
    auditUntilAllHaveAnswered();

    forwarded.switchToJavaNodes();
    forwarded.answer(_ -> Optional.of(StorageResponse.of(new Answer.Found(Optional.empty()))));
    while (ofForwarded().failed() < 20) {
      Sampler.Round _ = round();
    }

    int failed = ofForwarded().failed();
    assertThat(ofForwarded().failuresBySuspect())
        .isEqualTo(Map.of(0, failed, 2, failed, 3, failed, 4, failed));
  }

  /** A forwarder, or a replica of every shard, gets calls for all operators at once. */
  @Test
  void oneLinkTakesTheCallsOfAFullNetwork() {
    var nodes = new ListedNodes(transport, Optional.empty(), Ticker.system());
    var records = new AuditRecords(SETTINGS, WallClock.system(), new Random(1));
    var granted = new Namespace(TestNetwork.operator(0), 0);
    try (var calls =
        new OperatorCalls(
            transport, nodes, LocalNetwork.CLIENT.peerId(), WallClock.system(), Ticker.system())) {
      calls.follow(new AuditScope(view, /* isOpen= */ false));
      var route = calls.toDatabaseDirectly(view, view.operator(2).orElseThrow()).getFirst();
      assertThat(route.link().awaitOpen(TestNetwork.soon())).isTrue();

      long refused =
          Stream.generate(() -> records.probe(view, granted, 2))
              .limit(Keyspace.MAX_OPERATORS)
              .gather(
                  Gatherers.mapConcurrent(
                      Keyspace.MAX_OPERATORS,
                      probe -> calls.write(view, route, probe, TestNetwork.soon())))
              .filter(isAcknowledged -> !isAcknowledged)
              .count();

      assertThat(refused).isZero();
    }
  }

  private AuditTally ofForwarded() {
    return audits.getOrDefault(TestNetwork.operator(FORWARDED), AuditTally.NONE);
  }

  private void auditUntilAllHaveAnswered() throws InterruptedException {
    audits.clear();
    while (audits.values().stream().filter(tally -> tally.answered() >= 10).count() < 5) {
      Sampler.Round _ = round();
      assertThat(audits.values()).allMatch(tally -> tally.failed() == 0);
    }
  }

  private Sampler.Round round() throws InterruptedException {
    Sampler.Round round = auditor.round(view, new Namespace(TestNetwork.operator(0), 0), 0);
    round.audits().forEach((operator, tally) -> audits.merge(operator, tally, AuditTally::plus));
    return round;
  }
}
