package network.wcn.app.network;

import static network.wcn.app.network.Commands.wcn;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import network.wcn.app.network.folder.NetworkDirectory;
import network.wcn.app.network.plan.NetworkPlan;
import network.wcn.app.network.plan.PlanFile;
import network.wcn.app.network.plan.SealedPlan;
import network.wcn.domain.membership.ContractView;
import network.wcn.wire.onchain.ReleaseSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Opens files that a single machine of 0.8.0 left when it was killed. Its gateway had written
 * strings, hashes and sets, with and without TTLs. The zeros that pad the Raft log are cut to 1
 * KiB.
 */
class ReleasedSingleMachineTest {
  private static final Path FIXTURE = Path.of("src/test/resources/machine-0.8.0");

  private final NetworkPlan plan = PlanFile.read(FIXTURE.resolve("network.json"));

  @TempDir private Path directory;

  @Test
  void theViewHasTheOwnersPlanAndIsInNativeMode() throws IOException {
    ContractView view = ReleasedVoter.view(FIXTURE, directory);

    assertThat(SealedPlan.open(view, plan.owner())).contains(plan);
    assertThat(ReleaseSettings.in(view.settings()).isNative()).isTrue();
  }

  @Test
  void theBackupIsRestoredWithAllRecordsAndClients() throws IOException {
    Commands.Result restored =
        wcn(
            "network restore %1$s/backup.wcn --key-file %1$s/owner.key --key-space none --grant client,gateway --rehearsal --host 127.0.0.1 --out %2$s/net --json",
            FIXTURE, directory);

    assertThat(restored.json().path("records").asInt()).isEqualTo(17);
    assertThat(new NetworkDirectory(directory.resolve("net")).read().clients())
        .usingRecursiveComparison()
        .ignoringFieldsMatchingRegexes(".*(peer|identity)")
        .isEqualTo(plan.clients());
  }
}
