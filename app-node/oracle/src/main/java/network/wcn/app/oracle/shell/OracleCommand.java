package network.wcn.app.oracle.shell;

import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.CommandGroup;
import network.wcn.app.base.command.CommandShell;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.base.command.Output;
import network.wcn.app.base.command.SettingsOutput;
import network.wcn.app.base.command.TopLevelCommand;
import network.wcn.app.base.environment.Environment;
import network.wcn.app.base.environment.SettingType;
import network.wcn.app.base.lifecycle.ServerProcess;
import network.wcn.app.oracle.service.OracleServer;
import network.wcn.app.oracle.service.Reporter;
import network.wcn.app.oracle.service.SampleStore;
import network.wcn.app.oracle.service.TooFewSamplesException;
import network.wcn.app.oracle.settings.OracleSettings;
import network.wcn.app.oracle.settings.ProbeSettings;
import network.wcn.app.oracle.wiring.OracleAdapters;
import network.wcn.app.rewards.OracleClient;
import network.wcn.domain.Bytes;
import network.wcn.domain.incentive.AcceptedReport;
import network.wcn.domain.incentive.AuditedReport;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.EpochSamples;
import network.wcn.domain.incentive.IncentiveContract;
import network.wcn.domain.incentive.OperatorUptime;
import network.wcn.domain.incentive.RegisteredOperator;
import network.wcn.port.cluster.ChainException;
import network.wcn.port.incentive.IncentiveContracts;
import network.wcn.port.incentive.IncentiveRefusedException;
import network.wcn.port.incentive.PerformanceReader;
import network.wcn.port.metrics.Metrics;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.identity.SecretKey;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code wcn oracle}: runs an oracle, and computes, checks and sends reports by hand. */
@Command(
    name = "oracle",
    description = "Measures and audits the operators, and reports to the chain what they earn.",
    footer = {"", "Settings come from environment variables; wcn oracle config lists them."})
public class OracleCommand extends CommandGroup implements TopLevelCommand {

  public static int execute(String... arguments) {
    return CommandShell.of(new OracleCommand()).setCommandName("wcn oracle").execute(arguments);
  }

  /** Returns the environment variables for the settings. */
  protected Map<String, String> variables() {
    return System.getenv();
  }

  @Command(
      name = "run",
      description = "Probes every operator every 15 seconds, and sends each week's report.")
  void serve() {
    ServerProcess.run((lifecycle, readiness) -> {
      Environment environment = new Environment(variables());
      environment
          .finish(
              new OracleServer(OracleSettings.read(environment), ProbeSettings.read(environment)))
          .start(lifecycle, readiness);
    });
  }

  @Command(
      name = "config",
      description = "Shows and checks the oracle's settings, without secrets.")
  int config(@Mixin SettingsOutput output) {
    Environment environment = new Environment(variables());
    OracleSettings _ = OracleSettings.read(environment);
    ProbeSettings _ = ProbeSettings.read(environment);
    return output.show(environment);
  }

  @Command(
      name = "status",
      description = "Shows which report is next, and what was observed this week.")
  void status(@Mixin Output output) {
    OracleSettings settings = settings();
    try (IncentiveContracts contracts = OracleAdapters.incentives(settings, Metrics.none())) {
      PerformanceReader chain = contracts.performance().orElseThrow();
      Epoch currentEpoch = Epoch.at(contracts.now());
      Epoch next = chain.nextEpoch();
      List<EpochSamples> samples = List.of(checkedStore(settings, contracts).samples(currentEpoch));
      List<JsonObject> operators = new ArrayList<>();
      for (RegisteredOperator operator : chain.registry().active()) {
        OperatorUptime uptime = new OperatorUptime(currentEpoch, operator.id(), samples);
        operators.add(
            new JsonObject()
                .put("id", operator.id())
                .put("cluster_address", operator.clusterAddress())
                .put("seconds_observed", uptime.unitsObserved() * Epoch.UNIT_SECONDS)
                .put("seconds_missed", uptime.unitsDown() * Epoch.UNIT_SECONDS)
                .put("audits", samples.getFirst().auditsOf(operator.id()).answered())
                .put("failed_audits", samples.getFirst().auditsOf(operator.id()).failed()));
      }
      output.answer(
          new JsonObject()
              .put("epoch", currentEpoch.number())
              .put("next_report_epoch", next.number())
              .put("reports_due", Math.max(0, currentEpoch.number() - next.number()))
              .put("reports_paused", chain.isPaused(IncentiveContract.PERFORMANCE_MANAGER))
              .put("sends_reports", settings.canSign())
              .put("operators", operators));
    }
  }

  @Command(
      name = "report",
      description = {
        "Computes an epoch's report from samples, and compares its hash with the chain's.",
        "Exits with status 1 if they differ, or if too little of the epoch was observed. Anybody"
            + " can run it, with RPC_PROVIDER_URL and REWARDS_CONTRACT_ADDRESS."
      })
  int report(@Mixin Output output, @Mixin SampleOptions source) {
    source.check(output);
    OracleSettings settings = settings();
    try (IncentiveContracts contracts = OracleAdapters.incentives(settings, Metrics.none())) {
      Epoch epoch = source.epoch(output, contracts.now());
      PerformanceReader chain = contracts.performance().orElseThrow();
      Optional<AcceptedReport> accepted = chain.accepted(epoch);
      if (accepted.filter(AcceptedReport::isClosed).isPresent()) {
        throw new CommandException(
            "epoch " + epoch + " was closed without a report; nobody is paid for it");
      }
      List<EpochSamples> samples =
          source.samples(
              epoch, accepted.map(AcceptedReport::hash), () -> existingStore(settings, contracts));
      Reporter reporter = reporter(settings, contracts, Reporter.Keys.NONE);
      AuditedReport report = reporter.recompute(epoch, samples);
      Signers signers = Signers.of(samples, accepted.isPresent(), settings.rewards());
      Bytes hash = reporter.hash(report);
      boolean followsEarlierRules = !hash.equals(reporter.hash(reporter.compute(epoch, samples)));
      return new ReportOutput(
              report,
              hash,
              followsEarlierRules,
              reporter.observedPercent(epoch, samples),
              settings.minObservedPercent(),
              signers,
              accepted,
              chain.isVoided(epoch))
          .print(output);
    }
  }

  @Command(
      name = "accounts",
      description = {
        "Computes what each operator served and stored in an epoch, and compares the hash with the chain's.",
        "Exits with status 1 if they differ. Anybody can run it, with RPC_PROVIDER_URL"
            + " and REWARDS_CONTRACT_ADDRESS."
      })
  int accounts(@Mixin Output output, @Mixin SampleOptions source) {
    source.check(output);
    OracleSettings settings = settings();
    try (IncentiveContracts contracts = OracleAdapters.incentives(settings, Metrics.none())) {
      PerformanceReader chain = contracts.performance().orElseThrow();
      Epoch epoch = source.epoch(output, contracts.now());
      Optional<Bytes> reportHash = chain.accepted(epoch).map(AcceptedReport::hash);
      Optional<Bytes> chainHash = chain.penalties().acceptedAccountsHash(epoch);
      List<EpochSamples> samples =
          source.samples(
              epoch, chainHash.or(() -> reportHash), () -> existingStore(settings, contracts));
      AuditedReport report =
          reporter(settings, contracts, Reporter.Keys.NONE).compute(epoch, samples);
      Bytes hash = chain.penalties().accountsHash(report);
      boolean isVoided = reportHash.isPresent() && chain.isVoided(epoch);
      Signers signers = Signers.of(samples, reportHash.isPresent(), settings.rewards());
      return new AccountsOutput(epoch, report.accounts(), signers, hash, chainHash, isVoided)
          .print(output);
    }
  }

  private static SampleStore existingStore(OracleSettings settings, IncentiveContracts contracts) {
    requireDirectory(settings);
    return checkedStore(settings, contracts);
  }

  /**
   * Fails on a directory in which no oracle has run, which would otherwise look like a week without
   * samples.
   */
  private static void requireDirectory(OracleSettings settings) {
    if (!Files.isDirectory(settings.directory().resolve("samples"))) {
      throw new CommandException("no oracle has run in ORACLE_DIR " + settings.directory());
    }
  }

  @Command(
      name = "submit",
      description = "Sends the reports that are due now; safe while the oracle runs.")
  void submit(
      @Mixin Output output,
      @Option(
              names = "--replace",
              description =
                  "Recompute and replace the latest report. Possible until one day after its epoch ends.")
          boolean isReplacement,
      @Option(
              names = "--epoch",
              paramLabel = "N",
              description = "With --replace: the epoch whose voided report to replace.")
          @Nullable Integer number) {
    if (number != null && !isReplacement) {
      throw output.wrongUsage("--epoch needs --replace");
    }
    Optional<Epoch> voided = output.checked(() -> Optional.ofNullable(number).map(Epoch::new));
    OracleSettings settings = settings();
    if (!settings.canSign()) {
      throw output.wrongUsage("no account: set ORACLE_SIGNER_PRIVATE_KEY or ORACLE_SIGNER_URL");
    }
    requireDirectory(settings);
    try (IncentiveContracts contracts = OracleAdapters.incentives(settings, Metrics.none())) {
      SampleStore _ = checkedStore(settings, contracts);
      Reporter reporter = reporter(settings, contracts, keys(settings));
      List<Epoch> sent =
          output.during(
              "Sending",
              () ->
                  isReplacement
                      ? List.of(voided.map(reporter::replace).orElseGet(reporter::replaceNewest))
                      : reporter.submitEndedBy(contracts.now()));
      output.answer(
          sent.isEmpty()
              ? "No report is due."
              : "Accepted: the reports of the epochs " + sent + ".",
          new JsonObject().put("epochs", sent.stream().map(Epoch::number).toList()));
    }
  }

  private OracleSettings settings() {
    Environment environment = new Environment(variables());
    return environment.finish(OracleSettings.read(environment));
  }

  /** Returns the sample store, and fails if it belongs to another network. */
  private static SampleStore checkedStore(OracleSettings settings, IncentiveContracts contracts) {
    SampleStore store = new SampleStore(settings.directory());
    store.requireNetwork(contracts.chainId(), settings.rewards());
    return store;
  }

  private Reporter.Keys keys(OracleSettings settings) {
    Environment environment = new Environment(variables());
    Optional<SecretKey> key =
        environment.finish(
            environment.optional(
                "SECRET_KEY", SettingType.SECRET_KEY, "key that signs the samples"));
    return new Reporter.Keys(key, OracleAdapters.reportSigner(settings), settings.peerIds());
  }

  private static Reporter reporter(
      OracleSettings settings, IncentiveContracts contracts, Reporter.Keys keys) {
    return new Reporter(
        contracts,
        new SampleStore(settings.directory()),
        settings.peers().stream().map(OracleClient::new).toList(),
        keys,
        settings.minObservedPercent());
  }

  @Override
  protected Optional<CommandException> explain(Exception failure) {
    return switch (failure) {
      case IncentiveRefusedException e ->
          Optional.of(
              new CommandException(
                  ExitStatus.FAILED, e.refusal().error().solidityName(), Reporter.explain(e), e));
      case ChainException _,
          TooFewSamplesException _,
          UncheckedIOException _,
          MalformedMessageException _ ->
          Optional.of(new CommandException(String.valueOf(failure.getMessage()), failure));
      default -> Optional.empty();
    };
  }
}
