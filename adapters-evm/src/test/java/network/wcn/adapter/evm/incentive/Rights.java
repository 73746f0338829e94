package network.wcn.adapter.evm.incentive;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;

/** Who may call what in an open network. A function that is not named here needs a vote. */
final class Rights {
  private static final Map<String, Set<String>> OF_ANYONE =
      Map.of(
          "Admission", names("advance applyFor leave review"),
          "Cluster", names("completeMigration setMaintenance updateNodeOperatorData"),
          "Delegation", names("back setCommission"),
          "NodePerformanceRewards", names("claim claimAsBacker claimMany fund setRecipient"),
          "OperatorRegistry", names("rotateKey transferOperator"),
          "PerformanceManager", names("contest suspend"),
          "StakeGovernor",
              names(
                  """
                  cancel castVote castVoteBySig castVoteWithReason castVoteWithReasonAndParams
                  castVoteWithReasonAndParamsBySig execute propose queue\
                  """),
          "StakeWeight",
              names(
                  """
                  convertToPermanent createLock createPermanentLock increaseLockAmount triggerUnlock
                  increaseUnlockTime updateLock updatePermanentLock withdrawAll\
                  """),
          "StakingRewardDistributor", names("claim setRecipient"),
          "TestToken", names("approve transfer transferFrom"));

  /** In every contract, these concern only their sender. */
  private static final Set<String> HARMLESS =
      names("renounceRole onERC721Received onERC1155Received onERC1155BatchReceived");

  /**
   * A vote can do anything, and so break any promise. These are the decisions under which the
   * promises must hold.
   */
  private static final Set<String> ROUTINE_VOTES =
      names("closeEpochWithoutReport reinstate setExpelled setRules updateClusterSettings");

  private Rights() {}

  static boolean isPublic(ContractFunction function) {
    return OF_ANYONE.getOrDefault(function.contract(), Set.of()).contains(function.name());
  }

  /** Returns the account whose role allows a call. */
  static Optional<OperatorId> roleHolder(
      ContractFunction function, Bytes data, OperatorId timelock) {
    return switch (function.name()) {
      case "vouch", "submitReport", "submitAuditedReport" -> Optional.of(IncentiveChain.ORACLE);
      case "voidReport", "pardon" -> Optional.of(OpenChain.GUARDIAN);
      case "injectReward" -> Optional.of(IncentiveChain.ADMIN);
      case "setPaused" ->
          Optional.of(
              data.equals(Abi.call("setPaused(bool)", true)) ? OpenChain.GUARDIAN : timelock);
      default -> Optional.of(timelock).filter(_ -> ROUTINE_VOTES.contains(function.name()));
    };
  }

  static boolean allows(AcceptedCall call, OperatorId timelock) {
    return isPublic(call.function())
        || HARMLESS.contains(call.function().name())
        || roleHolder(call.function(), call.data(), timelock).equals(Optional.of(call.sender()));
  }

  private static Set<String> names(String words) {
    return Set.of(words.split("\\s+", -1));
  }
}
