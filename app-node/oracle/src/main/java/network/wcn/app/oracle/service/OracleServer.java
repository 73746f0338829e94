package network.wcn.app.oracle.service;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import network.wcn.app.base.disk.DiskWatchdog;
import network.wcn.app.base.http.HealthRoutes;
import network.wcn.app.base.http.HttpAccess;
import network.wcn.app.base.http.HttpPort;
import network.wcn.app.base.http.Readiness;
import network.wcn.app.base.input.KnownAddresses;
import network.wcn.app.base.lifecycle.Lifecycle;
import network.wcn.app.base.lifecycle.StartException;
import network.wcn.app.base.metrics.PrometheusMetrics;
import network.wcn.app.oracle.settings.OracleSettings;
import network.wcn.app.oracle.settings.ProbeSettings;
import network.wcn.app.oracle.wiring.OracleAdapters;
import network.wcn.app.rewards.OracleClient;
import network.wcn.domain.Backoff;
import network.wcn.domain.audit.AuditScope;
import network.wcn.domain.audit.OracleAccess;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.EpochSamples;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.ClusterViewReader;
import network.wcn.domain.membership.ViewUpdate;
import network.wcn.port.cluster.ChainException;
import network.wcn.port.cluster.ClusterContract;
import network.wcn.port.incentive.IncentiveContracts;
import network.wcn.port.incentive.IncentiveRefusedException;
import network.wcn.port.incentive.OpenNetworkReader;
import network.wcn.port.incentive.PerformanceReader;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.storage.engine.ProcessLock;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import network.wcn.wire.incentive.SamplesCodec;
import network.wcn.wire.onchain.OnChainData;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs an oracle, which measures the operators' uptime and reports it to the rewards contracts.
 *
 * <p>Separate loops read the chain, probe or audit the operators, and collect their usage. An
 * oracle with a signing account also runs loops that submit each epoch's report and other
 * transactions that are due. Each loop has its own thread, so that a slow chain does not delay the
 * probes.
 */
public final class OracleServer {
  private static final Duration READ_INTERVAL = Duration.ofSeconds(Epoch.UNIT_SECONDS);

  /** Short, because reading a test chain is free and a user is waiting for its next epoch. */
  private static final Duration TEST_CHAIN_READ_INTERVAL = Duration.ofSeconds(2);

  private static final long TEST_CHAIN_PROPAGATION_SECONDS = 3;
  private static final Duration USAGE_INTERVAL = Duration.ofMinutes(1);
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration REPORT_INTERVAL = Duration.ofSeconds(1);
  private static final Backoff REPORT_RETRIES =
      new Backoff(Duration.ofSeconds(10), Duration.ofMinutes(10));
  private static final long UNIT_MICROS = TimeUnit.SECONDS.toMicros(Epoch.UNIT_SECONDS);
  private static final Duration MAX_SAMPLER_SILENCE = Duration.ofMinutes(1);
  private static final Logger log = LoggerFactory.getLogger(OracleServer.class);

  private final OracleSettings settings;
  private final ProbeSettings probeSettings;
  private final Ticker ticker = Ticker.system();
  private final WallClock systemClock = WallClock.system();
  private final PrometheusMetrics metrics = new PrometheusMetrics(ticker);
  private final Metrics.Counter submitFailures =
      metrics.counter("wcn_oracle_submit_failures_total");
  private final AtomicReference<Optional<Sampler.Targets>> targets =
      new AtomicReference<>(Optional.empty());

  /** How far a test chain's clock is ahead of the system clock. */
  private final AtomicLong clockOffsetSeconds = new AtomicLong();

  private final AccessTracker access;
  private volatile boolean isOpen;
  private volatile long nextEpochToReport;
  private volatile long lastSampleNanos = ticker.nanos();
  private int consecutiveReportFailures;

  /** The {@link AccessTracker#changeCount} from before the view was last read. */
  private long changeCountOfView;

  /** One iteration of a loop; returns the pause before the next. */
  @FunctionalInterface
  private interface Step {
    Duration run() throws InterruptedException;
  }

  public OracleServer(OracleSettings settings, ProbeSettings probeSettings) {
    this.settings = settings;
    this.probeSettings = probeSettings;
    this.access = new AccessTracker(probeSettings.secretKey().peerId(), this::now);
  }

  /**
   * Starts the oracle and returns.
   *
   * @throws StartException if the directory, the port or the contracts are unavailable
   */
  public void start(Lifecycle lifecycle, Readiness readiness) {
    lifecycle.onClose("directory", lockDirectory());
    DiskWatchdog disk = new DiskWatchdog(readiness, metrics, ticker);
    lifecycle.onClose("disk watchdog", disk);
    disk.start(settings.directory());
    SampleStore store = new SampleStore(settings.directory(), disk);
    IncentiveContracts contracts;
    ClusterContract cluster = OracleAdapters.cluster(settings, probeSettings);
    lifecycle.onClose("cluster", cluster);
    try {
      contracts = OracleAdapters.incentives(settings, metrics);
      lifecycle.onClose("contracts", contracts);
      store.bind(contracts.chainId(), settings.rewards());
      lifecycle.onClose("events", cluster.subscribe(access));
      readChain(contracts, cluster);
    } catch (ChainException e) {
      throw new StartException("Failed to read the contracts", e);
    } catch (UncheckedIOException e) {
      throw new StartException("Failed to open ORACLE_DIR " + settings.directory(), e);
    }
    OracleKey key =
        new OracleKey(
            KnownAddresses.ofMachineAnd(probeSettings.publicAddress().stream()),
            new OnChainData(probeSettings.encryptionKey()));
    key.check(view());
    RpcTransport transport = OracleAdapters.transport(probeSettings);
    lifecycle.onClose("transport", transport);
    ListedNodes nodes = new ListedNodes(transport, probeSettings.publicAddress(), ticker);
    if (key.mayDial(view())) {
      nodes.settleDisputes(view());
    }
    OperatorProbe probe =
        new OperatorProbe(transport, nodes, probeSettings.timeout(), systemClock, ticker);
    lifecycle.onClose("probe", probe);
    Auditor auditor =
        new Auditor(transport, nodes, probeSettings, systemClock, ticker, () -> isOpen, metrics);
    lifecycle.onClose("auditor", auditor);
    lifecycle.onClose("http", openHttp(store, disk, readiness));

    // Parts close in reverse order, so the sampler stops before its links do. Otherwise the
    // closed links would be recorded as downtime.
    Sampler sampler =
        new Sampler(
            (view, granted, now) ->
                granted.isPresent()
                    ? auditor.round(view, granted.get(), now)
                    : probeAsNode(probe, view),
            probeSettings.timeout(),
            access,
            propagationSeconds(),
            store,
            ticker,
            metrics);
    startLoop(lifecycle, "chain", () -> readChain(contracts, cluster));
    startLoop(
        lifecycle,
        "disputes",
        ifMayDial(
            key,
            () -> {
              nodes.settleDisputes(view());
              return READ_INTERVAL;
            }));
    startLoop(lifecycle, "sampler", () -> sample(sampler, key));
    startLoop(
        lifecycle,
        "verdicts",
        () -> {
          sampler.settle(targets.get().orElseThrow());
          return REPORT_INTERVAL;
        });
    UsageSampler usage = new UsageSampler(nodes::askUsage, store, metrics);
    startLoop(
        lifecycle,
        "usage",
        ifMayDial(
            key,
            () -> {
              usage.sample(targets.get().orElseThrow(), this::now);
              return probeSettings.followsChainClock() ? READ_INTERVAL : USAGE_INTERVAL;
            }));
    if (settings.canSign()) {
      Reporter reporter =
          new Reporter(
              contracts,
              store,
              settings.peers().stream().map(OracleClient::new).toList(),
              new Reporter.Keys(
                  Optional.of(probeSettings.secretKey()),
                  OracleAdapters.reportSigner(settings),
                  settings.peerIds()),
              settings.minObservedPercent());
      startLoop(lifecycle, "reporter", () -> report(reporter));
      Suspender suspender = new Suspender(contracts);
      startLoop(
          lifecycle,
          "suspender",
          () -> {
            suspender.suspendDue();
            return readInterval();
          });
      startOpenNetworkLoops(lifecycle, contracts, nodes, key);
    }
    log.atInfo()
        .addKeyValue("peer_id", probeSettings.secretKey().peerId())
        .addKeyValue("audits", canAudit(view()))
        .addKeyValue("audited_namespaces", new AuditScope(view(), isOpen).kinds())
        .addKeyValue("sends_reports", settings.canSign())
        .addKeyValue("next_epoch", nextEpochToReport)
        .log("The oracle is running");
  }

  /** Starts the keeper and examiner loops, which idle until the network is opened. */
  private void startOpenNetworkLoops(
      Lifecycle lifecycle, IncentiveContracts contracts, ListedNodes nodes, OracleKey key) {
    Keeper keeper = new Keeper(contracts, metrics);
    startLoop(
        lifecycle,
        "keeper",
        () -> {
          contracts.open().ifPresent(keeper::sendDueCalls);
          return readInterval();
        });
    Examiner examiner =
        new Examiner(
            contracts::submit,
            new OnChainData(probeSettings.encryptionKey()),
            node -> nodes.clusterOwner(node, probeSettings.timeout()),
            metrics);
    startLoop(
        lifecycle,
        "examiner",
        ifMayDial(
            key,
            () -> {
              contracts
                  .open()
                  .map(OpenNetworkReader::roster)
                  .ifPresent(roster ->
                      examiner.examine(roster, contracts.performance().orElseThrow().registry()));
              return untilNextSamplingUnit();
            }));
  }

  /**
   * Wraps a step so that it is skipped while {@link OracleKey} forbids connecting to the addresses
   * in the cluster view.
   */
  private Step ifMayDial(OracleKey key, Step step) {
    return () -> key.mayDial(view()) ? step.run() : READ_INTERVAL;
  }

  private boolean canAudit(ClusterView view) {
    return access.current().namespace(view).isPresent();
  }

  private Sampler.Round probeAsNode(OperatorProbe probe, ClusterView view)
      throws InterruptedException {
    return Sampler.Round.withoutAudits(
        view.isNode(probeSettings.secretKey().peerId()) ? probe.round(view) : Map.of());
  }

  private EpochSamples signedSamples(SampleStore store, Epoch epoch) {
    // Later rounds may still be running, or waiting for the next read of the chain.
    long time = now() - Epoch.UNIT_SECONDS - propagationSeconds() - readInterval().toSeconds();
    return SamplesCodec.sign(
        store.samples(epoch), probeSettings.secretKey(), settings.rewards(), time);
  }

  private ClusterView view() {
    return targets.get().orElseThrow().view();
  }

  private ProcessLock lockDirectory() {
    try {
      new SampleStore(settings.directory()).create();
      return ProcessLock.take(settings.directory(), "LOCK")
          .orElseThrow(() -> new IOException("another oracle is using it"));
    } catch (IOException e) {
      throw new StartException("Failed to open ORACLE_DIR " + settings.directory(), e);
    }
  }

  private HttpPort openHttp(SampleStore store, DiskWatchdog disk, Readiness readiness) {
    metrics.gauge("wcn_oracle_auditing", () -> canAudit(view()) ? 1 : 0);
    metrics.gauge(
        "wcn_oracle_audits_hidden", () -> new AuditScope(view(), isOpen).isDirect() ? 1 : 0);
    metrics.gauge("wcn_oracle_last_accepted_epoch", () -> nextEpochToReport - 1);
    metrics.gauge(
        "wcn_oracle_report_overdue_seconds",
        () -> Math.max(0, now() - new Epoch(nextEpochToReport).end()));
    var health =
        HealthRoutes.of(
            metrics,
            readiness,
            () ->
                disk.isLive() && ticker.nanos() - lastSampleNanos < MAX_SAMPLER_SILENCE.toNanos());
    try {
      return HttpPort.open(
          probeSettings.httpPort(),
          health,
          Set.of(),
          HttpAccess.OPEN,
          new OraclePages(store, epoch -> signedSamples(store, epoch), disk::isStalled)::route);
    } catch (IOException e) {
      throw new StartException("Failed to bind METRICS_SERVER_PORT", e);
    }
  }

  private long now() {
    return systemClock.unixSeconds() + clockOffsetSeconds.get();
  }

  /** Refreshes the operators to probe, and returns the pause before the next refresh. */
  @CanIgnoreReturnValue
  private Duration readChain(IncentiveContracts contracts, ClusterContract cluster) {
    long chainTime = contracts.now();
    if (probeSettings.followsChainClock()) {
      clockOffsetSeconds.accumulateAndGet(chainTime - systemClock.unixSeconds(), Math::max);
    }
    PerformanceReader performance = contracts.performance().orElseThrow();
    nextEpochToReport = performance.nextEpoch().number();
    isOpen = contracts.open().isPresent();
    // After a reorganisation, the same version can stand for another view.
    long changeCount = access.changeCount();
    Optional<ClusterView> unchangedView =
        targets
            .get()
            .map(Sampler.Targets::view)
            .filter(view -> view.version().equals(cluster.version()))
            .filter(_ -> changeCount == changeCountOfView);
    boolean mayBeIdle =
        probeSettings.followsChainClock() || OracleAdapters.minesOnDemand(contracts);
    targets.set(
        Optional.of(
            new Sampler.Targets(
                unchangedView.orElseGet(() -> readView(cluster)),
                performance.registry().active(),
                now(),
                mayBeIdle ? Math.max(now(), chainTime) : chainTime)));
    changeCountOfView = changeCount;
    return readInterval();
  }

  private long propagationSeconds() {
    return probeSettings.followsChainClock()
        ? TEST_CHAIN_PROPAGATION_SECONDS
        : OracleAccess.PROPAGATION_SECONDS;
  }

  private Duration readInterval() {
    return probeSettings.followsChainClock() ? TEST_CHAIN_READ_INTERVAL : READ_INTERVAL;
  }

  private ClusterView readView(ClusterContract cluster) {
    return switch (new ClusterViewReader(new OnChainData(probeSettings.encryptionKey()))
        .read(cluster.view())) {
      case ViewUpdate.Accepted(ClusterView view) -> view;
      case ViewUpdate.Rejected(String reason) ->
          throw new ChainException("the cluster's view is not valid: " + reason);
    };
  }

  private Duration sample(Sampler sampler, OracleKey key) throws InterruptedException {
    lastSampleNanos = ticker.nanos();
    if (key.mayDial(view())) {
      sampler.sample(targets.get().orElseThrow(), now());
    } else {
      sampler.skip("the cluster key is not confirmed");
    }
    return untilNextSamplingUnit();
  }

  private Duration untilNextSamplingUnit() {
    long nowMicros = systemClock.unixMicros() + TimeUnit.SECONDS.toMicros(clockOffsetSeconds.get());
    return Duration.of(UNIT_MICROS - nowMicros % UNIT_MICROS, ChronoUnit.MICROS);
  }

  private Duration report(Reporter reporter) {
    long endedBy = now() - settings.submitDelay().toSeconds();
    try {
      if (new Epoch(nextEpochToReport).end() <= endedBy) {
        List<Epoch> _ = reporter.submitEndedBy(endedBy);
        nextEpochToReport = Epoch.at(endedBy).number();
      }
      consecutiveReportFailures = 0;
      return REPORT_INTERVAL;
    } catch (ChainException
        | IncentiveRefusedException
        | TooFewSamplesException
        | UncheckedIOException e) {
      submitFailures.increment();
      log.atWarn()
          .addKeyValue("reason", Reporter.explain(e))
          .log("A report was not accepted and will be tried again");
      return REPORT_RETRIES.after(++consecutiveReportFailures);
    }
  }

  private static void startLoop(Lifecycle lifecycle, String name, Step step) {
    Thread loop =
        Thread.ofVirtual()
            .name("oracle-" + name)
            .start(() -> {
              try {
                while (true) {
                  Thread.sleep(runOnce(name, step));
                }
              } catch (InterruptedException _) {
                // The oracle shuts down.
              }
            });
    lifecycle.onClose(
        name,
        () -> {
          loop.interrupt();
          boolean _ = loop.join(STOP_TIMEOUT);
        });
  }

  private static Duration runOnce(String name, Step step) throws InterruptedException {
    try {
      return step.run();
    } catch (RuntimeException e) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      log.atWarn()
          .addKeyValue("loop", name)
          .addKeyValue("reason", e.toString())
          .log("A step of the oracle failed and will be retried");
      return RETRY_INTERVAL;
    }
  }
}
