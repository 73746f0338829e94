package network.wcn.app.oracle.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.LongStream;
import network.wcn.adapter.evm.signing.ChainSigner;
import network.wcn.app.base.command.CommandShell;
import network.wcn.app.base.http.HttpPort;
import network.wcn.app.oracle.shell.OracleCommand;
import network.wcn.domain.audit.AuditTally;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.AuditedReport;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.EpochReport;
import network.wcn.domain.incentive.EpochSamples;
import network.wcn.domain.incentive.IncentiveCall;
import network.wcn.domain.incentive.IncentiveContract;
import network.wcn.domain.incentive.OperatorUptime;
import network.wcn.domain.incentive.OracleQuorum;
import network.wcn.domain.incentive.RewardParameters;
import network.wcn.domain.incentive.Role;
import network.wcn.domain.incentive.Usage;
import network.wcn.harness.Extended;
import network.wcn.port.cluster.CallReceipt;
import network.wcn.port.incentive.IncentiveContracts;
import network.wcn.tck.chain.DevelopmentChain;
import network.wcn.tck.process.CommandRun;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.incentive.SamplesCodec;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A stranger checks the accounts of one operator against a local chain. */
@Extended
class AccountsIT {
  private static final Epoch EPOCH = ReporterIT.FIRST;
  private static final String ORACLE_KEY = SecretKey.random().publicKey().toHex();

  @AutoClose private final DevelopmentChain process = ReporterIT.startChain();
  @AutoClose private final IncentiveContracts contracts = ReporterIT.deploy(process);

  @TempDir Path directory;

  @BeforeEach
  void theEpochHasEnded() {
    DevelopmentChain.moveTo(process.port(), EPOCH.end());
  }

  private SampleStore store() {
    return new SampleStore(directory);
  }

  private Reporter reporter() {
    return new Reporter(contracts, store(), List.of(), Reporter.Keys.NONE, ReporterIT.ANY_SHARE);
  }

  private void reportAWeekWith8000Reads() {
    store()
        .record(
            EPOCH.start(),
            Map.of(1L, OptionalLong.of(900)),
            Map.of(1L, new AuditTally(100, 2, Map.of(), List.of())));
    store().recordUsage(EPOCH.start(), Map.of(1L, new Usage(41, 1_000, 100, 5_000_000)));
    store().recordUsage(EPOCH.start() + 60, Map.of(1L, new Usage(41, 9_000, 700, 6_000_000)));
    assertThat(reporter().submitEndedBy(EPOCH.end())).containsExactly(EPOCH);
  }

  private CommandRun oracle(String... words) {
    return oracleIn(directory, words);
  }

  private CommandRun oracleIn(Path oracleDirectory, String... words) {
    return oracleWith(
        Map.of("ORACLE_DIR", oracleDirectory.toString(), "ORACLE_MIN_OBSERVED_PERCENT", "0"),
        words);
  }

  private CommandRun oracleWith(Map<String, String> settings, String... words) {
    Map<String, String> variables = new HashMap<>(settings);
    variables.put("RPC_PROVIDER_URL", process.httpUrl().toString());
    variables.put(
        "REWARDS_CONTRACT_ADDRESS",
        String.valueOf(contracts.addresses().get(IncentiveContract.REWARDS)));
    variables.put("ORACLE_SIGNER_PRIVATE_KEY", ORACLE_KEY);
    OracleCommand command =
        new OracleCommand() {
          @Override
          protected Map<String, String> variables() {
            return variables;
          }
        };
    return CommandRun.of(_ -> CommandShell.of(command), "", words);
  }

  private String saved(String samples) throws IOException {
    return Files.writeString(directory.resolve("saved.txt"), samples).toString();
  }

  @Test
  void aWeekThatWasHardlyObservedGetsNoReportByDefault() {
    store().record(EPOCH.start(), Map.of(1L, OptionalLong.of(900)), Map.of());

    CommandRun submit = oracleWith(Map.of("ORACLE_DIR", directory.toString()), "submit");

    assertThat(submit.status()).isEqualTo(1);
    assertThat(submit.err()).contains("ORACLE_MIN_OBSERVED_PERCENT=0", "close-epoch");
    assertThat(contracts.performance().orElseThrow().accepted(EPOCH)).isEmpty();
  }

  @Test
  void aMatchingReportOfAWeekThatWasHardlyObservedFailsItsCheck() {
    reportAWeekWith8000Reads();

    CommandRun check = oracleWith(Map.of("ORACLE_DIR", directory.toString()), "report");

    assertThat(check.status()).isOne();
    assertThat(check.out()).contains("Observed: 0 %", "the same hash", "TOO LITTLE");
    assertThat(oracle("report").status()).as("with a minimum of 0").isZero();
  }

  @Test
  @Tag("accounts")
  void anybodyComputesTheAccountsOnTheChainFromThePublishedSamples() throws IOException {
    reportAWeekWith8000Reads();

    try (HttpPort port = ReporterIT.publish(store())) {
      String url = "http://127.0.0.1:" + port.port();
      JsonNode json = oracle("accounts", "--oracle-url", url, "--json").json();

      assertThat(json.path("matches").asBoolean()).isTrue();
      assertThat(json.path("operators").path(0))
          .hasToString(
              """
              {"id":1,"audited":{"seconds_served":15,"audits_passed":98,"audits_failed":2},\
              "own_word":{"reads":8000,"writes":600,"mean_stored_bytes":6000000,"hours":1,"rejected_readings":0}}\
              """);
      assertThat(oracle("accounts", "--oracle-url", url).out())
          .containsSubsequence("audited", "self-reported", "8,000", "The chain has the same hash.");
    }
  }

  @Test
  @Tag("accounts")
  void anotherOwnWordChangesTheAccountsAndNoReward() throws IOException {
    reportAWeekWith8000Reads();
    String file =
        saved(SamplesCodec.encode(List.of(store().samples(EPOCH))).replace(" 9000 ", " 9001 "));

    CommandRun accounts = oracle("accounts", "--samples", file);

    assertThat(accounts.status()).isOne();
    assertThat(accounts.out()).contains("a DIFFERENT hash");
    assertThat(oracle("report", "--samples", file).out()).contains("The chain has the same hash.");
  }

  @Test
  void samplesSignedEarlyOrForAnotherNetworkAttestNoReport() throws IOException {
    OperatorId rewards =
        Objects.requireNonNull(contracts.addresses().get(IncentiveContract.REWARDS));
    OperatorId otherNetwork = ChainSigner.of(ORACLE_KEY).account();
    SecretKey accuser = SecretKey.random();
    var empty = new EpochSamples(EPOCH, Map.of());
    EpochSamples accusation = empty.with(0, Map.of(1L, OptionalLong.empty()));
    List<EpochSamples> samples =
        List.of(
            SamplesCodec.sign(accusation, accuser, rewards, EPOCH.end()),
            SamplesCodec.sign(empty, SecretKey.random(), rewards, EPOCH.start()),
            SamplesCodec.sign(empty, SecretKey.random(), otherNetwork, EPOCH.end()));
    String file = saved(SamplesCodec.encode(samples));
    assertThat(oracle("report", "--samples", file, "--json").json().path("signers")).hasSize(3);

    CallReceipt _ =
        contracts.submit(
            new IncentiveCall.SubmitAuditedReport(
                reporter().compute(EPOCH, samples), 1, List.of()));

    for (String command : List.of("report", "accounts")) {
      assertThat(oracle(command, "--samples", file).out())
          .contains(
              "The chain has the same hash.",
              "Oracles: 3; samples signed by: " + accuser.peerId() + "\n");
    }
  }

  @Test
  void unsignedSamplesThatOutvoteTheSignersShowInTheJson() throws IOException {
    EpochSamples up = new EpochSamples(EPOCH, Map.of()).with(0, Map.of(1L, OptionalLong.of(900)));
    EpochSamples down = new EpochSamples(EPOCH, Map.of()).with(0, Map.of(1L, OptionalLong.empty()));
    List<EpochSamples> samples = List.of(signed(up), signed(up), signed(down), down);
    submit(reporter().compute(EPOCH, samples));
    String file = saved(SamplesCodec.encode(samples));

    for (String command : List.of("report", "accounts")) {
      JsonNode json = oracle(command, "--samples", file, "--json").json();

      assertThat(json.path("matches").asBoolean()).isTrue();
      assertThat(json.path("signers")).hasSize(3);
      assertThat(json.path("oracles").asInt()).isEqualTo(4);
    }
    assertThat(
            oracle("report", "--samples", file, "--json")
                .json()
                .at("/operators/0/uptime_units")
                .asInt())
        .isZero();
  }

  @Test
  void aReportInWhichOneOracleDecidesTheLatencyGetsAWarning() throws IOException {
    var parameters = new RewardParameters(5_000, 20_000, 500_000, BigInteger.ONE, BigInteger.ZERO);
    CallReceipt _ = contracts.submit(new IncentiveCall.ScheduleParameters(parameters));
    Epoch epoch = EPOCH.plus(2);
    DevelopmentChain.moveTo(process.port(), epoch.end());
    assertThat(reporter().submitEndedBy(epoch.start())).hasSize(2);
    List<EpochSamples> samples =
        LongStream.of(20_000, 20_000, 5_000_000)
            .mapToObj(micros ->
                signed(
                    new EpochSamples(epoch, Map.of()).with(0, Map.of(1L, OptionalLong.of(micros)))))
            .toList();
    String file = saved(SamplesCodec.encode(samples));
    submit(
        new AuditedReport(
            OperatorUptime.earlierReports(epoch, Set.of(1L), samples, parameters).getLast(),
            List.of()));

    assertThat(oracle("report", "--samples", file).out())
        .containsSubsequence("50.00 %", "The chain has the same hash.", "WARNING");
    assertThat(
            oracle("report", "--samples", file, "--json").json().path("earlier_rules").asBoolean())
        .isTrue();

    CallReceipt _ =
        contracts.submit(
            new IncentiveCall.SubmitAuditedReport(
                reporter().compute(epoch, samples), 2, List.of()));

    assertThat(oracle("report", "--samples", file).out())
        .contains("100.00 %", "The chain has the same hash.")
        .doesNotContain("WARNING");
  }

  private EpochSamples signed(EpochSamples samples) {
    OperatorId rewards =
        Objects.requireNonNull(contracts.addresses().get(IncentiveContract.REWARDS));
    return SamplesCodec.sign(samples, SecretKey.random(), rewards, samples.epoch().end());
  }

  private void submit(AuditedReport report) {
    CallReceipt _ = contracts.submit(new IncentiveCall.SubmitAuditedReport(report, 1, List.of()));
  }

  @Test
  void aReplacementThatIsRefusedLeavesTheAcceptedAccountsCheckable() {
    reportAWeekWith8000Reads();
    store().recordUsage(EPOCH.start() + 120, Map.of(1L, new Usage(41, 9_500, 700, 6_000_000)));
    CallReceipt _ = contracts.submit(new IncentiveCall.SetOracleQuorum(new OracleQuorum(2)));

    assertThatThrownBy(reporter()::replaceNewest).hasMessageContaining("needs 2 oracles");

    assertThat(oracle("accounts").out()).contains("8,000", "The chain has the same hash.");
  }

  @Test
  void aDirectoryInWhichNoOracleHasRunReplacesNoReport(@TempDir Path other) {
    reportAWeekWith8000Reads();
    OperatorId account = ChainSigner.of(ORACLE_KEY).account();
    DevelopmentChain.fund(process.port(), List.of(account));
    CallReceipt _ =
        contracts.submit(
            new IncentiveCall.SetRole(
                IncentiveContract.PERFORMANCE_MANAGER,
                Role.ORACLE,
                account,
                /* isGranted= */ true));

    assertThat(oracleIn(other, "submit", "--replace").told()).contains("no oracle has run");
    assertThat(oracle("submit", "--replace").out()).contains("Accepted");
  }

  @Test
  void aVoidedReportIsNamedAndAClosedEpochHasNoAccounts() {
    reportAWeekWith8000Reads();
    CallReceipt _ = contracts.submit(new IncentiveCall.VoidReport(EPOCH));
    assertThat(oracle("accounts").out()).contains("was voided");
    assertThat(oracle("report").out()).contains("was voided");

    DevelopmentChain.moveTo(process.port(), EPOCH.finalAt());
    CallReceipt _ = contracts.submit(new IncentiveCall.CloseEpochWithoutReport(EPOCH));

    assertThat(oracle("accounts").out()).contains("The chain has no accounts");
    assertThat(oracle("report").told()).contains("closed without a report");
  }

  @Test
  void aReportOfTheLastReleaseStillVerifiesAndHasNoAccounts() throws IOException {
    String file = saved("wcn-samples 1 epoch 2870\n0 1 200U8D32N 19200000\nend\n");
    var report = EpochReport.of(EPOCH, List.of(new EpochReport.Entry(1, 40_312, 96_000, 9_998)));
    CallReceipt _ = contracts.submit(new IncentiveCall.SubmitReport(report, 1));

    JsonNode accounts = oracle("accounts", "--samples", file, "--json").json();

    assertThat(oracle("report", "--samples", file).out()).contains("The chain has the same hash.");
    assertThat(accounts.has("matches")).isFalse();
    assertThat(accounts.at("/operators/0/audited/seconds_served").asLong()).isEqualTo(3_000);
    assertThat(accounts.at("/operators/0/own_word").has("reads")).isFalse();
  }
}
