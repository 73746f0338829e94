package network.wcn.app.oracle.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.wcn.domain.audit.OracleAccess;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.NetworkKey;
import network.wcn.domain.incentive.OperatorUptime;
import network.wcn.domain.incentive.RegisteredOperator;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.ContractEvent;
import network.wcn.domain.membership.OperatorEntry;
import network.wcn.port.metrics.Metrics;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SamplerTest {
  private static final Epoch EPOCH = new Epoch(2870);
  private static final long NOW = EPOCH.start() + 100;

  @TempDir Path directory;
  private int rounds;
  private Duration roundTakes = Duration.ofSeconds(5);
  private long nanos;
  private long chainTime = NOW;
  private long eventTime;
  private long lastBlockTime = NOW + 59;
  private long nextBlockTime = NOW + 60;
  private long providerLagSeconds;
  private Runnable afterRound = () -> {};

  /** The operator in slot 4 is the only one that lists this oracle. */
  private final AccessTracker access =
      new AccessTracker(TestCluster.view().nodes(4).getFirst().peerId(), () -> eventTime);

  /** Returns what is recorded of the operator in slot 0 if those in these slots answer. */
  private OperatorUptime sample(long targetsReadAt, int... slotsUp) throws InterruptedException {
    SampleStore store = new SampleStore(directory);
    Map<OperatorId, Long> answers =
        IntStream.of(slotsUp).boxed().collect(Collectors.toMap(TestCluster::operator, _ -> 900L));
    var operator =
        new RegisteredOperator(
            7,
            TestCluster.operator(0),
            TestCluster.operator(9),
            new NetworkKey(SecretKey.random().publicKey()),
            0,
            1,
            0);
    Sampler.Probe probe =
        (_, _, _) -> {
          nanos += roundTakes.toNanos();
          // While it connects, the oracle always misses the operator in slot 0.
          return Sampler.Round.withoutAudits(
              rounds++ == 0
                  ? Map.of(TestCluster.operator(1), 900L, TestCluster.operator(2), 900L)
                  : answers);
        };
    Sampler sampler =
        new Sampler(
            probe,
            Duration.ofSeconds(5),
            access,
            OracleAccess.PROPAGATION_SECONDS,
            store,
            () -> nanos,
            Metrics.none());
    var targets =
        new Sampler.Targets(TestCluster.view(), List.of(operator), targetsReadAt, chainTime);
    sampler.sample(targets, NOW);
    sampler.settle(chainRead(lastBlockTime + providerLagSeconds, lastBlockTime));
    afterRound.run();
    sampler.settle(chainRead(nextBlockTime + providerLagSeconds, nextBlockTime));
    return new OperatorUptime(EPOCH, 7, List.of(store.samples(EPOCH)));
  }

  private static Sampler.Targets chainRead(long readAt, long blockTime) {
    return new Sampler.Targets(TestCluster.view(), List.of(), readAt, blockTime);
  }

  @Test
  void anOperatorThatIsSilentWhileOthersAnswerIsDown() throws InterruptedException {
    assertThat(sample(NOW, 1, 2).unitsDown()).isOne();
  }

  private void updateEntry(int slot, long time) {
    eventTime = time;
    OperatorEntry unchanged = TestCluster.view().contract().operatorSlots().get(slot).orElseThrow();
    access.onEvent(new ContractEvent.NodeOperatorUpdated(slot, unchanged, BigInteger.TWO));
  }

  @Test
  void aChangeByTheGranterThatANodeLearnsLateCostsNothing() throws InterruptedException {
    updateEntry(4, NOW - 60);

    assertThat(sample(NOW, 1, 2).unitsDown()).isZero();
  }

  @Test
  void aChangeByTheGranterThatTheOracleLearnsLateCostsNothing() throws InterruptedException {
    afterRound = () -> updateEntry(4, NOW + 59);

    assertThat(sample(NOW, 1, 2).unitsDown()).isZero();
  }

  @Test
  void aChangeThatALaggingProviderShowsLateCostsNothing() throws InterruptedException {
    providerLagSeconds = 120;
    lastBlockTime = NOW;
    afterRound = () -> updateEntry(4, NOW + providerLagSeconds);

    assertThat(sample(NOW, 1, 2).unitsDown()).isZero();
  }

  @Test
  void aLaggingProviderAloneExcusesNoOperator() throws InterruptedException {
    providerLagSeconds = 60;

    assertThat(sample(NOW, 1, 2).unitsDown()).isOne();
  }

  @Test
  void aRoundDuringAnOutageCostsNothingEvenIfTheEventsAreStillToCome() throws InterruptedException {
    lastBlockTime = NOW - 30;

    assertThat(sample(NOW, 1, 2).unitsDown()).isZero();
  }

  @Test
  void missedEventsCostNothing() throws InterruptedException {
    eventTime = NOW;
    afterRound = access::onMissedEvents;

    assertThat(sample(NOW, 1, 2).unitsDown()).isZero();
  }

  @Test
  void aRoundBeforeAnOutageOfTheChainCostsNothing() throws InterruptedException {
    nextBlockTime = NOW + 121;

    assertThat(sample(NOW, 1, 2).unitsDown()).isZero();
  }

  @Test
  void neitherAnOldChangeNorItsOwnExcusesAnOperator() throws InterruptedException {
    updateEntry(4, NOW - 61);
    updateEntry(0, NOW);

    assertThat(sample(NOW, 1, 2).unitsDown()).isOne();
  }

  @Test
  void anOracleThatReachesOnlyItsNeighbourRecordsNothing() throws InterruptedException {
    assertThat(sample(NOW, 1).unitsObserved()).isZero();
  }

  @Test
  void anOldListOfNodesRecordsNothing() throws InterruptedException {
    assertThat(sample(NOW - 61, 1, 2).unitsObserved()).isZero();
  }

  @Test
  void theFirstRoundAfterAStartCostsNothing() throws InterruptedException {
    assertThat(sample(NOW, 0, 1, 2).shareUp(0)).hasValue(1);
  }

  @Test
  void aRoundInWhichTheOracleWasPausedRecordsNothing() throws InterruptedException {
    roundTakes = Duration.ofSeconds(8);
    assertThat(sample(NOW, 1, 2).unitsObserved()).isZero();
  }

  @ParameterizedTest
  @ValueSource(longs = {-365, 365})
  void anOracleWhoseClockIsAYearOffRecordsNothing(long days) throws InterruptedException {
    chainTime = NOW + days * 86_400;

    assertThat(sample(NOW, 1, 2).unitsObserved()).isZero();
  }

  @Test
  void aListOfNodesFromBeforeTheClockWasSetBackRecordsNothing() throws InterruptedException {
    assertThat(sample(NOW + 3_600, 1, 2).unitsObserved()).isZero();
  }

  @Test
  void aGrantOfANamespaceThatNeedsSignaturesIsIgnored() {
    PeerId oracle = SecretKey.random().peerId();
    Namespace verified = Namespace.verifiedOfKey(SecretKey.random().publicKey());
    Namespace usable = new Namespace(TestCluster.operator(1), verified.index());
    ClusterView view = TestCluster.granting(oracle, List.of(verified, usable));

    assertThat(OracleAccess.startingAt(oracle, 0).namespace(view)).contains(usable);
  }
}
