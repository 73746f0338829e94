package network.wcn.app.oracle.service;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import network.wcn.domain.audit.AuditTally;
import network.wcn.domain.audit.OracleAccess;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.RegisteredOperator;
import network.wcn.domain.incentive.RoundRules;
import network.wcn.domain.incentive.RoundRules.Drop;
import network.wcn.domain.membership.ClusterView;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.time.Ticker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs one round of probes, and records it unless {@link RoundRules} discards it. */
final class Sampler {
  private static final Logger log = LoggerFactory.getLogger(Sampler.class);

  private final Probe probe;
  private final SampleStore store;
  private final Metrics metrics;
  private final Metrics.Counter dropped;
  private final Duration timeout;
  private final Ticker ticker;
  private final AccessTracker access;
  private final long propagationSeconds;

  /**
   * Rounds in which an operator was down, oldest first. No rounds are added while the chain is
   * unreadable.
   */
  private final Queue<Verdicts> waiting = new ConcurrentLinkedQueue<>();

  private boolean isWarm;

  /** The Unix seconds up to which the chain had been read at the last {@link #settle}. */
  private long chainKnownUntil;

  /** The results of a round, by registry ID. */
  private record Verdicts(
      long time,
      Optional<OperatorId> granter,
      Map<Long, OptionalLong> latencyMicros,
      Map<Long, AuditTally> audits) {}

  /**
   * The operators to probe, as read from the chain at {@code readAt}.
   *
   * @param chainTime the time of the chain's newest block at that moment; both are Unix seconds
   */
  record Targets(
      ClusterView view, List<RegisteredOperator> operators, long readAt, long chainTime) {}

  /**
   * What one round has found.
   *
   * @param latencyMicros the round trip of each operator that is up
   * @param answers how many operators have shown that the probes could be passed
   */
  record Round(
      Map<OperatorId, Long> latencyMicros, int answers, Map<OperatorId, AuditTally> audits) {
    static Round withoutAudits(Map<OperatorId, Long> latencyMicros) {
      return new Round(latencyMicros, latencyMicros.size(), Map.of());
    }
  }

  /** Calls all operators of a view. */
  @FunctionalInterface
  interface Probe {
    Round round(ClusterView view, Optional<Namespace> granted, long now)
        throws InterruptedException;
  }

  Sampler(
      Probe probe,
      Duration timeout,
      AccessTracker access,
      long propagationSeconds,
      SampleStore store,
      Ticker ticker,
      Metrics metrics) {
    this.access = access;
    this.propagationSeconds = propagationSeconds;
    this.timeout = timeout;
    this.ticker = ticker;
    this.probe = probe;
    this.store = store;
    this.metrics = metrics;
    this.dropped = metrics.counter("wcn_oracle_dropped_rounds_total");
  }

  /** Probes for the time unit that contains {@code now}. An interrupted round records nothing. */
  void sample(Targets targets, long now) throws InterruptedException {
    Optional<Drop> drop = RoundRules.beforeRound(now, targets.readAt(), targets.chainTime());
    if (drop.isPresent()) {
      drop(drop.get(), now - targets.chainTime(), 0);
      return;
    }
    OracleAccess used = access.current();
    Optional<Namespace> granted = used.namespace(targets.view());
    if (!isWarm) {
      // Discard the first round as a warm-up: it opens all connections at once, in a JVM
      // that is still slow.
      Round _ = probe.round(targets.view(), granted, now);
      isWarm = true;
    }
    long startNanos = ticker.nanos();
    Round seen = probe.round(targets.view(), granted, now);
    drop =
        RoundRules.afterRound(
            Duration.ofNanos(ticker.nanos() - startNanos), timeout, seen.answers());
    if (drop.isPresent()) {
      drop(drop.get(), now - targets.chainTime(), seen.answers());
      return;
    }
    Map<Long, OptionalLong> round = RoundRules.verdicts(targets.operators(), seen.latencyMicros());
    Map<Long, AuditTally> audits = new HashMap<>();
    for (RegisteredOperator operator : targets.operators()) {
      Optional.ofNullable(seen.audits().get(operator.clusterAddress()))
          .ifPresent(tally -> audits.put(operator.id(), tally));
    }
    var verdicts = new Verdicts(now, used.granter(targets.view()), round, audits);
    if (round.containsValue(OptionalLong.empty())) {
      waiting.add(verdicts);
    } else {
      record(verdicts);
    }
  }

  /**
   * Records or discards the rounds that have waited long enough. May run concurrently with {@link
   * #sample}.
   */
  void settle(Targets latest) {
    // A provider that lags still answers, so only its newest block says what the oracle knows.
    long knownBefore = chainKnownUntil;
    chainKnownUntil = Math.min(latest.readAt(), latest.chainTime());
    while (!waiting.isEmpty() && waiting.element().time + propagationSeconds <= chainKnownUntil) {
      Verdicts round = waiting.remove();
      RoundRules.afterWait(
              chainKnownUntil - knownBefore,
              access.current().hasChangedSince(round.time - propagationSeconds, round.granter))
          .ifPresentOrElse(why -> drop(why, 0, 0), () -> record(round));
    }
  }

  private void record(Verdicts round) {
    store.record(round.time, round.latencyMicros, round.audits);
    round.audits.forEach(this::count);
    round.latencyMicros.forEach((id, latency) ->
        metrics
            .counter(
                "wcn_oracle_units_total",
                "operator",
                id.toString(),
                "verdict",
                latency.isPresent() ? "up" : "down")
            .increment());
  }

  private void count(long id, AuditTally audits) {
    String name = "wcn_oracle_audits_total";
    String operator = Long.toString(id);
    metrics
        .counter(name, "operator", operator, "result", "passed")
        .add(audits.answered() - audits.failed());
    metrics.counter(name, "operator", operator, "result", "failed").add(audits.failed());
  }

  private void drop(Drop why, long clockOffsetSeconds, int answers) {
    String reason =
        switch (why) {
          case OLD_TARGETS -> "the list of nodes could not be read from the chain for a minute";
          case WRONG_CLOCK ->
              "this machine's clock differs from the chain's by " + clockOffsetSeconds + " s";
          case CONTRACT_CHANGED ->
              "the keyspace, the settings or the entry that lists this oracle may just have changed";
          case OVERRUN -> "the oracle itself was paused or overloaded";
          case TOO_FEW_ANSWERS ->
              answers
                  + " operators answered; does the cluster list SECRET_KEY as a client without a storage quota, is this clock right, and does UDP get through?";
        };
    skip(reason);
  }

  /** Counts and logs a round that is not recorded. */
  void skip(String reason) {
    dropped.increment();
    log.atWarn().addKeyValue("reason", reason).log("A round of probes was discarded");
  }
}
