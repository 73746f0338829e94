package network.wcn.adapter.evm.incentive;

import static network.wcn.adapter.evm.incentive.IncentiveChain.ADMIN;
import static network.wcn.domain.incentive.IncentiveContract.PERFORMANCE_MANAGER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.esaulpaugh.headlong.abi.Tuple;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import network.wcn.domain.Bytes;
import network.wcn.domain.incentive.IncentiveCall;
import network.wcn.domain.incentive.IncentiveError;
import network.wcn.domain.incentive.OracleQuorum;
import network.wcn.domain.incentive.PenaltyRules;
import network.wcn.domain.incentive.Role;
import network.wcn.harness.Extended;
import network.wcn.harness.IfStakingChanged;
import network.wcn.harness.Seeds;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Penalties and the oracles' quorum in the performance manager. */
@Extended
@IfStakingChanged
class PenaltiesIT {
  private static final long FIRST_SEED = Seeds.first(1);
  private static final int HISTORIES = Integer.getInteger("wcn.histories", 4);
  private static final int STEPS = 120;

  @AutoClose private static final IncentiveChain chain = new IncentiveChain();

  @Test
  void theContractFollowsTheRulesOfTheDomain() {
    Set<String> outcomes = new TreeSet<>();
    for (int i = 0; i < HISTORIES; i++) {
      chain.reset();
      new PenaltyHistory(chain, FIRST_SEED + i, outcomes).run(STEPS);
    }

    assertThat(outcomes)
        .contains(
            "Contest",
            "Pardon",
            "Suspend",
            "Reinstate",
            "VoidReport",
            "TOO_FEW_ORACLES",
            "INVALID_AUDITS",
            "NO_PENALTY",
            "NO_GROUND_FOR_SUSPENSION",
            "EPOCH_FINALIZED");
  }

  @Test
  void onlyTheAdminSetsRulesAndQuorumAndReinstates() {
    for (IncentiveCall call :
        List.of(
            new IncentiveCall.SchedulePenaltyRules(PenaltyRules.OFF),
            new IncentiveCall.SetOracleQuorum(OracleQuorum.ONE),
            new IncentiveCall.Reinstate(1))) {
      assertThat(chain.attempt(IncentiveChain.ORACLE, call))
          .contains(IncentiveError.MISSING_ROLE.with(IncentiveChain.ORACLE, Role.ADMIN));
    }
  }

  @ParameterizedTest
  @CsvSource({"101,0,0", "0,10001,0", "0,1,13", "1,0,1"})
  void rulesOutOfRangeAreRefusedByContractAndDomain(int factor, int withholdAt, int suspendAfter) {
    Bytes call =
        Abi.call(
            "schedulePenaltyRules(" + CallAbi.PENALTY_RULES + ")",
            Tuple.from(factor, withholdAt, suspendAfter));

    assertThat(chain.attempt(ADMIN, chain.address(PERFORMANCE_MANAGER), call))
        .contains(IncentiveError.INVALID_PENALTY_RULES.with());
    assertThatThrownBy(() -> new PenaltyRules(factor, withholdAt, suspendAfter))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
