package network.wcn.app.network;

import static network.wcn.app.network.Commands.wcn;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import network.wcn.app.network.folder.NetworkDirectory;
import network.wcn.app.network.plan.NetworkPlan;
import network.wcn.app.network.plan.PlanFile;
import network.wcn.app.network.plan.SealedPlan;
import network.wcn.wire.onchain.QuotaSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Opens files that a network of three machines of 0.6.0 left when it was killed. It has a client
 * with limits, a custom setting and {@code shares_namespace}. The zeros that pad the Raft log are
 * cut to 1 KiB, and only the voter's latest export is kept.
 */
class ReleasedThreeMachinesTest {
  private static final Path FIXTURE = Path.of("src/test/resources/machine-0.6.0");

  private final NetworkPlan plan = PlanFile.read(FIXTURE.resolve("network.json"));

  @TempDir private Path directory;

  @Test
  void theOwnersFileKeepsItsCustomSettingsAndSharedNamespace() throws IOException {
    assertThat(plan.customSettingsOf(plan.machine("127.0.0.2")).entries())
        .isEqualTo(Map.of("node.env:LOG_LEVEL", "debug", "db.env:ENCRYPTION_SECRET_FILE_PATH", ""));
    assertThat(plan.sharesNamespace()).isTrue();
    ReleasedPlan.assertRewrittenWhole(FIXTURE.resolve("network.json"));
  }

  @Test
  void theOwnersKeyOpensThePlanInTheVotersDirectory() throws IOException {
    assertThat(SealedPlan.open(ReleasedVoter.view(FIXTURE, directory), plan.owner()))
        .contains(plan);
  }

  @Test
  void theViewHasTheNamesAndLimitsOfClients() throws IOException {
    assertThat(
            QuotaSettings.in(ReleasedVoter.view(FIXTURE, directory).settings(), plan.clusterKey())
                .clients())
        .map(each -> each.name() + " " + each.maxBytes() + " " + each.maxOperationsPerSecond())
        .containsExactlyInAnyOrder("client 0 0", "gateway 0 0", "shop 10000000 2000");
  }

  @Test
  void theBackupIsRestoredWithAllRecordsAndClients() throws IOException {
    Commands.Result restored =
        wcn(
            "network restore %1$s/backup.wcn --key-file %1$s/owner.key --key-space none --grant client,gateway,shop --rehearsal --host 127.0.0.1 --host 127.0.0.2 --host 127.0.0.3 --out %2$s/net --json",
            FIXTURE, directory);

    assertThat(restored.json().path("records").asInt()).isEqualTo(14);
    NetworkPlan next = new NetworkDirectory(directory.resolve("net")).read();
    assertThat(next.clients())
        .usingRecursiveComparison()
        .ignoringFieldsMatchingRegexes(".*(peer|identity)")
        .isEqualTo(plan.clients());
    assertThat(next.customSettingsOf(next.machine("127.0.0.2")))
        .isEqualTo(plan.customSettingsOf(plan.machine("127.0.0.2")));
  }
}
