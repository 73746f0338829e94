package network.wcn.app.node.oracle;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.EpochSamples;
import network.wcn.domain.incentive.RegisteredOperator;
import network.wcn.domain.membership.ClusterView;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes one round of probes and records it. A round is dropped, which counts as uptime for all, if
 * the fault may be the oracle's: it was paused itself, hardly anybody answered, its list of nodes
 * is old, or its clock is wrong.
 */
final class Sampler {
  /** An operator may have moved its nodes since. */
  private static final long MAX_TARGET_AGE_SECONDS = 60;

  /** A round that ends so long after its timeout was held up here. */
  private static final Duration MAX_OVERRUN = Duration.ofSeconds(2);

  private static final Logger log = LoggerFactory.getLogger(Sampler.class);

  private final Probe probe;
  private final SampleStore store;
  private final Metrics metrics;
  private final Metrics.Counter dropped;
  private final Duration timeout;
  private final Ticker ticker;
  private boolean isWarm;

  /**
   * Whom to probe, as the chain told at {@code readAt}.
   *
   * @param chainTime that of the chain's newest block then; both are Unix seconds
   */
  record Targets(
      ClusterView view, List<RegisteredOperator> operators, long readAt, long chainTime) {}

  /** Asks all operators of a view whether they are up. */
  @FunctionalInterface
  interface Probe {
    /** Returns the round trip in microseconds of each operator that is up. */
    Map<OperatorId, Long> round(ClusterView view) throws InterruptedException;
  }

  Sampler(Probe probe, Duration timeout, SampleStore store, Ticker ticker, Metrics metrics) {
    this.timeout = timeout;
    this.ticker = ticker;
    this.probe = probe;
    this.store = store;
    this.metrics = metrics;
    this.dropped = metrics.counter("wcn_oracle_dropped_rounds_total");
  }

  /** Probes for the unit that runs at {@code now}. An interrupted round records nothing. */
  void sample(Targets targets, long now) throws InterruptedException {
    if (Math.abs(now - targets.readAt()) > MAX_TARGET_AGE_SECONDS) {
      drop("the chain has not told the nodes for a minute");
      return;
    }
    if (!EpochSamples.isClockTrusted(now, targets.chainTime())) {
      drop(
          "this machine's clock differs from the chain's by " + (now - targets.chainTime()) + " s");
      return;
    }
    if (!isWarm) {
      // The first round makes all connections at once, in a JVM that is still slow: it is a
      // rehearsal.
      Map<OperatorId, Long> _ = probe.round(targets.view());
      isWarm = true;
    }
    Deadline latest = Deadline.after(ticker, timeout.plus(MAX_OVERRUN));
    Map<OperatorId, Long> up = probe.round(targets.view());
    if (latest.hasPassed(ticker)) {
      drop("the oracle itself was paused or overloaded");
      return;
    }
    if (!EpochSamples.isRoundTrusted(up.size())) {
      drop(
          up.size()
              + " operators answered; is SECRET_KEY that of a listed node, and does UDP get through?");
      return;
    }
    Map<Long, OptionalLong> round = new HashMap<>();
    for (RegisteredOperator operator : targets.operators()) {
      Long micros = up.get(operator.clusterAddress());
      round.put(operator.id(), micros == null ? OptionalLong.empty() : OptionalLong.of(micros));
    }
    store.record(now, round);
    round.forEach((id, latency) ->
        metrics
            .counter(
                "wcn_oracle_units_total",
                "operator",
                id.toString(),
                "verdict",
                latency.isPresent() ? "up" : "down")
            .increment());
  }

  private void drop(String reason) {
    dropped.increment();
    log.atWarn().addKeyValue("reason", reason).log("A round of probes counts as uptime for all");
  }
}
