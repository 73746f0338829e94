package network.wcn.adapter.evm.incentive;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.IncentiveContract;

/** Checks where tokens go. {@link BackingHistory} checks the exact amounts. */
final class TokenInvariants {
  private final IncentiveChain chain;
  private final Invariant.Checker checker;
  private final Map<OperatorId, BigInteger> locks = new HashMap<>();
  private BigInteger rewards;

  TokenInvariants(IncentiveChain chain, Invariant.Checker checker) {
    this.chain = chain;
    this.checker = checker;
    this.rewards = balanceOf(IncentiveContract.REWARDS);
    IntStream.range(0, RandomArguments.PARTIES).mapToObj(OpenChain::owner).forEach(this::readLock);
  }

  void after(AcceptedCall call) {
    if (call.function().contract().equals("StakeWeight")) {
      readLock(call.sender());
    }
    BigInteger locked = locks.values().stream().reduce(BigInteger.ZERO, BigInteger::add);
    checker.check(
        Invariant.STAKE_IS_NEVER_SLASHED,
        balanceOf(IncentiveContract.STAKE_WEIGHT).compareTo(locked) >= 0);

    BigInteger floor =
        rewards.subtract(
            IncentiveChain.PARAMETERS.maxReward().multiply(Abi.big(claimedEpochs(call))));
    rewards = balanceOf(IncentiveContract.REWARDS);
    checker.check(Invariant.REWARDS_ARE_LIMITED, rewards.compareTo(floor) >= 0);
  }

  private static long claimedEpochs(AcceptedCall call) {
    return switch (call.function().name()) {
      case "claim" -> 1;
      case "claimMany", "claimAsBacker" ->
          Stream.of(call.arguments().<BigInteger[]>get(0)).distinct().count();
      default -> 0;
    };
  }

  private void readLock(OperatorId account) {
    locks.put(account, chain.staking.lock(account).amount());
  }

  private BigInteger balanceOf(IncentiveContract contract) {
    return chain.staking.balance(chain.address(contract));
  }
}
