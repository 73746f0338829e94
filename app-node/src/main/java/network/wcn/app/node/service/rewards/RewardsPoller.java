package network.wcn.app.node.service.rewards;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.math.BigInteger;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import network.wcn.app.base.http.HttpReply;
import network.wcn.app.node.settings.RewardsSettings;
import network.wcn.app.rewards.OpenNetworkSummary;
import network.wcn.app.rewards.OracleClient;
import network.wcn.app.rewards.RewardSummary;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.Claim;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.OperatorRegistry;
import network.wcn.domain.incentive.RegisteredOperator;
import network.wcn.domain.incentive.RunningEpoch;
import network.wcn.domain.incentive.Scores;
import network.wcn.domain.incentive.Tokens;
import network.wcn.domain.open.Roster;
import network.wcn.domain.open.Standing;
import network.wcn.port.incentive.IncentiveContracts;
import network.wcn.port.incentive.PerformanceReader;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.time.Ticker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls stake, rewards and an open network's state, for the status page, the metrics and the choice
 * of peers. Uses its own thread and connection, and keeps the last values if a poll fails, so it
 * can never keep the node from serving.
 */
public final class RewardsPoller implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(RewardsPoller.class);

  private final RewardsSettings settings;
  private final Supplier<IncentiveContracts> connector;
  private final OpenNetworkStatus openNetwork;
  private final Ticker ticker;
  private final Thread thread = Thread.ofVirtual().name("rewards").unstarted(this::pollForever);
  private volatile Supplier<Optional<OperatorId>> ownOperator = Optional::empty;
  private volatile Optional<RewardSummary> summary = Optional.empty();
  private volatile Map<OperatorId, Double> stakeWeights = Map.of();
  private volatile long lastPollNanos;

  /**
   * @param connector opens a connection, which is closed after each poll
   */
  public RewardsPoller(
      RewardsSettings settings,
      Supplier<IncentiveContracts> connector,
      OpenNetworkStatus openNetwork,
      Ticker ticker) {
    this.settings = settings;
    this.connector = connector;
    this.openNetwork = openNetwork;
    this.ticker = ticker;
    this.lastPollNanos = ticker.nanos();
  }

  /** Starts polling, if the settings name a contract. */
  public void start(Supplier<Optional<OperatorId>> operator, Metrics metrics) {
    if (settings.isEnabled()) {
      ownOperator = operator;
      registerGauges(metrics);
      thread.start();
    }
  }

  private void registerGauges(Metrics metrics) {
    metrics.gauge("wcn_rewards_age_seconds", () -> (ticker.nanos() - lastPollNanos) / 1e9);
    metrics.gauge("wcn_stake_weight", summaryGauge(rewards -> tokens(rewards.weight())));
    metrics.gauge(
        "wcn_stake_min_weight", summaryGauge(rewards -> tokens(rewards.minStakeWeight())));
    metrics.gauge(
        "wcn_stake_sufficient_seconds",
        summaryGauge(rewards ->
            rewards
                .firstEpochBelowMinimum()
                .map(epoch -> (double) (epoch.start() - rewards.now()))
                .orElse(Double.POSITIVE_INFINITY)));
    metrics.gauge(
        "wcn_rewards_claimable_tokens",
        summaryGauge(rewards -> tokens(Claim.total(rewards.dueClaims()))),
        "kind",
        "performance");
    metrics.gauge(
        "wcn_rewards_claimable_tokens",
        summaryGauge(rewards -> tokens(rewards.stakingClaimable())),
        "kind",
        "staking");
    metrics.gauge(
        "wcn_rewards_score_ratio",
        summaryGauge(rewards ->
            rewards
                .currentEpoch()
                .flatMap(RunningEpoch::scoreBps)
                .map(bps -> (double) bps / Scores.MAX_BPS)
                .orElse(Double.NaN)));
    metrics.gauge(
        "wcn_rewards_failed_audits",
        summaryGauge(rewards ->
            rewards
                .currentEpoch()
                .map(currentEpoch -> (double) currentEpoch.audits().failed())
                .orElse(Double.NaN)));
    metrics.gauge(
        "wcn_rewards_failed_audit_age_seconds",
        summaryGauge(rewards ->
            rewards.currentEpoch().stream()
                .flatMap(currentEpoch -> currentEpoch.audits().examples().stream())
                .mapToDouble(failure -> Math.max(0, rewards.now() - failure.askedAt()))
                .min()
                .orElse(Double.POSITIVE_INFINITY)));
    metrics.gauge(
        "wcn_rewards_penalties_in_review",
        summaryGauge(rewards ->
            rewards.penalties().stream()
                .flatMap(penalty -> rewards.contestableUntil(penalty).stream())
                .toList()
                .size()));
    metrics.gauge(
        "wcn_rewards_suspended",
        summaryGauge(rewards ->
            rewards.currentEpoch().filter(RunningEpoch::isSuspended).isPresent() ? 1 : 0));
    metrics.gauge(
        "wcn_rewards_missed_seconds",
        summaryGauge(rewards ->
            rewards
                .currentEpoch()
                .flatMap(RunningEpoch::uptime)
                .map(uptime -> (double) uptime.unitsDown() * Epoch.UNIT_SECONDS)
                .orElse(Double.NaN)));
  }

  private DoubleSupplier summaryGauge(ToDoubleFunction<RewardSummary> value) {
    return () -> summary.map(value::applyAsDouble).orElse(Double.NaN);
  }

  private static double tokens(BigInteger wei) {
    return Tokens.decimal(wei).doubleValue();
  }

  private void pollForever() {
    try {
      while (true) {
        poll();
        Thread.sleep(settings.interval());
      }
    } catch (InterruptedException _) {
      // The node shuts down.
    }
  }

  private void poll() {
    try (IncentiveContracts contracts = connector.get()) {
      pollOpenNetwork(contracts);
      Optional<OracleClient> oracle = settings.oracle().map(OracleClient::new);
      summary =
          settings
              .stakingAccount()
              .or(ownOperator)
              .or(openNetwork::ownOperator)
              .map(account -> RewardSummary.read(contracts, account, oracle));
      stakeWeights =
          openNetwork
              .roster()
              .map(RewardsPoller::weights)
              .orElseGet(() -> readStakeWeights(contracts));
      lastPollNanos = ticker.nanos();
    } catch (RuntimeException e) {
      log.atWarn().addKeyValue("reason", e.getMessage()).log("Stake and rewards could not be read");
    }
  }

  /**
   * Reads the open network's state. Most of this data is untrusted, so a failure must not hide the
   * rewards.
   */
  private void pollOpenNetwork(IncentiveContracts contracts) {
    try {
      contracts.open().map(OpenNetworkSummary::read).ifPresent(openNetwork::update);
    } catch (RuntimeException e) {
      log.atWarn()
          .addKeyValue("reason", e.getMessage())
          .log("Candidates and proposals could not be read");
    }
  }

  private static Map<OperatorId, Double> weights(Roster roster) {
    return roster.everyone().stream()
        .collect(Collectors.toUnmodifiableMap(Standing::address, each -> tokens(each.weight())));
  }

  private static Map<OperatorId, Double> readStakeWeights(IncentiveContracts contracts) {
    long now = contracts.now();
    return contracts
        .performance()
        .map(PerformanceReader::registry)
        .orElse(OperatorRegistry.EMPTY)
        .active()
        .stream()
        .collect(
            Collectors.toUnmodifiableMap(
                RegisteredOperator::clusterAddress,
                operator -> tokens(contracts.staking().weightAt(operator.owner(), now))));
  }

  /** Returns the stake weight of an operator of the cluster, in tokens; 0 if none is known. */
  public double stakeWeight(OperatorId operator) {
    return stakeWeights.getOrDefault(operator, 0.0);
  }

  /** Returns the page {@code /status/rewards}. */
  public HttpReply reply() {
    if (!settings.isEnabled()) {
      return HttpReply.json(404, "{\"error\":\"REWARDS_CONTRACT_ADDRESS is not set\"}\n");
    }
    return summary
        .map(rewards ->
            HttpReply.json(
                200,
                Json.MAPPER.valueToTree(
                        rewards
                            .json()
                            .put(
                                "age_seconds",
                                TimeUnit.NANOSECONDS.toSeconds(ticker.nanos() - lastPollNanos)))
                    + "\n"))
        .orElseGet(
            () -> HttpReply.json(503, "{\"error\":\"the contracts have not been read yet\"}\n"));
  }

  /** A lazy holder: creating the mapper is slow, so it waits until the page is first requested. */
  private static final class Json {
    static final ObjectMapper MAPPER = new ObjectMapper();
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
