package network.wcn.app.oracle.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.EpochSamples;
import network.wcn.domain.incentive.NetworkKey;
import network.wcn.domain.incentive.RegisteredOperator;
import network.wcn.domain.incentive.Usage;
import network.wcn.port.metrics.Metrics;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UsageSamplerTest {
  private static final Epoch EPOCH = new Epoch(2870);
  private static final long NOW = EPOCH.start() + 100;
  private static final Usage USAGE = new Usage(1, 2, 3, 4);

  @TempDir Path directory;

  private static RegisteredOperator registered(long id, int slot) {
    var key = new NetworkKey(SecretKey.random().publicKey());
    return new RegisteredOperator(id, TestCluster.operator(slot), TestCluster.OWNER, key, 0, 1, 0);
  }

  /** Operator 7 answers, 8 is silent, and the cluster does not list 9. */
  private EpochSamples sample(long chainTime) throws InterruptedException {
    SampleStore store = new SampleStore(directory);
    var sampler =
        new UsageSampler(
            (view, operator) ->
                view.slotOf(operator).orElseThrow() == 0 ? Optional.of(USAGE) : Optional.empty(),
            store,
            Metrics.none());
    var operators = List.of(registered(7, 0), registered(8, 1), registered(9, 99));
    sampler.sample(new Sampler.Targets(TestCluster.view(), operators, NOW, chainTime), () -> NOW);
    return store.samples(EPOCH);
  }

  @Test
  void answersAreRecordedAndSilenceIsNoDowntime() throws InterruptedException {
    assertThat(sample(NOW))
        .isEqualTo(new EpochSamples(EPOCH, Map.of()).withUsage(6, Map.of(7L, USAGE)));
  }

  @Test
  void anOracleWithAWrongClockRecordsNothing() throws InterruptedException {
    assertThat(sample(NOW + 3_600).usage()).isEmpty();
  }
}
