package network.wcn.cli.incentive;

import static network.wcn.cli.incentive.CommandChain.ADMIN;
import static network.wcn.cli.incentive.CommandChain.ALICE;
import static network.wcn.cli.incentive.CommandChain.BOB;
import static network.wcn.cli.incentive.CommandChain.FIRST;
import static network.wcn.cli.incentive.CommandChain.address;
import static network.wcn.cli.incentive.RewardNetwork.OPERATOR;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import network.wcn.domain.incentive.Tokens;
import network.wcn.harness.Extended;
import network.wcn.harness.IfStakingChanged;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator goes through each step of the penalties. */
@Extended
@IfStakingChanged
class PenaltyCommandsIT {
  private static final String STATUS = "admin incentives status";

  @AutoClose private final CommandChain chain = new CommandChain();

  @TempDir Path keys;

  @Tag("penalties")
  @Test
  void aScoreIsLoweredAnEpochPardonedAnotherWithheldAndTheOperatorSuspended() throws IOException {
    try (var network =
        new RewardNetwork(
            chain, RewardNetwork.deploy(chain, " --guardian " + address(BOB)), keys)) {
      chain.done(ADMIN, "admin incentives fund --tokens 5000");
      assertThat(chain.refused(ADMIN, "admin incentives penalties --withhold-at-bps 0"))
          .contains("the threshold for withholding must be set too");
      // The deployment has turned the other two penalties on.
      chain.done(ADMIN, "admin incentives penalties --suspend-after 1");

      network.reportFailedAudits(FIRST, 100);
      assertThat(chain.done(ALICE, "operator rewards").out())
          .contains(
              "1.00 % of audits failed, which costs 10.00 % of the score", "wcn operator contest");

      network.reportFailedAudits(FIRST.plus(1), 500);
      assertThat(chain.refused(ALICE, "operator contest --epoch 2870 --reason late"))
          .contains("is final");
      chain.done(ALICE, "operator contest --reason https://example.org/why");
      assertThat(chain.done(0, STATUS).out())
          .contains("withholds the epoch's pay. It is contested.");
      assertThat(
              chain.refused(ALICE, "admin incentives pardon --epoch 2871 --operator " + OPERATOR))
          .contains("lacks the role guardian");
      chain.done(BOB, "admin incentives pardon --epoch 2871 --operator " + OPERATOR);

      network.reportFailedAudits(FIRST.plus(2), 500);
      String suspend = "admin incentives suspend --epoch 2872 --operator " + OPERATOR;
      assertThat(chain.refused(BOB, suspend)).contains("too few final epochs");
      chain.moveTo(FIRST.plus(2).finalAt());
      chain.done(BOB, suspend);
      assertThat(chain.done(ALICE, "operator rewards").out()).contains("SUSPENDED");
      assertThat(chain.done(0, STATUS).out()).contains("is suspended. Remove it");

      chain.done(ALICE, "operator claim");
      assertThat(network.balance(ALICE)).isEqualTo(Tokens.wei(900 + 1_000));
      chain.done(ADMIN, "admin incentives reinstate --operator " + OPERATOR);
      chain.done(ADMIN, "admin incentives oracle-quorum 2");
      assertThat(chain.done(0, STATUS).out())
          .contains("A report needs 2 oracles")
          .doesNotContain("is suspended");
    }
  }
}
