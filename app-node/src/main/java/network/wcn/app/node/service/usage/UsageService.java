package network.wcn.app.node.service.usage;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import network.wcn.app.base.http.HttpReply;
import network.wcn.app.base.metrics.PrometheusMetrics;
import network.wcn.app.node.service.membership.ViewSource;
import network.wcn.domain.keyspace.Layout;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.usage.Quotas;
import network.wcn.domain.usage.StorageTally;
import network.wcn.domain.usage.UsageReport;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.wire.onchain.VerifiedOnlySetting;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Collects usage for the {@link QuotaGate}, the metrics and {@code /status/usage}. Queries other
 * nodes only while some client has a limit, or when that page is requested. Thread-safe.
 *
 * @see "docs/operate/usage.md"
 */
public final class UsageService implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(UsageService.class);
  private static final Duration INTERVAL_WITH_LIMITS = Duration.ofSeconds(1);
  private static final Duration INTERVAL = Duration.ofSeconds(5);

  private final ViewSource views;
  private final Function<ClusterView, OptionalInt> ownSlot;
  private final QuotaGate gate;
  private final UsageCalls calls;
  private final UsageGauges gauges;
  private final Ticker ticker;
  private final Thread thread = Thread.ofVirtual().name("usage").unstarted(this::run);
  private volatile UsageReport latestOwnReport = UsageReport.EMPTY;

  /** Used only by {@link #thread}. */
  private Optional<HeldShards> heldShardsCache = Optional.empty();

  @GuardedBy("this")
  private UsagePage page = new UsagePage(UsageReport.EMPTY, Quotas.NONE, 0, 0);

  @GuardedBy("this")
  private Deadline pageExpiry;

  private record HeldShards(Layout layout, int slot, ShardSet shards) {}

  public UsageService(
      ViewSource views,
      Function<ClusterView, OptionalInt> ownSlot,
      QuotaGate gate,
      UsageCalls calls,
      PrometheusMetrics metrics,
      Ticker ticker) {
    this.views = views;
    this.ownSlot = ownSlot;
    this.gate = gate;
    this.calls = calls;
    this.gauges = new UsageGauges(metrics);
    this.ticker = ticker;
    this.pageExpiry = new Deadline(ticker.nanos());
  }

  public void start() {
    thread.start();
  }

  /** Applies the limits of a new view. Never blocks. */
  public void onView(ClusterView view) {
    gate.enforce(Quotas.of(view));
    gate.requireVerifiedNamespaces(VerifiedOnlySetting.isOn(view.contract().settings()));
    LockSupport.unpark(thread);
  }

  /** Returns this node's report for other nodes: its operations, and its database's records. */
  public UsageReport ownReport() {
    return latestOwnReport;
  }

  /** Returns {@code /status/usage}; takes a few seconds if a node is down. */
  public synchronized HttpReply reply() {
    if (pageExpiry.hasPassed(ticker)) {
      collect();
    }
    return HttpReply.json(200, page.json().toString());
  }

  private void run() {
    while (!thread.isInterrupted()) {
      try {
        refresh();
      } catch (RuntimeException e) {
        log.atLevel(thread.isInterrupted() ? Level.DEBUG : Level.ERROR)
            .setCause(e)
            .log("Collecting usage failed");
      }
      LockSupport.parkNanos(
          (gate.quotas().hasLimits() ? INTERVAL_WITH_LIMITS : INTERVAL).toNanos());
    }
  }

  private void refresh() {
    Quotas quotas = gate.quotas();
    StorageTally.Scope scope =
        new StorageTally.Scope(heldShards(views.view()), quotas.namespacesWithStorageQuota());
    latestOwnReport =
        calls
            .askDatabase(scope)
            .orElse(UsageReport.EMPTY)
            .plus(gate.endInterval())
            .top(UsageReport.MAX_LISTED, quotas::isNamed);
    gauges.show(estimate(quotas), latestOwnReport, quotas);
  }

  private synchronized UsageReport estimate(Quotas quotas) {
    if (quotas.hasLimits()) {
      collect();
      return page.network();
    }
    calls.disconnectFromNodes();
    UsageReport fromOwnShards = UsageReport.ofNetwork(List.of(List.of(latestOwnReport)));
    gate.update(fromOwnShards, UsageReport.EMPTY);
    return fromOwnShards;
  }

  private ShardSet heldShards(ClusterView view) {
    int slot = ownSlot.apply(view).orElse(-1);
    Layout layout = view.primary().layout();
    heldShardsCache =
        heldShardsCache
            .filter(known -> known.slot == slot && known.layout.equals(layout))
            .or(() ->
                Optional.of(
                    new HeldShards(
                        layout,
                        slot,
                        ShardSet.ALL.filter(shard -> view.primaryReplicas(shard).contains(slot)))));
    return heldShardsCache.orElseThrow().shards;
  }

  @GuardedBy("this")
  private void collect() {
    ClusterView view = views.view();
    List<UsageCalls.Answer> answers = calls.askOtherNodes(view);
    Map<Integer, List<UsageReport>> byOperator = new HashMap<>();
    byOperator.put(ownSlot.apply(view).orElse(-1), new ArrayList<>(List.of(latestOwnReport)));
    for (UsageCalls.Answer answer : answers) {
      answer
          .report()
          .ifPresent(byOperator.computeIfAbsent(answer.slot(), _ -> new ArrayList<>())::add);
    }
    List<UsageReport> others =
        answers.stream().flatMap(answer -> answer.report().stream()).toList();
    UsageReport network =
        UsageReport.ofNetwork(byOperator.values())
            .top(UsageReport.MAX_LISTED, gate.quotas()::isNamed);
    gate.update(network, others.stream().reduce(UsageReport.EMPTY, UsageReport::plus));
    page = new UsagePage(network, gate.quotas(), answers.size() + 1, others.size() + 1);
    pageExpiry = Deadline.after(ticker, INTERVAL_WITH_LIMITS);
  }

  @Override
  public void close() {
    thread.interrupt();
    calls.close();
  }
}
