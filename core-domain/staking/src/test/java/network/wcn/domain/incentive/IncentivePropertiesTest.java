package network.wcn.domain.incentive;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;

/** The invariants that need no chain. Each repetition's number is its seed. */
class IncentivePropertiesTest {
  private static final Epoch EPOCH = new Epoch(2870);

  private Random random = new Random(0);

  @BeforeEach
  void seed(RepetitionInfo repetition) {
    random = new Random(new SplittableRandom(repetition.getCurrentRepetition()).nextLong());
  }

  @RepeatedTest(20)
  void phasesPartitionTime() {
    Epoch epoch = new Epoch(random.nextInt(1, 10_000));

    assertThat(Epoch.at(epoch.start())).isEqualTo(epoch).isEqualTo(Epoch.at(epoch.end() - 1));
    assertThat(
            LongStream.of(epoch.start(), epoch.end(), epoch.finalAt())
                .mapToObj(t -> epoch.phaseAt(t - 1) + ">" + epoch.phaseAt(t)))
        .containsExactly(
            "FUTURE>OPERATIONAL", "OPERATIONAL>FINALIZATION", "FINALIZATION>DISTRIBUTION");
  }

  @RepeatedTest(20)
  void moreUptimeOrLessLatencyNeverEarnsLessNorMoreThanTheMaximum() {
    long min = random.nextInt(100_000);
    var parameters =
        new RewardParameters(
            random.nextInt(10_001),
            min,
            min + random.nextInt(1, 900_000),
            new BigInteger(80, random),
            BigInteger.ZERO);
    for (int i = 0; i < 200; i++) {
      int units = random.nextInt(Epoch.UNITS + 1);
      int latency = random.nextInt(1, 1_000_000);
      int score = parameters.score(units, latency);
      int better =
          parameters.score(random.nextInt(units, Epoch.UNITS + 1), random.nextInt(1, latency + 1));

      assertThat(score).isBetween(0, better);
      assertThat(parameters.reward(better))
          .isBetween(parameters.reward(score), parameters.maxReward());
    }
  }

  @Tag("oracle")
  @RepeatedTest(5)
  void hoursAddUpToTheSamplesInAnyOrderAndWithRepeats() {
    Map<Integer, OptionalLong> samples = new TreeMap<>();
    for (int i = 0; i < 300; i++) {
      samples.put(
          random.nextInt(Epoch.UNITS),
          random.nextBoolean()
              ? OptionalLong.of(random.nextInt(1, 900_000))
              : OptionalLong.empty());
    }
    List<Map.Entry<Integer, OptionalLong>> deliveries = new ArrayList<>(samples.entrySet());
    deliveries.addAll(List.copyOf(deliveries.subList(0, 100)));
    Collections.shuffle(deliveries, random);

    EpochSamples seen = new EpochSamples(EPOCH, Map.of());
    for (var sample : deliveries) {
      seen = seen.with(sample.getKey(), Map.of(1L, sample.getValue()));
    }

    long[] latencies = samples.values().stream().flatMapToLong(OptionalLong::stream).toArray();
    var entry =
        new OperatorUptime(EPOCH, 1, List.of(seen)).entry(RewardParameters.paying(BigInteger.ONE));
    assertThat(entry.uptimeUnits()).isEqualTo(Epoch.UNITS * latencies.length / samples.size());
    assertThat(entry.latencyMicros()).isEqualTo(LongStream.of(latencies).sum() / latencies.length);
  }

  @RepeatedTest(20)
  void aLocksWeightFallsToZeroAtItsEnd() {
    StakeLock lock =
        StakeLock.until(new BigInteger(90, random), EPOCH.plus(random.nextInt(1, 209)).start());
    long time = random.nextLong(EPOCH.start(), lock.end());

    assertThat(lock.weightAt(time))
        .isGreaterThan(lock.weightAt(time + random.nextInt(1, 1_000_000)));
    assertThat(lock.weightAt(lock.end())).isZero();
  }

  @RepeatedTest(20)
  void sharesLeaveLessThanAWeiPerStaker() {
    List<BigInteger> weights =
        Stream.generate(() -> new BigInteger(85, random)).limit(random.nextInt(1, 50)).toList();
    BigInteger total = weights.stream().reduce(BigInteger.ZERO, BigInteger::add);
    BigInteger rewards = new BigInteger(75, random);

    BigInteger dust =
        weights.stream()
            .map(weight -> StakingRewards.share(weight, total, rewards))
            .reduce(rewards, BigInteger::subtract);

    assertThat(dust.longValueExact()).isBetween(0L, weights.size() - 1L);
  }

  @RepeatedTest(20)
  void reportsAreAcceptedInOrderAndNeverChangeOnceFinal() {
    var parameters = RewardParameters.paying(BigInteger.ONE);
    Epoch next = EPOCH;
    long revision = 0;
    for (long now = EPOCH.start();
        now < EPOCH.plus(20).start();
        now += 3_600L * random.nextInt(8)) {
      Epoch epoch = next.plus(random.nextInt(-2, 2));
      long tried = random.nextInt(1, 4);
      var report = EpochReport.of(epoch, List.of(new EpochReport.Entry(1, 0, 0, 0)));
      if (new ReportRules(next, revision, parameters, Set.of(1L))
          .refusal(report, tried, now)
          .isEmpty()) {
        assertThat(now).isGreaterThanOrEqualTo(epoch.end());
        if (!epoch.equals(next)) {
          assertThat(epoch.plus(1)).isEqualTo(next);
          assertThat(now).isLessThan(epoch.finalAt());
        }
        next = epoch.plus(1);
        revision = tried;
      }
    }
    assertThat(next.number()).isGreaterThan(EPOCH.number() + 10);
  }
}
