package network.wcn.arch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.wcn.app.base.health.HealthCheck;
import org.junit.jupiter.api.Test;

/** Keeps {@code ops/alerts.yml} and the {@link HealthCheck} list from disagreeing. */
class AlertsMatchChecksTest {
  /** Status shows these as a server's reason for not being ready. */
  private static final List<String> OF_READINESS =
      List.of(
          "OperatorDown",
          "ServerNotReady",
          "TooManyMachinesDown",
          "StoreTrouble",
          "DataCorrupt",
          "DiskStalled",
          "RefillWaits",
          "Isolated");

  /** Status gets these from the voters or the contract. */
  private static final List<String> OF_THE_VIEW =
      List.of(
          "VoterWithoutMajority",
          "VoterMissing",
          "VotersTooFew",
          "VoterDirectoryUnusable",
          "OperatorHasToGo",
          "ProposalOpen",
          "UpgradeOverdue");

  /** One sample of one node or database cannot show these. */
  private static final List<String> OF_PROMETHEUS =
      List.of(
          "UptimeLow",
          "ClientLimited",
          "MemoryLow",
          "DataSalvaged",
          "BackupsLackSpace",
          "NetworkBackupNotScheduled",
          "PushNotificationsFail",
          "GatewayRefusesCommands",
          "ReplicasNotCompared",
          "VoterExportOutdated",
          "OracleReportLate",
          "OracleBlind");

  @Test
  void everyCheckIsAnAlertWithTheSameConditionAndEveryOtherAlertIsAccountedFor()
      throws IOException {
    Map<String, String> alerts = new TreeMap<>();
    Pattern.compile("(?s)- alert: Wcn(\\w+).*?expr: ([^\n]*)")
        .matcher(Files.readString(Path.of("../ops/alerts.yml")))
        .results()
        .forEach(alert -> alerts.put(alert.group(1), alert.group(2)));
    Stream.of(OF_READINESS, OF_THE_VIEW, OF_PROMETHEUS)
        .flatMap(List::stream)
        .forEach(name -> assertThat(alerts.remove(name)).as(name).isNotNull());

    assertThat(alerts)
        .containsExactlyInAnyOrderEntriesOf(
            Stream.of(HealthCheck.values())
                .collect(Collectors.toMap(AlertsMatchChecksTest::alertOf, HealthCheck::promQl)));
  }

  private static String alertOf(HealthCheck check) {
    return Pattern.compile("(?:^|_)(.)")
        .matcher(check.id())
        .replaceAll(initial -> initial.group(1).toUpperCase(Locale.ROOT));
  }

  @Test
  void theManualNamesEveryCheck() throws IOException {
    assertThat(Files.readString(Path.of("../docs/operate/monitoring.md")))
        .contains(Stream.of(HealthCheck.values()).map(check -> "`" + check.id() + "`").toList());
  }
}
