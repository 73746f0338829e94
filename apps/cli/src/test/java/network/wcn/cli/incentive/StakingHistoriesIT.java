package network.wcn.cli.incentive;

import static network.wcn.cli.incentive.CommandChain.ADMIN;
import static network.wcn.cli.incentive.CommandChain.address;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import network.wcn.adapter.evm.EvmConnection;
import network.wcn.adapter.evm.incentive.EvmIncentiveContracts;
import network.wcn.adapter.evm.incentive.IncentiveDeployment;
import network.wcn.domain.identity.OperatorId;
import network.wcn.harness.Extended;
import network.wcn.harness.IfStakingChanged;
import network.wcn.port.incentive.IncentiveContracts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The sums here are what WalletConnect's published contracts (0a9a726) paid for the same histories
 * on a local chain, with a checkpoint of their StakeWeight before each change.
 */
@Extended
@IfStakingChanged
class StakingHistoriesIT {
  @Test
  void fourYearsPayWhatThePublishedContractsPaid() {
    assertThat(history(1))
        .containsExactly(
            "513435821761467334248063", "473616153160065187171783", "440200025078467478580116");
  }

  @ParameterizedTest
  @EnabledIfSystemProperty(named = "wcn.long", matches = "true")
  @CsvSource({
    "2, 87384499868875044910250, 300363956622933104778482, 1476508543508191850311214",
    "3, 1130568390983324842480579, 324031156738247743175956, 472021452278427414343426",
    "4, 1128150215498192548061172, 573110926922543461589431, 18809857579263990349339",
    "5, 1572404022771394781806748, 28190496708904209098075, 389171480519701009095125"
  })
  void soDoOtherHistories(long seed, String alice, String bob, String third) {
    assertThat(history(seed)).containsExactly(alice, bob, third);
  }

  private static List<String> history(long seed) {
    try (CommandChain chain = new CommandChain();
        EvmConnection admin = chain.connect(ADMIN)) {
      OperatorId distributor =
          new IncentiveDeployment(admin, address(ADMIN), (_, _, _) -> {}).deployTestStaking();
      chain.use("--distributor-address " + distributor);
      IncentiveContracts contracts = EvmIncentiveContracts.ofDistributor(admin, distributor);
      return new StakingHistory(chain, contracts, seed, () -> {}).run();
    }
  }
}
