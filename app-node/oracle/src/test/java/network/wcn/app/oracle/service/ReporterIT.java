package network.wcn.app.oracle.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.LongStream;
import network.wcn.adapter.evm.EvmConnection;
import network.wcn.adapter.evm.incentive.EvmIncentiveContracts;
import network.wcn.adapter.evm.incentive.IncentiveDeployment;
import network.wcn.adapter.evm.provider.EvmSettings;
import network.wcn.adapter.evm.signing.ChainSigner;
import network.wcn.app.base.http.HttpAccess;
import network.wcn.app.base.http.HttpPort;
import network.wcn.app.rewards.OracleClient;
import network.wcn.domain.Bytes;
import network.wcn.domain.audit.AuditTally;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.incentive.AcceptedReport;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.EpochReport;
import network.wcn.domain.incentive.EpochSamples;
import network.wcn.domain.incentive.IncentiveCall;
import network.wcn.domain.incentive.IncentiveContract;
import network.wcn.domain.incentive.NetworkKey;
import network.wcn.domain.incentive.OracleQuorum;
import network.wcn.domain.incentive.PenaltyRules;
import network.wcn.domain.incentive.RegistryMessage;
import network.wcn.domain.incentive.RewardParameters;
import network.wcn.domain.incentive.Role;
import network.wcn.domain.incentive.Tokens;
import network.wcn.harness.Extended;
import network.wcn.port.cluster.CallReceipt;
import network.wcn.port.incentive.IncentiveContracts;
import network.wcn.port.incentive.PenaltyReader;
import network.wcn.port.incentive.PerformanceReader;
import network.wcn.port.metrics.Metrics;
import network.wcn.tck.chain.DevelopmentChain;
import network.wcn.tck.process.TestPorts;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.incentive.SamplesCodec;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reports of one registered operator on a local chain, with two more oracles behind HTTP. */
@Extended
class ReporterIT {
  static final Epoch FIRST = new Epoch(2870);

  /** These tests observe only a few units of a week. */
  static final int ANY_SHARE = 0;

  private static final ChainSigner KEY = ChainSigner.of("01".repeat(32));

  @AutoClose private final DevelopmentChain process = startChain();

  @AutoClose private final IncentiveContracts contracts = deploy(process);
  private final PerformanceReader chain = contracts.performance().orElseThrow();

  @TempDir Path directory;

  static DevelopmentChain startChain() {
    return DevelopmentChain.start(
        Path.of(System.getProperty("wcn.root", "../..")),
        "--timestamp",
        Long.toString(FIRST.start() - 10_000));
  }

  private static EvmConnection connect(DevelopmentChain process, ChainSigner key) {
    DevelopmentChain.fund(process.port(), List.of(key.account()));
    var settings =
        EvmSettings.of(List.of(process.httpUrl()), OptionalLong.empty(), Optional.empty());
    return new EvmConnection(settings, Optional.of(key), Metrics.none());
  }

  static IncentiveContracts deploy(DevelopmentChain process) {
    EvmConnection connection = connect(process, KEY);
    var deployment = new IncentiveDeployment(connection, KEY.account(), (_, _, _) -> {});
    OperatorId rewards =
        deployment.deployRewards(
            deployment.deployTestStaking(), KEY.account(), RewardParameters.paying(Tokens.wei(1)));
    IncentiveContracts contracts = EvmIncentiveContracts.ofRewards(connection, rewards);
    SecretKey key = SecretKey.random();
    var message =
        new RegistryMessage.Registration(
            new NetworkKey(key.publicKey()), KEY.account(), FIRST.start());
    Bytes signature = key.sign(contracts.performance().orElseThrow().digest(message));
    CallReceipt _ =
        contracts.submit(
            new IncentiveCall.Register(
                rewards, KEY.account(), message.key(), signature, FIRST.start()));
    return contracts;
  }

  /** Returns the store of an oracle that saw the operator down in the first of twelve units. */
  private SampleStore oracle(String name, int unitsDown) {
    SampleStore store = new SampleStore(directory.resolve(name));
    for (int unit = 0; unit < 12; unit++) {
      store.record(
          FIRST.startOfUnit(unit),
          Map.of(1L, unit < unitsDown ? OptionalLong.empty() : OptionalLong.of(900)),
          Map.of());
    }
    return store;
  }

  static HttpPort publish(SampleStore store) throws IOException {
    return HttpPort.open(
        0,
        Map.of(),
        Set.of(),
        HttpAccess.OPEN,
        new OraclePages(store, store::samples, () -> false)::route);
  }

  private static OracleClient client(int port) {
    return new OracleClient(URI.create("http://127.0.0.1:" + port));
  }

  private int score(Epoch epoch) {
    return chain.claims(KEY.account(), epoch, epoch.plus(1)).getFirst().scoreBps();
  }

  @Test
  void anOracleThatWasAwayCatchesUpInOrder() {
    Reporter reporter =
        new Reporter(contracts, oracle("own", 12), List.of(), Reporter.Keys.NONE, ANY_SHARE);
    DevelopmentChain.moveTo(process.port(), FIRST.plus(2).finalAt());

    assertThat(reporter.submitEndedBy(contracts.now()))
        .containsExactly(FIRST, FIRST.plus(1), FIRST.plus(2));
    assertThat(reporter.submitEndedBy(contracts.now())).isEmpty();
    assertThat(List.of(score(FIRST), score(FIRST.plus(1)))).containsExactly(0, 10_000);
    assertThatThrownBy(reporter::replaceNewest).hasMessageContaining("is final");
  }

  @Tag("several-oracles")
  @Test
  void theMajorityCorrectsAReportThatAnybodyCanComputeAgain() throws IOException {
    SampleStore own = oracle("own", 12);
    DevelopmentChain.moveTo(process.port(), FIRST.end());
    assertThat(
            new Reporter(contracts, own, List.of(), Reporter.Keys.NONE, ANY_SHARE)
                .submitEndedBy(FIRST.end()))
        .containsExactly(FIRST);

    try (HttpPort first = publish(own);
        HttpPort second = publish(oracle("second", 0));
        HttpPort third = publish(oracle("third", 4))) {
      Reporter reporter =
          new Reporter(
              contracts,
              own,
              List.of(client(second.port()), client(third.port())),
              Reporter.Keys.NONE,
              ANY_SHARE);
      assertThat(reporter.replaceNewest()).isEqualTo(FIRST);

      AcceptedReport accepted = chain.accepted(FIRST).orElseThrow();
      assertThat(score(FIRST)).isEqualTo(6_666);
      assertThat(reporter.hash(reporter.compute(FIRST, client(first.port()).evidence(accepted))))
          .isEqualTo(accepted.hash());
    }
  }

  @Test
  void aReportWithTheLatencyOfAnEarlierReleaseCanStillBeChecked() {
    var parameters = new RewardParameters(5_000, 20_000, 500_000, BigInteger.ONE, BigInteger.ZERO);
    send(new IncentiveCall.ScheduleParameters(parameters));
    DevelopmentChain.moveTo(process.port(), FIRST.end());
    List<EpochSamples> oracles =
        LongStream.of(30_000, 40_000, 200_000)
            .mapToObj(micros ->
                new EpochSamples(FIRST, Map.of()).with(0, Map.of(1L, OptionalLong.of(micros))))
            .toList();
    var mean = new EpochReport.Entry(1, Epoch.UNITS, 90_000, parameters.score(Epoch.UNITS, 90_000));
    send(new IncentiveCall.SubmitReport(EpochReport.of(FIRST, List.of(mean)), 1));
    Reporter reporter =
        new Reporter(contracts, oracle("own", 0), List.of(), Reporter.Keys.NONE, ANY_SHARE);

    assertThat(reporter.recompute(FIRST, oracles).uptime().entries()).containsExactly(mean);
    assertThat(reporter.compute(FIRST, oracles).uptime().entries()).doesNotContain(mean);
  }

  @Test
  void aReportThatPaidUnobservedTimeCanStillBeChecked() {
    DevelopmentChain.moveTo(process.port(), FIRST.end());
    SampleStore own = oracle("own", 12);
    var paid = new EpochReport.Entry(1, Epoch.UNITS - 12, 0, 9_997);
    send(new IncentiveCall.SubmitReport(EpochReport.of(FIRST, List.of(paid)), 1));
    Reporter reporter = new Reporter(contracts, own, List.of(), Reporter.Keys.NONE, ANY_SHARE);
    List<EpochSamples> oracles = List.of(own.samples(FIRST));

    assertThat(reporter.recompute(FIRST, oracles).uptime().entries()).containsExactly(paid);
    assertThat(reporter.compute(FIRST, oracles).uptime().entries()).doesNotContain(paid);
  }

  @Test
  void aReportWithTheFailureRateOfAnEarlierReleaseCanStillBeChecked() {
    send(new IncentiveCall.SchedulePenaltyRules(new PenaltyRules(10, 500, 2)));
    DevelopmentChain.moveTo(process.port(), FIRST.end());
    var none = new EpochSamples(FIRST, Map.of());
    EpochSamples accuser =
        none.withAudits(0, Map.of(1L, new AuditTally(100, 9, Map.of(), List.of())));
    List<EpochSamples> oracles = List.of(accuser, none, none);
    Reporter reporter =
        new Reporter(contracts, oracle("own", 0), List.of(), Reporter.Keys.NONE, ANY_SHARE);
    send(
        new IncentiveCall.SubmitAuditedReport(
            reporter.compute(FIRST, List.of(accuser)), 1, List.of()));

    assertThat(reporter.recompute(FIRST, oracles).failedAuditsBps()).containsExactly(900);
    assertThat(reporter.compute(FIRST, oracles).failedAuditsBps()).containsExactly(0);
  }

  @Test
  void aVoidedReportIsSentAgainOnlyByHand() {
    Reporter reporter =
        new Reporter(contracts, oracle("own", 3), List.of(), Reporter.Keys.NONE, ANY_SHARE);
    DevelopmentChain.moveTo(process.port(), FIRST.plus(1).finalAt());
    assertThat(reporter.submitEndedBy(contracts.now())).hasSize(2);
    CallReceipt _ = contracts.submit(new IncentiveCall.VoidReport(FIRST));

    assertThat(reporter.submitEndedBy(contracts.now())).isEmpty();
    assertThat(score(FIRST)).isZero();
    assertThat(reporter.replace(FIRST)).isEqualTo(FIRST);
    assertThat(score(FIRST)).isEqualTo(7_500);
  }

  @Test
  void aSilentOracleIsWaitedForHalfADay() {
    Reporter reporter =
        new Reporter(
            contracts,
            oracle("own", 0),
            List.of(client(TestPorts.reserve())),
            Reporter.Keys.NONE,
            ANY_SHARE);
    DevelopmentChain.moveTo(process.port(), FIRST.end());
    assertThatThrownBy(() -> reporter.submitEndedBy(FIRST.end()))
        .hasMessageContaining("waiting for it until Thu 2025-01-09 12:00 UTC");

    DevelopmentChain.moveTo(process.port(), FIRST.end() + 43_200);
    assertThat(reporter.submitEndedBy(FIRST.end())).containsExactly(FIRST);
  }

  private OperatorId rewards() {
    return Objects.requireNonNull(contracts.addresses().get(IncentiveContract.REWARDS));
  }

  private HttpPort publishSigned(SampleStore store, SecretKey key, OperatorId rewards)
      throws IOException {
    var pages =
        new OraclePages(
            store,
            epoch -> SamplesCodec.sign(store.samples(epoch), key, rewards, epoch.end()),
            () -> false);
    return HttpPort.open(0, Map.of(), Set.of(), HttpAccess.OPEN, pages::route);
  }

  /** Returns the store of an oracle at which the operator failed so many of 100 audits. */
  private SampleStore auditor(String name, int failed) {
    SampleStore store = new SampleStore(directory.resolve(name));
    store.record(
        FIRST.start(),
        Map.of(1L, OptionalLong.of(900)),
        Map.of(1L, new AuditTally(100, failed, Map.of(), List.of())));
    return store;
  }

  private void send(IncentiveCall call) {
    CallReceipt _ = contracts.submit(call);
  }

  @Tag("several-oracles")
  @Test
  void twoOraclesAgreeOnAPenaltyAndTheSecondSendsIt() throws IOException {
    ChainSigner otherAccount = ChainSigner.of("02".repeat(32));
    send(
        new IncentiveCall.SetRole(
            IncentiveContract.PERFORMANCE_MANAGER, Role.ORACLE, otherAccount.account(), true));
    send(new IncentiveCall.SetOracleQuorum(new OracleQuorum(2)));
    send(new IncentiveCall.SchedulePenaltyRules(new PenaltyRules(10, 0, 0)));
    DevelopmentChain.moveTo(process.port(), FIRST.end());
    SampleStore own = auditor("own", 2);
    SampleStore other = auditor("other", 50);
    SecretKey ownKey = SecretKey.random();
    SecretKey otherKey = SecretKey.random();
    List<PeerId> both = List.of(ownKey.peerId(), otherKey.peerId());

    try (HttpPort ownPort = publishSigned(own, ownKey, rewards());
        HttpPort otherPort = publishSigned(other, otherKey, rewards());
        IncentiveContracts asOther =
            EvmIncentiveContracts.ofRewards(connect(process, otherAccount), rewards())) {
      var first =
          new Reporter(
              contracts,
              own,
              List.of(client(otherPort.port())),
              new Reporter.Keys(Optional.of(ownKey), Optional.of(KEY), both),
              ANY_SHARE);
      var second =
          new Reporter(
              asOther,
              other,
              List.of(client(ownPort.port())),
              new Reporter.Keys(Optional.of(otherKey), Optional.of(otherAccount), both),
              ANY_SHARE);

      assertThatThrownBy(() -> first.submitEndedBy(FIRST.end()))
          .hasMessageContaining("needs 2 oracles, and has 1");
      assertThat(second.submitEndedBy(FIRST.end())).containsExactly(FIRST);

      assertThat(score(FIRST)).isEqualTo(8_000);
      AcceptedReport accepted = chain.accepted(FIRST).orElseThrow();
      List<EpochSamples> evidence = client(ownPort.port()).evidence(accepted);
      assertThat(evidence).hasSize(2).allMatch(samples -> samples.isSignedAsFinal(rewards()));
      assertThat(first.hash(first.compute(FIRST, evidence))).isEqualTo(accepted.hash());
    }
  }

  @Test
  void samplesOfAStrangerOfAnotherNetworkOrTwiceOfOneOracleAreRefused() throws IOException {
    DevelopmentChain.moveTo(process.port(), FIRST.end());
    SampleStore store = auditor("all", 0);
    SecretKey known = SecretKey.random();
    var keys = new Reporter.Keys(Optional.empty(), Optional.empty(), List.of(known.peerId()));

    try (HttpPort right = publishSigned(store, known, rewards());
        HttpPort sameKey = publishSigned(oracle("other", 1), known, rewards());
        HttpPort stranger = publishSigned(store, SecretKey.random(), rewards());
        HttpPort unsigned = publish(store);
        HttpPort elsewhere = publishSigned(store, known, KEY.account())) {
      for (List<HttpPort> ports :
          List.of(
              List.of(stranger), List.of(unsigned), List.of(elsewhere), List.of(right, sameKey))) {
        var reporter =
            new Reporter(
                contracts,
                store,
                ports.stream().map(port -> client(port.port())).toList(),
                keys,
                ANY_SHARE);
        assertThatThrownBy(() -> reporter.submitEndedBy(FIRST.end()))
            .hasMessageFindingMatch("ORACLE_PEER_IDS|another network");
      }
    }
  }

  @Test
  void anOracleThatIsNamedTwiceOrNamesItselfVotesOnce() throws IOException {
    DevelopmentChain.moveTo(process.port(), FIRST.end());
    SampleStore own = oracle("own", 12);
    SecretKey ownKey = SecretKey.random();
    SecretKey secondKey = SecretKey.random();

    try (HttpPort self = publishSigned(own, ownKey, rewards());
        HttpPort second = publishSigned(oracle("second", 0), secondKey, rewards())) {
      List<OracleClient> peers =
          List.of(client(self.port()), client(second.port()), client(second.port()));
      for (List<PeerId> ids : List.of(List.<PeerId>of(), List.of(secondKey.peerId()))) {
        var keys = new Reporter.Keys(Optional.of(ownKey), Optional.empty(), ids);
        Reporter reporter = new Reporter(contracts, own, peers, keys, ANY_SHARE);
        List<Epoch> _ = reporter.submitEndedBy(FIRST.end());
        Epoch _ = reporter.replaceNewest();

        assertThat(client(self.port()).evidence(chain.accepted(FIRST).orElseThrow())).hasSize(2);
      }
    }
  }

  @Test
  void aSuspensionIsRecordedAlsoIfALaterReportCameFirst() {
    send(new IncentiveCall.SchedulePenaltyRules(new PenaltyRules(0, 500, 1)));
    DevelopmentChain.moveTo(process.port(), FIRST.plus(1).end());
    Reporter reporter =
        new Reporter(contracts, auditor("own", 5), List.of(), Reporter.Keys.NONE, ANY_SHARE);
    assertThat(reporter.submitEndedBy(contracts.now())).hasSize(2);
    DevelopmentChain.moveTo(process.port(), chain.claimableAt(FIRST) + 60);

    new Suspender(contracts).suspendDue();

    assertThat(chain.penalties().suspension(1).isSuspended()).isTrue();
  }

  @Test
  void anOperatorIsSuspendedOnlyWhenItsWithheldEpochIsFinal() {
    send(new IncentiveCall.SchedulePenaltyRules(new PenaltyRules(0, 500, 1)));
    DevelopmentChain.moveTo(process.port(), FIRST.end());
    assertThat(
            new Reporter(contracts, auditor("own", 5), List.of(), Reporter.Keys.NONE, ANY_SHARE)
                .submitEndedBy(FIRST.end()))
        .hasSize(1);
    Suspender suspender = new Suspender(contracts);
    PenaltyReader penalties = chain.penalties();

    suspender.suspendDue();
    assertThat(penalties.suspension(1).isSuspended()).isFalse();

    DevelopmentChain.moveTo(process.port(), FIRST.finalAt());
    suspender.suspendDue();
    assertThat(penalties.suspension(1).isSuspended()).isTrue();
  }
}
