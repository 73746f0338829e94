package network.wcn.app.base.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import network.wcn.app.base.metrics.PrometheusText;
import network.wcn.domain.release.NetworkReleases;
import network.wcn.domain.release.Release;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HealthCheckTest {
  private static final Instant NOW = Instant.ofEpochSecond(10_000_000);
  private static final NetworkReleases FINALIZED =
      NetworkReleases.NONE.finalizing(new Release(0, 8, 0));

  private static List<HealthProblem> run(String lines) {
    return HealthCheck.run(new PrometheusText(lines.replace("; ", "\n")), FINALIZED, NOW);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          RELEASE_TOO_OLD      | 600      | 800      | wcn_node_version{server="node"} ?; wcn_db_version{server="db"} ?
          RELEASE_TOO_OLD      | 701      | 801      | wcn_db_version ?
          CERTIFICATE_EXPIRED  | 1.0E7    | 2e+7     | wcn_app_certificate_expiry_timestamp_seconds ?
          CERTIFICATE_EXPIRING | 10000001 | 11209600 | wcn_app_certificate_expiry_timestamp_seconds ?
          NOT_CAUGHT_UP        | 0        | NaN      | wcn_node_caught_up ?
          TOMBSTONE_GC_HELD_UP | 900      | 1        | wcn_node_repair_missed_rounds{name="a b"} ?
          DATA_LOST            | 1        | 0        | wcn_node_lost_replica{name="a b"} ?
          DISK_NEARLY_FULL     | 14       | 15       | wcn_disk_available_space ?; wcn_disk_total_space 100
          QUOTA_NEARLY_FULL    | a        | b        | wcn_namespace_bytes{client="?"} 91; wcn_namespace_max_bytes{client="a"} 100
          REGION_UNREACHABLE   | 1        | 0        | wcn_node_region_reachable_operators 0; wcn_node_region_operators ?
          BACKUP_MISSING       | 20000000 | 0        | wcn_db_backup_last_success_timestamp_seconds ?
          NETWORK_BACKUP_OLD   | 49       | 50       | wcn_network_backup_verified_timestamp_seconds 9999900; wcn_network_backup_interval_seconds ?
          STAKE_RUNNING_OUT    | -5       | +Inf     | wcn_stake_sufficient_seconds ?
          """)
  void aCheckFailsOnlyBeyondItsLimit(HealthCheck check, String bad, String good, String lines) {
    assertThat(run(lines.replace("?", bad))).map(HealthProblem::check).containsExactly(check);
    assertThat(run(lines.replace("?", good))).isEmpty();
  }

  @Test
  void aMessageNamesWhatItsLabelsName() {
    assertThat(run("wcn_service_ready{server=\"node\",service=\"$1\"} 0"))
        .map(HealthProblem::message)
        .containsExactly("its $1 is not ready; its log says why");
  }

  @Test
  void malformedAndSimilarLinesFindNothing() {
    assertThat(
            run(
                "wcn_node_caught_up; wcn_node_caught_up x; wcn_node_caught_up_later 0; wcn_node_caught_up{"))
        .isEmpty();
  }
}
