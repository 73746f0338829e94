package network.wcn.adapter.evm.incentive;

import static network.wcn.adapter.evm.incentive.Abi.big;
import static network.wcn.domain.incentive.IncentiveContract.DISTRIBUTOR;
import static network.wcn.domain.incentive.IncentiveContract.PERFORMANCE_MANAGER;
import static network.wcn.domain.incentive.IncentiveContract.REGISTRY;
import static network.wcn.domain.incentive.IncentiveContract.REWARDS;
import static network.wcn.domain.incentive.IncentiveContract.STAKE_WEIGHT;
import static network.wcn.domain.incentive.IncentiveContract.TOKEN;

import com.esaulpaugh.headlong.abi.Tuple;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.AuditedReport;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.EpochReport;
import network.wcn.domain.incentive.IncentiveCall;
import network.wcn.domain.incentive.IncentiveContract;
import network.wcn.domain.incentive.OpenCall;
import network.wcn.domain.incentive.RewardParameters;
import network.wcn.port.incentive.IncentiveContracts.EncodedCall;

/**
 * Encodes each {@link IncentiveCall} as ABI calldata, and finds the address of its target among one
 * network's staking and rewards contracts.
 */
final class CallAbi {
  static final String PARAMETERS = "(uint16,uint16,uint32,uint32,uint128,uint128)";
  static final String PENALTY_RULES = "(uint16,uint16,uint16)";
  static final String REPORT = "(uint64,uint64,uint64,uint64[],uint32[],uint32[],uint16[])";

  private final Map<IncentiveContract, OperatorId> addresses;

  CallAbi(Map<IncentiveContract, OperatorId> addresses) {
    this.addresses = addresses;
  }

  /**
   * Returns the target contract and the calldata of {@code call}.
   *
   * @throws IllegalStateException if the call is for a contract that this network does not have
   */
  EncodedCall encode(IncentiveCall call) {
    return switch (call) {
      case IncentiveCall.StakeCall stake ->
          new EncodedCall(address(STAKE_WEIGHT), encodeStakeCall(stake));
      case IncentiveCall.RegistryCall change ->
          new EncodedCall(address(REGISTRY), encodeRegistryCall(change));
      case OpenCall open -> new OpenCallAbi(this).encode(open);
      case IncentiveCall.Approve(var spender, var amount) ->
          callTo(TOKEN, "approve(address,uint256)", address(spender), amount);
      case IncentiveCall.Transfer(var recipient, var amount) ->
          callTo(TOKEN, "transfer(address,uint256)", recipient, amount);
      case IncentiveCall.ClaimStakingRewards(var staker) ->
          callTo(DISTRIBUTOR, "claim(address)", staker);
      case IncentiveCall.InjectReward(var week, var amount) ->
          callTo(DISTRIBUTOR, "injectReward(uint256,uint256)", big(week.start()), amount);
      case IncentiveCall.SubmitReport(var report, long revision) ->
          callTo(
              PERFORMANCE_MANAGER, "submitReport(" + REPORT + ",uint32)", tuple(report), revision);
      case IncentiveCall.SubmitAuditedReport(var report, long revision, var signatures) ->
          callTo(
              PERFORMANCE_MANAGER,
              "submitAuditedReport(" + REPORT + ",uint16[],bytes32,uint32,bytes[])",
              tuple(report.uptime()),
              failedAudits(report),
              Digests.hashAccounts(report),
              revision,
              signatures.stream().map(Bytes::toArray).toArray(byte[][]::new));
      case IncentiveCall.SetOracleQuorum(var quorum) ->
          callTo(PERFORMANCE_MANAGER, "setRequiredOracles(uint8)", quorum.required());
      case IncentiveCall.SchedulePenaltyRules(var rules) ->
          callTo(
              PERFORMANCE_MANAGER,
              "schedulePenaltyRules(" + PENALTY_RULES + ")",
              Tuple.from(rules.scoreFactor(), rules.withholdAtBps(), rules.suspendAfter()));
      case IncentiveCall.Contest(var epoch, long id, var reason) ->
          callTo(PERFORMANCE_MANAGER, "contest(uint64,uint64,string)", epoch, big(id), reason);
      case IncentiveCall.Pardon(var epoch, long id) ->
          callTo(PERFORMANCE_MANAGER, "pardon(uint64,uint64)", epoch, big(id));
      case IncentiveCall.Suspend(long id, var last) ->
          callTo(PERFORMANCE_MANAGER, "suspend(uint64,uint64)", big(id), last);
      case IncentiveCall.Reinstate(long id) ->
          callTo(PERFORMANCE_MANAGER, "reinstate(uint64)", big(id));
      case IncentiveCall.CloseEpochWithoutReport(var epoch) ->
          callTo(PERFORMANCE_MANAGER, "closeEpochWithoutReport(uint64)", epoch);
      case IncentiveCall.ScheduleParameters(var parameters) ->
          callTo(PERFORMANCE_MANAGER, "scheduleParameters(" + PARAMETERS + ")", tuple(parameters));
      case IncentiveCall.ClaimMany(var epochs) ->
          callTo(
              REWARDS,
              "claimMany(uint64[])",
              (Object) bigs(epochs.stream().mapToLong(Epoch::number)));
      case IncentiveCall.Fund(var amount) -> callTo(REWARDS, "fund(uint256)", amount);
      case IncentiveCall.VoidReport(var epoch) ->
          callTo(PERFORMANCE_MANAGER, "voidReport(uint64)", epoch);
      case IncentiveCall.RecordPayments(var epoch, var owners) ->
          callTo(REWARDS, "recordPayments(uint64,address[])", epoch, Abi.addresses(owners));
      case IncentiveCall.EmergencyWithdraw(var recipient, var amount) ->
          callTo(REWARDS, "emergencyWithdraw(address,uint256)", recipient, amount);
      case IncentiveCall.SetRecipient(var contract, var recipient) ->
          callTo(contract, "setRecipient(address)", recipient);
      case IncentiveCall.ProposeAdmin(var contract, var account) ->
          callTo(contract, "proposeAdmin(address)", account);
      case IncentiveCall.AcceptAdmin(var contract) -> callTo(contract, "acceptAdmin()");
      case IncentiveCall.Upgrade(var contract, var code) ->
          callTo(contract, "upgradeToAndCall(address,bytes)", code, Bytes.empty());
      case IncentiveCall.SetPaused(var contract, boolean isPaused) ->
          callTo(contract, "setPaused(bool)", isPaused);
      case IncentiveCall.SetRole(var contract, var role, var account, boolean isGranted) ->
          callTo(
              contract,
              (isGranted ? "grantRole" : "revokeRole") + "(bytes32,address)",
              role.id(),
              account);
    };
  }

  private static Bytes encodeStakeCall(IncentiveCall.StakeCall call) {
    return switch (call) {
      case IncentiveCall.CreateLock(var amount, long time) ->
          Abi.call("createLock(uint256,uint256)", amount, big(time));
      case IncentiveCall.CreatePermanentLock(var amount, int weeks) ->
          Abi.call("createPermanentLock(uint256,uint256)", amount, seconds(weeks));
      case IncentiveCall.IncreaseLockAmount(var amount) ->
          Abi.call("increaseLockAmount(uint256)", amount);
      case IncentiveCall.IncreaseUnlockTime(long time) ->
          Abi.call("increaseUnlockTime(uint256)", big(time));
      case IncentiveCall.UpdateLock(var amount, long time) ->
          Abi.call("updateLock(uint256,uint256)", amount, big(time));
      case IncentiveCall.UpdatePermanentLock(var amount, int weeks) ->
          Abi.call("updatePermanentLock(uint256,uint256)", amount, seconds(weeks));
      case IncentiveCall.ConvertToPermanent(int weeks) ->
          Abi.call("convertToPermanent(uint256)", seconds(weeks));
      case IncentiveCall.TriggerUnlock _ -> Abi.call("triggerUnlock()");
      case IncentiveCall.WithdrawAll _ -> Abi.call("withdrawAll()");
    };
  }

  private static Bytes encodeRegistryCall(IncentiveCall.RegistryCall call) {
    return switch (call) {
      case IncentiveCall.Register(var address, var owner, var key, var signature, long deadline) ->
          Abi.call(
              "register(address,address,bytes32,bytes,uint256)",
              address,
              owner,
              key,
              signature,
              big(deadline));
      case IncentiveCall.RotateKey(long id, var key, var byCurrent, var byNew, long deadline) ->
          Abi.call(
              "rotateKey(uint64,bytes32,bytes,bytes,uint256)",
              big(id),
              key,
              byCurrent,
              byNew,
              big(deadline));
      case IncentiveCall.TransferOperator(
              long id,
              var owner,
              var byKey,
              var byOwner,
              long deadline) ->
          Abi.call(
              "transferOperator(uint64,address,bytes,bytes,uint256)",
              big(id),
              owner,
              byKey,
              byOwner,
              big(deadline));
      case IncentiveCall.Remove(long id) -> Abi.call("remove(uint64)", big(id));
    };
  }

  static Tuple tuple(RewardParameters parameters) {
    return Tuple.from(
        parameters.uptimeWeightBps(),
        parameters.latencyWeightBps(),
        parameters.minLatencyMicros(),
        parameters.maxLatencyMicros(),
        parameters.maxReward(),
        parameters.minStakeWeight());
  }

  static Tuple tuple(EpochReport report) {
    List<EpochReport.Entry> entries = report.entries();
    return Tuple.from(
        big(report.epoch().number()),
        big(report.start()),
        big(report.end()),
        bigs(entries.stream().mapToLong(EpochReport.Entry::id)),
        entries.stream().mapToLong(EpochReport.Entry::uptimeUnits).toArray(),
        entries.stream().mapToLong(EpochReport.Entry::latencyMicros).toArray(),
        entries.stream().mapToInt(EpochReport.Entry::scoreBps).toArray());
  }

  static int[] failedAudits(AuditedReport report) {
    return report.failedAuditsBps().stream().mapToInt(bps -> bps).toArray();
  }

  static BigInteger[] bigs(LongStream numbers) {
    return numbers.mapToObj(Abi::big).toArray(BigInteger[]::new);
  }

  private static BigInteger seconds(int weeks) {
    return big(weeks * Epoch.WEEK_SECONDS);
  }

  EncodedCall callTo(IncentiveContract contract, String signature, Object... arguments) {
    return new EncodedCall(address(contract), Abi.call(signature, arguments));
  }

  Map<IncentiveContract, OperatorId> addresses() {
    return addresses;
  }

  OperatorId address(IncentiveContract contract) {
    OperatorId address = addresses.get(contract);
    if (address == null) {
      throw new IllegalStateException("this network has no contract " + contract.label());
    }
    return address;
  }
}
