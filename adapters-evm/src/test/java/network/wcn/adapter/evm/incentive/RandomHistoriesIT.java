package network.wcn.adapter.evm.incentive;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.TreeSet;
import network.wcn.harness.Extended;
import network.wcn.harness.IfStakingChanged;
import network.wcn.harness.Seeds;
import org.junit.jupiter.api.Test;

/** The domain and the contracts give the same verdict, error and amount for every call. */
@Extended
@IfStakingChanged
class RandomHistoriesIT {
  private static final long FIRST_SEED = Seeds.first(1);
  private static final int HISTORIES = Integer.getInteger("wcn.histories", 8);
  private static final int STEPS = 200;

  @Test
  void theContractsFollowTheRulesOfTheDomain() {
    Set<String> outcomes = new TreeSet<>();
    try (IncentiveChain chain = new IncentiveChain()) {
      for (int i = 0; i < HISTORIES; i++) {
        chain.reset();
        new RandomHistory(chain, FIRST_SEED + i, outcomes).run(STEPS);
      }
    }
    System.out.println(outcomes);
    assertThat(outcomes)
        .contains(
            "ClaimMany",
            "VoidReport",
            "RecordPayments",
            "ALREADY_CLAIMED",
            "INSUFFICIENT_STAKE_WEIGHT",
            "EPOCH_FINALIZED",
            "RotateKey",
            "TransferOperator",
            "WithdrawAll",
            "TriggerUnlock");
  }
}
