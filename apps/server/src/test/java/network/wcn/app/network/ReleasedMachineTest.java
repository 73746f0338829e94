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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Opens files that {@code wcn server --single --relay --gateway} of 0.5.0 left when it was killed,
 * after {@code wcn network grant shop} and a backup. The zeros that pad the Raft log are cut to 1
 * KiB.
 */
class ReleasedMachineTest {
  private static final Path FIXTURE = Path.of("src/test/resources/machine-0.5.0");

  private final NetworkPlan plan = PlanFile.read(FIXTURE.resolve("network.json"));

  @TempDir private Path directory;

  @Test
  void theOwnersFileKeepsItsClientKeysAndServices() throws IOException {
    ReleasedPlan.assertRewrittenWhole(FIXTURE.resolve("network.json"));
  }

  @Test
  void theOwnersKeyOpensThePlanInTheVotersDirectory() throws IOException {
    ContractView view = ReleasedVoter.view(FIXTURE, directory);

    assertThat(SealedPlan.open(view, plan.owner())).contains(plan);
    assertThat(SealedPlan.isIn(view, plan, plan.owner()))
        .as("the view lacks the clients' names, so the next command stores them")
        .isFalse();
  }

  /** It holds 13 records of the gateway and the log of one conditional write. */
  @Test
  void theBackupIsRestoredWithAllRecordsAndClients() throws IOException {
    Commands.Result restored =
        wcn(
            "network restore %1$s/backup.wcn --key-file %1$s/owner.key --key-space none --grant client,relay,gateway,shop --rehearsal --host 127.0.0.1 --out %2$s/net --json",
            FIXTURE, directory);

    assertThat(restored.json().path("records").asInt()).isEqualTo(14);
    assertThat(new NetworkDirectory(directory.resolve("net")).read().clients())
        .usingRecursiveComparison()
        .ignoringFieldsMatchingRegexes(".*(peer|identity)")
        .isEqualTo(plan.clients());
  }
}
