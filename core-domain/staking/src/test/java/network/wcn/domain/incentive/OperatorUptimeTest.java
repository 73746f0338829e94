package network.wcn.domain.incentive;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OperatorUptimeTest {
  private static final Epoch EPOCH = new Epoch(2870);
  private static final RewardParameters HALF_LATENCY =
      new RewardParameters(5_000, 20_000, 500_000, BigInteger.ONE, BigInteger.ZERO);
  private static final RewardParameters UPTIME_ALONE = RewardParameters.paying(BigInteger.ONE);

  /** Returns an oracle's samples of operator 1 whose first units are these. */
  private static EpochSamples oracle(String verdicts) {
    return oracle(verdicts, 96_000);
  }

  private static EpochSamples oracle(String verdicts, long latencyMicros) {
    long up = verdicts.chars().filter(c -> c == HourSamples.UP).count();
    var hour = new HourSamples(verdicts + "N".repeat(240 - verdicts.length()), up * latencyMicros);
    return new EpochSamples(EPOCH, Map.of(new EpochSamples.Key(0, 1), hour));
  }

  @Test
  void theMajorityOfThoseWhoObservedAUnitDecidesIt() {
    var uptime =
        new OperatorUptime(EPOCH, 1, List.of(oracle("UUDNUD"), oracle("UDDNNU"), oracle("DDNNNN")));

    assertThat(uptime.outages())
        .containsExactly(
            new OperatorUptime.Outage(EPOCH.start() + 15, EPOCH.start() + 45),
            new OperatorUptime.Outage(EPOCH.start() + 75, EPOCH.start() + 90));
    assertThat(uptime.shareUp(0)).hasValue(0.4);
    assertThat(uptime.shareUp(1)).isEmpty();
  }

  @Test
  void oneOfThreeOraclesCannotMoveTheLatencyThatIsPaid() {
    assertThat(latency(HALF_LATENCY, oracle("UUU", 60_000_000))).isEqualTo(40_000);
    assertThat(latency(HALF_LATENCY, oracle("UUU", 1))).isEqualTo(30_000);
    assertThat(latency(HALF_LATENCY, oracle("DDD", 0))).isEqualTo(30_000);
  }

  @Test
  void aLatencyThatIsNotPaidOrOfTwoOraclesIsTheMeanOfAllProbes() {
    assertThat(latency(RewardParameters.paying(BigInteger.ONE), oracle("UU", 5_000)))
        .isEqualTo(20_000);
    var two = new OperatorUptime(EPOCH, 1, List.of(oracle("U", 30_000), oracle("U", 40_000)));
    assertThat(two.entry(HALF_LATENCY).latencyMicros()).isEqualTo(35_000);
  }

  private static long latency(RewardParameters parameters, EpochSamples third) {
    return new OperatorUptime(EPOCH, 1, List.of(oracle("U", 30_000), oracle("U", 40_000), third))
        .entry(parameters)
        .latencyMicros();
  }

  @Test
  void aWeekWithoutSamplesIsPaidInFullIfItIsReported() {
    assertThat(new OperatorUptime(EPOCH, 1, List.of()).entry(HALF_LATENCY).scoreBps())
        .isEqualTo(10_000);
  }

  /** Returns samples of the week's first hours, each with this many units down. */
  private static EpochSamples hours(int count, int unitsDown) {
    int up = Epoch.UNITS_PER_HOUR - unitsDown;
    var hour = new HourSamples("D".repeat(unitsDown) + "U".repeat(up), up);
    return new EpochSamples(
        EPOCH,
        IntStream.range(0, count)
            .boxed()
            .collect(Collectors.toMap(index -> new EpochSamples.Key(index, 1), _ -> hour)));
  }

  private static int score(EpochSamples samples) {
    return new OperatorUptime(EPOCH, 1, List.of(samples)).entry(UPTIME_ALONE).scoreBps();
  }

  @Test
  void anOutageOfTheOracleNeitherPaysNorCostsAnOperator() {
    assertThat(score(hours(84, 240))).isZero();
    assertThat(score(hours(84, 24))).isEqualTo(score(hours(168, 24))).isEqualTo(9_000);
    assertThat(score(hours(84, 0))).isEqualTo(10_000);
  }

  @Test
  void theRestOfARunningEpochCountsAsUp() {
    var uptime = new OperatorUptime(EPOCH, 1, List.of(hours(84, 24)));

    assertThat(uptime.bestEntry(UPTIME_ALONE).scoreBps()).isEqualTo(9_500);
  }

  @Test
  void theLeastObservedOperatorSaysHowMuchOfAnEpochWasObserved() {
    List<EpochSamples> oracles = List.of(hours(10, 0), hours(84, 0));

    assertThat(OperatorUptime.observedPercent(EPOCH, Set.of(1L), oracles)).isEqualTo(50);
    assertThat(OperatorUptime.observedPercent(EPOCH, Set.of(1L, 2L), oracles)).isZero();
  }

  @Test
  void anOperatorThatNeverAnswersEarnedNoLatencyScoreInEarlierReleases() {
    assertThat(
            OperatorUptime.earlierReports(EPOCH, Set.of(1L), List.of(oracle("DDDD")), HALF_LATENCY))
        .flatMap(EpochReport::entries)
        .containsOnly(new EpochReport.Entry(1, 40_316, 0, 4_999));
  }

  @Test
  void theHoursOfAFullNetworkHaveHashesThatLieApart() {
    Set<Integer> hashes =
        IntStream.range(0, 256 * Epoch.HOURS)
            .mapToObj(i -> new EpochSamples.Key(i % Epoch.HOURS, i / Epoch.HOURS).hashCode())
            .collect(Collectors.toSet());

    assertThat(hashes).hasSizeGreaterThan(250 * Epoch.HOURS);
    assertThat(hashes.stream().filter(hash -> hashes.contains(hash + 1)).count()).isLessThan(100);
  }

  @Test
  void anOutageMayBeginWithItsEpoch() {
    assertThat(new OperatorUptime(EPOCH, 1, List.of(oracle("DU"))).outages())
        .containsExactly(new OperatorUptime.Outage(EPOCH.start(), EPOCH.start() + 15));
  }
}
