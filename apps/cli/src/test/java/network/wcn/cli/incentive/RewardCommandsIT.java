package network.wcn.cli.incentive;

import static network.wcn.cli.incentive.CommandChain.ADMIN;
import static network.wcn.cli.incentive.CommandChain.ALICE;
import static network.wcn.cli.incentive.CommandChain.BOB;
import static network.wcn.cli.incentive.CommandChain.FIRST;
import static network.wcn.cli.incentive.CommandChain.ORACLE;
import static network.wcn.cli.incentive.CommandChain.address;
import static network.wcn.cli.incentive.CommandChain.shown;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import network.wcn.adapter.evm.EvmContractDeployment;
import network.wcn.adapter.evm.signing.ChainSigner;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.IncentiveContract;
import network.wcn.domain.incentive.Role;
import network.wcn.domain.incentive.Tokens;
import network.wcn.domain.membership.Genesis;
import network.wcn.domain.membership.Ipv4Address;
import network.wcn.domain.membership.NetworkSettings;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.domain.membership.NodeOperator;
import network.wcn.domain.membership.OperatorEntry;
import network.wcn.harness.Extended;
import network.wcn.harness.IfStakingChanged;
import network.wcn.port.incentive.PerformanceReader;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.onchain.OperatorDataCodec;
import network.wcn.wire.onchain.SettingsCodec;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator's way from its registration to its rewards, and its owner's part in it. */
@Extended
@IfStakingChanged
class RewardCommandsIT {
  private static final OperatorId OPERATOR = RewardNetwork.OPERATOR;

  @AutoClose private final CommandChain chain = new CommandChain();
  @AutoClose private final RewardNetwork network;
  private final Path keys;

  RewardCommandsIT(@TempDir Path keys) throws IOException {
    this.keys = keys;
    this.network = new RewardNetwork(chain, RewardNetwork.deploy(chain, ""), keys);
  }

  @Tag("payments")
  @Tag("performance-rewards")
  @Tag("parameters")
  @Test
  void anEpochIsPaidOnceAtThePriceWithWhichItBegan() {
    chain.moveTo(FIRST.start());
    assertThat(chain.done(ADMIN, "admin incentives parameters --max-reward 5").out())
        .contains("From epoch 2871 on");
    network.report(FIRST);
    assertThat(chain.refused(ALICE, "operator claim"))
        .contains("can be claimed from Fri 2025-01-10 00:00 UTC");
    chain.moveTo(FIRST.finalAt());
    assertThat(chain.refused(ALICE, "operator claim")).contains("holds 0 WCT and owes 995");
    chain.done(ADMIN, "admin incentives fund --tokens 2000");
    chain.done(ADMIN, "admin incentives pause rewards");
    assertThat(chain.done(0, "admin incentives status").out())
        .contains("Paused: rewards", "holds 2,000.00 WCT");
    assertThat(chain.refused(ALICE, "operator claim")).contains("claims are paused");
    chain.done(ADMIN, "admin incentives pause rewards --resume");
    assertThat(chain.done(0, "operator rewards --account " + OPERATOR).out())
        .contains("Epoch 2870: score 99.50 %, 995.00 WCT, can be claimed");

    chain.done(ALICE, "operator claim");

    assertThat(network.contracts.staking().balance(address(ALICE))).isEqualTo(Tokens.wei(995));
    assertThat(chain.refused(ALICE, "operator claim")).contains("was paid for epoch 2870 already");
    assertThat(chain.refused(ALICE, "operator claim --epoch 2870 --json"))
        .contains("AlreadyClaimed");
  }

  @Test
  void aTransferLeavesTheRunningEpochToTheFormerOwner() {
    chain.moveTo(FIRST.start() + 1);
    chain.done(
        ALICE,
        "operator rotate-key --new-secret-key-file "
            + keys.resolve("second")
            + network.key("first"));
    String transfer =
        RewardNetwork.printed(chain.done(BOB, "operator accept-transfer --operator " + OPERATOR));
    assertThat(chain.refused(ALICE, transfer + network.key("first")))
        .contains("and the registered one is");
    assertThat(chain.refused(BOB, transfer + network.key("second")))
        .as("the key alone moves nothing")
        .contains("neither the operator's owner");
    chain.done(ALICE, transfer + network.key("second"));
    network.report(FIRST);
    network.report(FIRST.plus(1));
    chain.moveTo(FIRST.plus(1).finalAt());

    String payments = "admin incentives payments " + cluster("=1+1") + " --epoch ";
    assertThat(chain.done(0, payments + "2870").out().lines())
        .containsExactly(
            "name,epoch,operator_id,cluster_address,pay_to,score_bps,tokens,note",
            "\"'=1+1\",2870,1," + shown(11) + "," + shown(ALICE) + ",9950,995,");
    assertThat(chain.done(0, payments + "2871").out())
        .contains(shown(BOB) + ",9950,0,too little stake");
    assertThat(chain.done(0, "admin incentives status").out())
        .as("the former owner's epoch")
        .contains("owes 995.00");
  }

  @Tag("payments")
  @Test
  void whatIsPaidByHandIsNoLongerOwed() {
    network.report(FIRST);
    String record = "admin incentives record-payment --epoch 2870 --operator " + OPERATOR;
    assertThat(chain.refused(ADMIN, record)).contains("can be claimed from");
    network.report(FIRST.plus(1));
    assertThat(chain.done(0, "admin incentives status").out())
        .contains("owes 1,990.00, of which 995.00 can be claimed now. It lacks 1,990 WCT.");
    assertThat(chain.refused(ALICE, record)).contains("lacks the role admin");

    assertThat(chain.done(ADMIN, record).out()).contains("995 WCT to " + shown(ALICE));

    chain.done(ADMIN, "admin incentives fund --tokens 2000");
    assertThat(chain.refused(ALICE, "operator claim --epoch 2870")).contains("already");
    assertThat(chain.refused(ADMIN, record)).contains("already");
    assertThat(chain.refused(ADMIN, "admin incentives record-payment --epoch 2870 --all"))
        .contains("nothing is owed");
    assertThat(chain.done(0, "admin incentives payments --epoch 2870 " + cluster("a")).out())
        .contains(",9950,0,paid by hand");
    assertThat(chain.done(0, "admin incentives status --json").json().path("owed_wei").asText())
        .isEqualTo(Tokens.wei(995).toString());
  }

  @Test
  void aClaimOfManyEpochsTakesWhatTheFundsCoverToTheRecipient() {
    chain.moveTo(FIRST.plus(54).start());
    IntStream.range(0, 54).forEach(week -> network.report(FIRST.plus(week), 1));
    chain.moveTo(FIRST.plus(55).start());
    chain.done(ADMIN, "admin incentives fund --tokens 60000");
    String withdrawal = "admin incentives emergency-withdraw --tokens 7000 --to ";
    assertThat(chain.refused(ALICE, withdrawal + address(ALICE))).contains("lacks the role");
    assertThat(chain.done(ADMIN, withdrawal + address(ORACLE)).out())
        .contains("keeps 53,000 WCT and owes 53,730 WCT. Some claims will fail");
    assertThat(network.balance(ORACLE)).isEqualTo(Tokens.wei(7_000));
    OperatorId token = network.contracts.addresses().get(IncentiveContract.TOKEN);
    assertThat(chain.refused(ALICE, "operator recipient " + token)).contains("not a wallet");
    chain.done(ALICE, "operator recipient " + address(BOB));

    assertThat(chain.done(ALICE, "operator claim").told())
        .contains("in 2 transactions", "995 WCT for performance have to wait");

    assertThat(network.balance(BOB)).isEqualTo(Tokens.wei(53 * 995));
    assertThat(network.contracts.staking().recipient(address(ALICE))).isEqualTo(address(BOB));
    chain.done(ALICE, "operator recipient " + address(ALICE));
    assertThat(network.contracts.staking().recipient(address(ALICE))).isEqualTo(address(ALICE));
  }

  @Test
  void onlyAnOperatorOfTheClusterIsRegistered() {
    String cluster = " " + cluster("a");
    String stranger = network.registration(address(99), BOB, network.key("second"));

    assertThat(chain.refused(ADMIN, stranger + cluster))
        .contains("is not an operator of the cluster");
    assertThat(chain.done(ADMIN, stranger + " --dry-run").err()).contains("is not checked");
    chain.done(ADMIN, stranger + cluster + " --force --dry-run");
    chain.done(ADMIN, network.registration(address(12), BOB, network.key("second")) + cluster);
  }

  /** Deploys a cluster whose operators have this name, and returns the options for it. */
  private String cluster(String name) {
    ClusterKey key = new ClusterKey(Bytes.fromHex("05".repeat(32)));
    NodeEndpoint node =
        new NodeEndpoint(
            SecretKey.random().peerId(), Ipv4Address.parse("127.0.0.1"), Optional.empty(), 1, 2);
    List<OperatorEntry> operators =
        IntStream.range(11, 16)
            .mapToObj(CommandChain::address)
            .map(id ->
                new OperatorEntry(
                    id,
                    new OperatorDataCodec(key)
                        .encode(new NodeOperator(id, name, List.of(node, node), List.of()))))
            .toList();
    var genesis =
        new Genesis(address(ADMIN), SettingsCodec.encode(NetworkSettings.DEFAULTS), operators);
    return "--encryption-key "
        + key.secretText()
        + " --contract-address "
        + EvmContractDeployment.deploy(
            chain.settings(), ChainSigner.of(CommandChain.key(ADMIN)), genesis);
  }

  @Test
  void theOwnerReplacesTheOracleClosesAnEpochAndRemovesAnOperator() {
    PerformanceReader performance = network.contracts.performance().orElseThrow();
    chain.moveTo(FIRST.finalAt());
    assertThat(chain.refused(ALICE, "admin incentives oracle " + address(ALICE)))
        .contains("lacks the role");
    assertThat(
            chain.refused(
                0,
                "operator registration --operator "
                    + OPERATOR
                    + " --account "
                    + OPERATOR
                    + network.key("second")))
        .contains("separate");

    assertThat(chain.done(ADMIN, "admin incentives oracle --revoke " + address(BOB)).told())
        .contains("Nothing to change", "is not an oracle");
    assertThat(chain.refused(ADMIN, "admin incentives oracle " + OperatorId.ZERO))
        .contains("zero address");
    chain.done(ADMIN, "admin incentives oracle --revoke " + address(ORACLE));
    chain.done(ADMIN, "admin incentives close-epoch --epoch 2870");
    chain.done(ADMIN, "admin incentives remove --operator " + OPERATOR);

    assertThat(
            performance.hasRole(
                IncentiveContract.PERFORMANCE_MANAGER, Role.ORACLE, address(ORACLE)))
        .isFalse();
    assertThat(performance.nextEpoch()).isEqualTo(FIRST.plus(1));
    assertThat(performance.registry().active()).isEmpty();
  }
}
