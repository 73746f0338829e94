package network.wcn.adapter.evm.incentive;

import static network.wcn.adapter.evm.incentive.IncentiveChain.ADMIN;
import static network.wcn.adapter.evm.incentive.IncentiveChain.FIRST;
import static network.wcn.adapter.evm.incentive.IncentiveChain.ORACLE;
import static network.wcn.adapter.evm.incentive.IncentiveChain.account;
import static network.wcn.adapter.evm.incentive.IncentiveChain.key;
import static network.wcn.domain.incentive.IncentiveContract.DISTRIBUTOR;
import static network.wcn.domain.incentive.IncentiveContract.PERFORMANCE_MANAGER;
import static network.wcn.domain.incentive.IncentiveContract.REGISTRY;
import static network.wcn.domain.incentive.IncentiveContract.REWARDS;
import static network.wcn.domain.incentive.IncentiveContract.STAKE_WEIGHT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.esaulpaugh.headlong.abi.Tuple;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.AcceptedReport;
import network.wcn.domain.incentive.AuditedReport;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.EpochReport;
import network.wcn.domain.incentive.IncentiveCall;
import network.wcn.domain.incentive.IncentiveContract;
import network.wcn.domain.incentive.IncentiveError;
import network.wcn.domain.incentive.IncentiveRefusal;
import network.wcn.domain.incentive.OperatorAccount;
import network.wcn.domain.incentive.OracleQuorum;
import network.wcn.domain.incentive.PenaltyRules;
import network.wcn.domain.incentive.RewardParameters;
import network.wcn.domain.incentive.Role;
import network.wcn.domain.incentive.StakeLock;
import network.wcn.domain.incentive.Tokens;
import network.wcn.harness.Extended;
import network.wcn.harness.IfStakingChanged;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What random histories do not reach: gas at the limits, roles, pauses and emergencies. */
@Extended
@IfStakingChanged
class ContractLimitsIT {
  @AutoClose private static final IncentiveChain CHAIN = new IncentiveChain();
  private static final OperatorId OWNER = account(1);
  private static final OperatorId STRANGER = account(999);
  private static final BigInteger STAKE = Tokens.wei(1_000_000);

  @BeforeEach
  void oneOperatorWithStake() {
    CHAIN.reset();
    CHAIN.fund(Tokens.wei(100_000));
    CHAIN.give(OWNER, STAKE);
    measure(ADMIN, CHAIN.registration(OWNER, OWNER, key(1)));
    measure(OWNER, new IncentiveCall.CreateLock(STAKE, FIRST.plus(103).start()));
  }

  private static IncentiveCall report(Epoch epoch, int operators) {
    return report(epoch, operators, 1);
  }

  private static IncentiveCall report(Epoch epoch, int operators, int revision) {
    return report(epoch, operators, revision, List.of());
  }

  private static IncentiveCall report(
      Epoch epoch, int operators, int revision, List<Integer> failedAuditsBps) {
    var entries =
        LongStream.rangeClosed(1, operators)
            .mapToObj(id -> new EpochReport.Entry(id, Epoch.UNITS, 59_999_999, 10_000))
            .toList();
    var accounts = List.of(OperatorAccount.of(epoch, 1, List.of()));
    return new IncentiveCall.SubmitAuditedReport(
        new AuditedReport(EpochReport.of(epoch, entries), failedAuditsBps, accounts),
        revision,
        List.of());
  }

  /**
   * Sends a call, which must leave a quarter of the limit unused, and prints its gas for the
   * manual.
   */
  private static void measure(OperatorId sender, IncentiveCall call) {
    CHAIN.send(sender, call);
    System.out.println(call.getClass().getSimpleName() + " gas " + CHAIN.lastGasUsed());
    assertThat(CHAIN.lastGasUsed()).isLessThan(IncentiveChain.MAX_GAS * 3 / 4);
  }

  private static Optional<IncentiveError> error(
      OperatorId sender, IncentiveContract contract, String signature, Object... arguments) {
    return CHAIN
        .attempt(sender, CHAIN.address(contract), Abi.call(signature, arguments))
        .map(IncentiveRefusal::error);
  }

  @Test
  void aFullRegistryIsReportedAndPaidWithinTheGasLimit() {
    for (int id = 2; id <= 256; id++) {
      CHAIN.send(ADMIN, CHAIN.registration(account(id), account(id), key(id)));
    }
    assertThat(CHAIN.attempt(ADMIN, CHAIN.registration(STRANGER, STRANGER, key(999))))
        .contains(IncentiveError.REGISTRY_FULL.with(256));
    assertThat(CHAIN.performance.registry().active()).hasSize(256);
    measure(ADMIN, new IncentiveCall.SchedulePenaltyRules(new PenaltyRules(10, 500, 2)));
    CHAIN.moveTo(FIRST.plus(52).finalAt());
    assertThat(CHAIN.attempt(ORACLE, report(FIRST, 257)))
        .contains(IncentiveError.TOO_MANY_OPERATORS.with(257));
    List<Epoch> year = IntStream.range(0, 52).mapToObj(FIRST::plus).toList();
    List<Integer> allButTheFirstFail =
        IntStream.range(0, 256).map(i -> i == 0 ? 0 : 100).boxed().toList();
    measure(ORACLE, report(FIRST, 256, 1, allButTheFirstFail));
    year.stream().skip(1).forEach(epoch -> measure(ORACLE, report(epoch, 256)));
    measure(ADMIN, new IncentiveCall.VoidReport(FIRST));
    measure(ORACLE, report(FIRST, 256, 2));
    CHAIN.moveTo(CHAIN.now() + Epoch.FINALIZATION_SECONDS);

    measure(OWNER, new IncentiveCall.ClaimMany(year));

    assertThat(CHAIN.staking.balance(OWNER)).isEqualTo(Tokens.wei(52_000));
  }

  @Test
  void aStakerWhoWasAwayForYearsIsPaidWithinTheGasLimit() {
    assertThat(
            error(
                ADMIN, STAKE_WEIGHT, "setMaxLock(uint256)", Abi.big(StakeLock.FULL_WEIGHT_SECONDS)))
        .isEmpty();
    measure(OWNER, new IncentiveCall.IncreaseUnlockTime(FIRST.plus(208).start()));
    for (int week = 156; week < 208; week++) {
      CHAIN.inject(FIRST.plus(week), Tokens.wei(1));
    }
    CHAIN.moveTo(FIRST.plus(300).start());

    for (int year = 0; year < 4; year++) {
      measure(OWNER, new IncentiveCall.ClaimStakingRewards(OWNER));
    }
    measure(OWNER, new IncentiveCall.WithdrawAll());

    assertThat(CHAIN.staking.balance(OWNER)).isEqualTo(STAKE.add(Tokens.wei(52)));
  }

  @Test
  void everydayCallsStayWithinTheGasLimit() {
    measure(ADMIN, new IncentiveCall.Approve(REWARDS, STAKE));
    measure(ADMIN, new IncentiveCall.Fund(STAKE));
    measure(ADMIN, new IncentiveCall.Approve(DISTRIBUTOR, STAKE));
    measure(ADMIN, new IncentiveCall.InjectReward(FIRST, STAKE));
    measure(ADMIN, new IncentiveCall.ScheduleParameters(RewardParameters.paying(STAKE)));
    measure(ADMIN, new IncentiveCall.SetRole(PERFORMANCE_MANAGER, Role.ORACLE, STRANGER, true));
    measure(ADMIN, new IncentiveCall.SetPaused(REWARDS, true));
    measure(ADMIN, new IncentiveCall.SetOracleQuorum(OracleQuorum.ONE));
    CHAIN.give(STRANGER, STAKE);
    measure(STRANGER, new IncentiveCall.CreatePermanentLock(STAKE, 4));
    CHAIN.moveTo(FIRST.finalAt());
    measure(ADMIN, new IncentiveCall.CloseEpochWithoutReport(FIRST));
    measure(ADMIN, new IncentiveCall.EmergencyWithdraw(ORACLE, BigInteger.ONE));
    measure(OWNER, new IncentiveCall.SetRecipient(REWARDS, ORACLE));
    measure(STRANGER, new IncentiveCall.ClaimStakingRewards(STRANGER));
    measure(STRANGER, new IncentiveCall.TriggerUnlock());
    CHAIN.moveTo(FIRST.plus(5).start());
    measure(STRANGER, new IncentiveCall.WithdrawAll());
    measure(ORACLE, report(FIRST.plus(1), 1));
    CHAIN.moveTo(FIRST.plus(6).start());
    measure(ADMIN, new IncentiveCall.RecordPayments(FIRST.plus(1), List.of(OWNER)));
  }

  @Tag("pause")
  @Test
  void aPauserStopsCallsAndOnlyTheAdminLetsThemGoOn() {
    CHAIN.moveTo(FIRST.finalAt());
    assertPauses(PERFORMANCE_MANAGER, ORACLE, report(FIRST, 1), IncentiveError.SUBMISSIONS_PAUSED);
    CHAIN.moveTo(CHAIN.performance.claimableAt(FIRST));
    assertPauses(
        REWARDS, OWNER, new IncentiveCall.ClaimMany(List.of(FIRST)), IncentiveError.REWARDS_PAUSED);
    assertPauses(
        DISTRIBUTOR, OWNER, new IncentiveCall.ClaimStakingRewards(OWNER), IncentiveError.PAUSED);
    assertPauses(
        STAKE_WEIGHT, OWNER, new IncentiveCall.ConvertToPermanent(104), IncentiveError.PAUSED);
    assertPauses(REGISTRY, ADMIN, new IncentiveCall.Remove(1), IncentiveError.PAUSED);
  }

  private static void assertPauses(
      IncentiveContract contract, OperatorId sender, IncentiveCall call, IncentiveError error) {
    var pause = new IncentiveCall.SetPaused(contract, true);
    var resume = new IncentiveCall.SetPaused(contract, false);
    assertThat(CHAIN.attempt(STRANGER, pause))
        .contains(IncentiveError.MISSING_ROLE.with(STRANGER, Role.PAUSER));
    CHAIN.send(ADMIN, new IncentiveCall.SetRole(contract, Role.PAUSER, STRANGER, true));
    CHAIN.send(STRANGER, pause);

    assertThat(CHAIN.attempt(sender, call)).contains(error.with());
    assertThat(CHAIN.attempt(STRANGER, resume))
        .contains(IncentiveError.MISSING_ROLE.with(STRANGER, Role.ADMIN));
    CHAIN.send(ADMIN, resume);
    measure(sender, call);
  }

  @Tag("roles")
  @Test
  void onlyTheAdminUpgradesAndMovesFunds() {
    assertThat(
            List.of(
                error(
                    STRANGER,
                    REWARDS,
                    "emergencyWithdraw(address,uint256)",
                    STRANGER,
                    BigInteger.ONE),
                error(
                    STRANGER, REWARDS, "upgradeToAndCall(address,bytes)", STRANGER, Bytes.empty()),
                error(STRANGER, STAKE_WEIGHT, "forceWithdrawAll(address)", OWNER),
                error(STRANGER, STAKE_WEIGHT, "setMaxLock(uint256)", BigInteger.ONE),
                error(STRANGER, DISTRIBUTOR, "kill()"),
                error(STRANGER, REWARDS, "proposeAdmin(address)", OWNER),
                error(
                    STRANGER,
                    REWARDS,
                    "recordPayments(uint64,address[])",
                    FIRST,
                    Abi.addresses(List.of(OWNER))),
                error(
                    STRANGER,
                    STAKE_WEIGHT,
                    "createLockFor(address,uint256,uint256)",
                    STRANGER,
                    STAKE,
                    STAKE),
                error(STRANGER, REGISTRY, "setMaxOperators(uint16)", 5),
                error(ORACLE, PERFORMANCE_MANAGER, "closeEpochWithoutReport(uint64)", FIRST),
                error(
                    ORACLE,
                    PERFORMANCE_MANAGER,
                    "scheduleParameters(" + CallAbi.PARAMETERS + ")",
                    CallAbi.tuple(IncentiveChain.PARAMETERS))))
        .containsOnly(Optional.of(IncentiveError.MISSING_ROLE));

    assertThat(
            error(ADMIN, REWARDS, "emergencyWithdraw(address,uint256)", STRANGER, BigInteger.ONE))
        .isEmpty();
    assertThat(error(ADMIN, STAKE_WEIGHT, "forceWithdrawAll(address)", OWNER)).isEmpty();
    assertThat(error(ADMIN, DISTRIBUTOR, "kill()")).isEmpty();
    assertThat(CHAIN.staking.balance(STRANGER)).isOne();
    assertThat(CHAIN.staking.balance(OWNER)).isEqualTo(STAKE);
    assertThat(CHAIN.staking.totalWeight()).isZero();
    assertThat(error(OWNER, DISTRIBUTOR, "claim(address)", OWNER))
        .contains(IncentiveError.CONTRACT_KILLED);
    assertThat(CHAIN.staking.unpaidWeeks(OWNER).weeks()).isEmpty();
  }

  @Test
  void anEpochClosedWithoutAReportPaysNobodyAndBlocksNoOther() {
    CHAIN.moveTo(FIRST.plus(1).finalAt());
    CHAIN.send(ADMIN, new IncentiveCall.CloseEpochWithoutReport(FIRST));
    CHAIN.send(ORACLE, report(FIRST.plus(1), 1));
    CHAIN.moveTo(CHAIN.performance.claimableAt(FIRST.plus(1)));
    assertThat(error(OWNER, REWARDS, "setRecipient(address)", STRANGER)).isEmpty();

    assertThat(CHAIN.attempt(OWNER, new IncentiveCall.ClaimMany(List.of(FIRST))))
        .contains(IncentiveError.NOTHING_TO_CLAIM.with(1, FIRST));
    CHAIN.send(OWNER, new IncentiveCall.ClaimMany(List.of(FIRST.plus(1))));
    assertThat(CHAIN.staking.balance(STRANGER)).isEqualTo(Tokens.wei(1_000));
  }

  @Test
  void aReplacementInTheLastSecondWaitsADayInWhichAGuardianVoidsIt() {
    var claim = new IncentiveCall.ClaimMany(List.of(FIRST));
    var stop = new IncentiveCall.VoidReport(FIRST);
    CHAIN.send(
        ADMIN, new IncentiveCall.SetRole(PERFORMANCE_MANAGER, Role.GUARDIAN, STRANGER, true));
    CHAIN.moveTo(FIRST.end() + AcceptedReport.TIMELY_SECONDS);
    CHAIN.send(ORACLE, report(FIRST, 1));
    assertThat(CHAIN.performance.claimableAt(FIRST)).isEqualTo(FIRST.finalAt());

    CHAIN.moveTo(FIRST.finalAt() - 1);
    CHAIN.send(ORACLE, report(FIRST, 1, 2));
    long reviewEnd = CHAIN.now() + Epoch.FINALIZATION_SECONDS;
    CHAIN.moveTo(reviewEnd - 1);
    assertThat(CHAIN.attempt(OWNER, claim))
        .contains(IncentiveError.EPOCH_NOT_FINALIZED.with(FIRST, reviewEnd));
    measure(STRANGER, stop);
    CHAIN.moveTo(reviewEnd);
    assertThat(CHAIN.attempt(OWNER, claim)).contains(IncentiveError.NO_REPORT.with(FIRST));

    CHAIN.send(ORACLE, report(FIRST, 1, 3));
    CHAIN.moveTo(reviewEnd + Epoch.FINALIZATION_SECONDS);
    assertThat(CHAIN.attempt(STRANGER, stop)).contains(IncentiveError.EPOCH_FINALIZED.with(FIRST));
    CHAIN.send(OWNER, claim);
  }

  @Test
  void aVoidedEpochThatIsClosedTakesNoReportAndKeepsTheOrder() {
    CHAIN.moveTo(FIRST.plus(1).finalAt());
    CHAIN.send(ORACLE, report(FIRST, 1));
    CHAIN.send(ORACLE, report(FIRST.plus(1), 1));
    CHAIN.send(ADMIN, new IncentiveCall.VoidReport(FIRST));

    CHAIN.send(ADMIN, new IncentiveCall.CloseEpochWithoutReport(FIRST));

    assertThat(CHAIN.attempt(ORACLE, report(FIRST, 1, 3)))
        .contains(IncentiveError.EPOCH_OUT_OF_ORDER.with(FIRST.plus(2), FIRST));
    assertThat(CHAIN.attempt(OWNER, new IncentiveCall.ClaimMany(List.of(FIRST))))
        .contains(IncentiveError.NOTHING_TO_CLAIM.with(1, FIRST));
  }

  @Test
  void theOfferOfAnAdminWhoWasRemovedCannotBeAccepted() {
    CHAIN.send(ADMIN, new IncentiveCall.SetRole(REWARDS, Role.ADMIN, OWNER, true));
    measure(OWNER, new IncentiveCall.ProposeAdmin(REWARDS, STRANGER));
    CHAIN.send(ADMIN, new IncentiveCall.SetRole(REWARDS, Role.ADMIN, OWNER, false));

    assertThat(CHAIN.attempt(STRANGER, new IncentiveCall.AcceptAdmin(REWARDS)))
        .contains(IncentiveError.MISSING_ROLE.with(OWNER, Role.ADMIN));
    assertThat(CHAIN.attempt(ORACLE, new IncentiveCall.AcceptAdmin(REWARDS)))
        .contains(IncentiveError.NOT_PENDING_ADMIN.with(ORACLE));
  }

  @Test
  void whatTheDomainCannotExpressIsRefusedToo() {
    Tuple columns =
        Tuple.from(
            BigInteger.ONE,
            BigInteger.ONE,
            BigInteger.ONE,
            new BigInteger[0],
            new long[1],
            new long[0],
            new int[0]);
    String schedule = "scheduleParameters(" + CallAbi.PARAMETERS + ")";

    assertThat(
            error(
                ORACLE,
                PERFORMANCE_MANAGER,
                "submitReport(" + CallAbi.REPORT + ",uint32)",
                columns,
                1L))
        .contains(IncentiveError.MISMATCHED_DATA_LENGTHS);
    assertThat(
            error(
                ADMIN, PERFORMANCE_MANAGER, schedule, Tuple.from(9_000, 999, 1L, 2L, STAKE, STAKE)))
        .contains(IncentiveError.INVALID_WEIGHTS);
    assertThat(
            error(
                ADMIN, PERFORMANCE_MANAGER, schedule, Tuple.from(10_000, 0, 2L, 2L, STAKE, STAKE)))
        .contains(IncentiveError.INVALID_LATENCY_BOUNDS);
  }

  @Test
  void aSignatureWhoseScalarIsNotReducedIsRefused() {
    IncentiveCall.Register good = CHAIN.registration(STRANGER, STRANGER, key(2));
    byte[] order =
        Bytes.fromHex("edd3f55c1a631258d69cf7a2def9de14" + "00".repeat(15) + "10").toArray();
    byte[] signature = good.signature().toArray();
    int carry = 0;
    for (int i = 0; i < order.length; i++) {
      int sum = Byte.toUnsignedInt(signature[32 + i]) + Byte.toUnsignedInt(order[i]) + carry;
      signature[32 + i] = (byte) sum;
      carry = sum >> 8;
    }

    assertThat(
            CHAIN.attempt(
                ADMIN,
                new IncentiveCall.Register(
                    STRANGER, STRANGER, good.key(), Bytes.wrap(signature), good.deadline())))
        .contains(IncentiveError.INVALID_SIGNATURE.with());
  }

  @Test
  void aWrongAddressIsNamed() {
    assertThatThrownBy(() -> EvmIncentiveContracts.ofRewards(CHAIN.connection, STRANGER))
        .hasMessageContaining("there is no contract at " + STRANGER);
    assertThatThrownBy(
            () -> EvmIncentiveContracts.ofRewards(CHAIN.connection, CHAIN.address(REGISTRY)))
        .hasMessageContaining("is not the expected one");
  }
}
