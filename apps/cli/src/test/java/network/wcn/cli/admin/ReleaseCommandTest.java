package network.wcn.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Set;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.app.base.environment.BuildVersion;
import network.wcn.cli.ContractFixture;
import network.wcn.cli.probe.SkippedOperators;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.release.NetworkReleases;
import network.wcn.domain.release.Release;
import network.wcn.domain.release.ReleaseFence;
import network.wcn.harness.Extended;
import network.wcn.wire.onchain.ReleaseSettings;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Five operators that hold data, and a sixth whose nodes start as the reference. */
class ReleaseCommandTest {
  private static final int OWNER = 0;
  private static final Release CURRENT = BuildVersion.current().release().withoutPatch();

  private final ContractFixture network = new ContractFixture();
  private final ProbedNode upgraded = new ProbedNode(network::view);
  private final ProbedNode sixth = new ProbedNode(network::view);

  @BeforeEach
  void listTheNodes() {
    upgraded.upgradeTo(CURRENT);
    network.submit(OWNER, new ContractCall.AddNodeOperator(network.entry(6)));
    for (int number = 1; number <= 6; number++) {
      ProbedNode node = number == 6 ? sixth : upgraded;
      network.update(network.readable(number).withNodes(List.of(node.endpoint(), node.endpoint())));
    }
  }

  @AfterEach
  void stopTheNodes() {
    upgraded.close();
    sixth.close();
  }

  private void assertDone(String command) {
    assertThat(network.as(OWNER, command.split(" ", -1)))
        .as(network.err())
        .isEqualTo(ExitStatus.DONE);
  }

  private void assertRefused(String command, String message) {
    ContractView before = network.view();
    assertThat(network.as(OWNER, command.split(" ", -1))).isNotEqualTo(ExitStatus.DONE);
    assertThat(network.err()).contains(message);
    assertThat(network.view()).isEqualTo(before);
  }

  private NetworkReleases releases() {
    return ReleaseSettings.in(network.view().settings());
  }

  @Tag("finalize-release")
  @Test
  void aReleaseIsFinalizedOnlyOnceEveryOperatorRunsIt() {
    String laggard =
        sixth.endpoint().primaryPort() + " or its database runs the reference or a release before";
    assertRefused("admin release finalize --force --yes", laggard);
    sixth.upgradeTo(new Release(0, 6, 0));
    assertRefused("admin release finalize --yes", laggard);

    sixth.upgradeTo(CURRENT);
    assertDone("admin release finalize --yes");

    assertThat(releases().finalized()).contains(CURRENT);
    assertDone("admin release finalize --yes");
    assertThat(network.err()).contains("Nothing to change");
  }

  @Test
  void noMigrationGivesShardsToAnOperatorThatIsTooOld() {
    sixth.upgradeTo(CURRENT);
    assertDone("admin release finalize --yes");
    sixth.upgradeTo(new Release(0, 6, 0));

    assertRefused("admin migration start --add 5 --yes", "every server needs " + CURRENT);
  }

  @Tag("require-release")
  @Test
  void anAnnouncementIsShownAndCanBeWithdrawn() {
    assertDone("admin release require 9.1 --by 2099-03-01 --yes");
    assertDone("admin release show --json");
    assertThat(network.out()).contains("9.1.0", "2099-03-01T00:00:00Z");

    assertDone("admin release require none --yes");

    assertThat(releases()).isEqualTo(NetworkReleases.NONE);
  }

  @ParameterizedTest
  @CsvSource({
    "0.8.0, pass --by with a date",
    "latest --by 2099-03-01, must look like 0.7.0",
    "0.8.0 --by 2099-02-30, --by must be a date",
    "0.8.0 --by 1960-01-01, the deadline",
    "none --by 2099-03-01, --by needs a release"
  })
  void aWrongAnnouncementIsRefused(String arguments, String message) {
    assertRefused("admin release require " + arguments + " --yes", message);
  }

  @Test
  void compatibleModeEndsOnlyOnceEveryDatabaseHasBeenRepaired() {
    sixth.upgradeTo(CURRENT);
    sixth.stayUnsettledFor(6);

    assertDone("admin release finalize --yes");

    assertThat(sixth.unsettledRepliesLeft()).isZero();
  }

  @Extended
  @Test
  void forceSkipsNobodyInCompatibleMode() {
    sixth.close();

    assertRefused("admin release finalize --force --yes", "is unreachable");
  }

  @Extended
  @Test
  void forceSkipsNoMajorityOfAShard() {
    network.submit(
        OWNER,
        new ContractCall.UpdateSettings(
            ReleaseSettings.appliedTo(
                network.view().settings(), releases().finalizing(ReleaseFence.PREVIOUS))));
    upgraded.close();
    sixth.upgradeTo(CURRENT);

    assertRefused("admin release finalize --force --yes", "hold a majority of some shards");
  }

  @Test
  void noMajorityOfAMigrationsTargetIsSkipped() {
    Set<Integer> skipped = Set.of(0, 1, 5);
    SkippedOperators.requireMinority(network.view(), skipped);

    assertDone("admin migration start --add 5 --yes");

    assertThatThrownBy(() -> SkippedOperators.requireMinority(network.view(), skipped))
        .hasMessageContaining("hold a majority of some shards");
  }
}
