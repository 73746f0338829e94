package network.wcn.cli.incentive;

import static network.wcn.cli.incentive.CommandChain.ADMIN;
import static network.wcn.cli.incentive.CommandChain.ALICE;
import static network.wcn.cli.incentive.CommandChain.BOB;
import static network.wcn.cli.incentive.CommandChain.FIRST;
import static network.wcn.cli.incentive.CommandChain.address;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import network.wcn.adapter.evm.EvmClusterContract;
import network.wcn.adapter.evm.EvmConnection;
import network.wcn.adapter.evm.incentive.IncentiveDeployment;
import network.wcn.app.base.environment.BuildVersion;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.AdmissionRules;
import network.wcn.domain.incentive.IncentiveCall;
import network.wcn.domain.incentive.IncentiveContract;
import network.wcn.domain.incentive.OpenCall;
import network.wcn.domain.incentive.Tokens;
import network.wcn.domain.incentive.VotingRules;
import network.wcn.harness.Extended;
import network.wcn.harness.IfStakingChanged;
import network.wcn.port.cluster.CallReceipt;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Opens a network of five by the commands, and governs it. Alice has all stake; Bob is the
 * guardian.
 */
@Extended
@IfStakingChanged
class OpenCommandsIT {
  private static final String OPEN = "admin open --guardian " + address(BOB);

  @AutoClose private final CommandChain chain = new CommandChain();
  @TempDir private Path keys = Path.of("");

  @Test
  void anOwnerOpensItsNetworkAndTheStakersDecide() throws IOException {
    try (RewardNetwork network = new RewardNetwork(chain, RewardNetwork.deploy(chain, ""), keys)) {
      OperatorId cluster = network.deployCluster();
      assertThat(chain.refused(ALICE, "operator recipient " + cluster)).contains("not a wallet");
      assertThat(chain.refused(ALICE, "governance list")).contains("this network is not open");
      assertThat(chain.refused(ADMIN, OPEN)).contains("is not registered for rewards");
      network.registerFounders();
      chain.done(
          ADMIN,
          "admin incentives penalties --score-factor 0 --withhold-at-bps 0 --suspend-after 0");
      assertThat(chain.refused(ADMIN, OPEN))
          .contains("any staker could forge", "one oracle would decide", "penalties are off");
      network.prepareOpening(cluster);
      open(network);
      assertThat(
              chain.refused(
                  ALICE,
                  "governance propose settings --verified-namespaces true --description Why"))
          .contains("serves only verified namespaces");
      changeTheMinimumStake(network);
      showEachProposalInPlainWords();
      leave(network);
    }
  }

  @Test
  void aHandoverThatFailedIsFinishedByTheSameCommand() throws IOException {
    try (RewardNetwork network = new RewardNetwork(chain, RewardNetwork.deploy(chain, ""), keys);
        EvmConnection owner = chain.connect(ADMIN)) {
      OperatorId cluster = network.deployCluster();
      network.registerFounders();
      network.prepareOpening(cluster);
      OperatorId admission =
          new IncentiveDeployment(owner, address(ADMIN), (_, _, _) -> {})
              .deployOpen(
                  network.contracts,
                  cluster,
                  address(BOB),
                  AdmissionRules.DEFAULTS,
                  VotingRules.DEFAULTS);
      CallReceipt _ = network.contracts.submit(new OpenCall.SetAdmission(admission));

      assertThat(chain.done(ADMIN, OPEN).out()).contains("Finishes the handover");

      assertThat(EvmClusterContract.viewAt(owner, cluster).owner()).isEqualTo(admission);
      assertThat(chain.done(ADMIN, OPEN).told()).contains("Nothing to change");
    }
  }

  private void open(RewardNetwork network) {
    assertThat(chain.refused(ALICE, OPEN)).contains("the cluster's owner is");
    assertThat(chain.refused(ADMIN, OPEN + " --probation 31d")).contains("1 minute to 30 days");
    assertThat(chain.refused(ADMIN, OPEN + " --proposal-threshold 200000"))
        .contains("nobody could propose");
    CallReceipt _ =
        network.contracts.submit(new IncentiveCall.SetPaused(IncentiveContract.REGISTRY, true));
    CallReceipt _ =
        network.contracts.submit(
            new IncentiveCall.ProposeAdmin(IncentiveContract.REWARDS, address(BOB)));
    assertThat(chain.done(ADMIN, OPEN + " --dry-run").told())
        .contains("100.0 % of the shards", "has too little stake", "registry is paused");

    chain.done(ADMIN, OPEN);

    assertThat(chain.done(0, "admin incentives status").out()).doesNotContain("is offered");
    assertThat(chain.done(ADMIN, OPEN).told()).contains("Nothing to change");
    assertThat(chain.refused(ADMIN, "admin incentives parameters --max-reward 1"))
        .contains("lacks the role admin");
    assertThat(network.contracts.open()).isPresent();
  }

  private void changeTheMinimumStake(RewardNetwork network) {
    String propose = "governance propose parameters --min-stake-weight 120000";
    assertThat(chain.refused(ALICE, propose)).contains("pass --description");
    assertThat(chain.refused(BOB, propose + " --description Why"))
        .contains("a proposal takes 100,000.00");
    String id =
        chain
            .done(ALICE, propose + " --json --description Why\u001b[2J\nnot")
            .json()
            .path("proposal")
            .asText();
    String vote = "governance vote " + id.substring(0, 8) + " for";
    String execute = "governance execute " + id;
    assertThat(chain.done(0, "governance list").out())
        .contains("from a stake weight of 120,000", "says: Why [2J not");
    assertThat(chain.refused(ALICE, vote)).contains("the vote begins on");

    chain.moveTo(network.contracts.now() + Duration.ofHours(25).toSeconds());
    assertThat(chain.refused(BOB, vote)).contains("had no stake weight");
    chain.done(ALICE, vote);
    assertThat(chain.refused(ALICE, vote)).contains("has voted already");
    assertThat(chain.refused(BOB, execute)).contains("would pass now");
    chain.moveTo(network.contracts.now() + Duration.ofDays(5).toSeconds());
    assertThat(chain.done(BOB, execute).told()).contains("again after 2 days");
    assertThat(chain.refused(BOB, execute)).contains("can be executed from");
    chain.moveTo(network.contracts.now() + Duration.ofDays(2).toSeconds());
    chain.done(BOB, execute);

    assertThat(
            network
                .contracts
                .performance()
                .orElseThrow()
                .parameters(FIRST.plus(3))
                .minStakeWeight())
        .isEqualTo(Tokens.wei(120_000));
    assertThat(chain.done(0, "governance list").out()).contains("No proposal is open");
  }

  private void showEachProposalInPlainWords() {
    Map.of(
            "admission --deadline 90m",
            "90 minutes for a migration",
            "voting --voting-period 3d --timelock-delay 1d",
            "WARNING: Votes last 3 days.\n  WARNING: Accepted proposals wait 1 day.",
            "settings --min-operators 4",
            "verified namespaces are required; no release is finalized",
            "require-release 9.1 --by 2099-03-01",
            "release 9.1.0 is required by 2099-03-01",
            "expel --operator " + address(12),
            "Expels operator",
            "role pauser --revoke " + address(BOB),
            "loses the role pauser in admission",
            "penalties --score-factor 3",
            "the score falls by 3 times",
            "pause admission --resume",
            "Resumes admission",
            "owner " + address(BOB),
            "WARNING: Offers the cluster",
            "call " + address(BOB) + ":0x1234",
            "WARNING: Makes an unknown call")
        .forEach((change, words) ->
            assertThat(
                    chain
                        .done(
                            ALICE, "governance propose " + change + " --description Why --dry-run")
                        .out())
                .contains(words));
    assertThat(
            chain.refused(
                ALICE, "governance propose settings --max-operator-data-bytes 9 --description Why"))
        .contains("at least 1024 bytes of operator data");
    String dryRun = " --description Why --dry-run";
    String finalize = "governance propose finalize-release --encryption-key " + "05".repeat(32);
    assertThat(chain.done(ALICE, finalize + " --skip-key-check" + dryRun).out())
        .contains("release " + BuildVersion.current().release().withoutPatch() + " is finalized");
    assertThat(chain.done(ALICE, "governance propose call " + address(BOB) + ":12" + dryRun).told())
        .contains("is not a contract");
  }

  private void leave(RewardNetwork network) {
    String rotate = "operator rotate-key --new-secret-key-file " + keys.resolve("second");
    assertThat(chain.refused(ALICE, rotate + network.key("first"))).contains("paused: registry");
    assertThat(chain.done(BOB, "operator advance").out())
        .contains("has to leave: its stake weight is below");
    assertThat(chain.refused(BOB, "operator advance")).contains("no candidate has passed");
    assertThat(chain.done(ALICE, "operator leave").out()).contains("waits for a candidate");
    assertThat(chain.done(ALICE, "operator leave").told()).contains("Nothing to change");
  }
}
