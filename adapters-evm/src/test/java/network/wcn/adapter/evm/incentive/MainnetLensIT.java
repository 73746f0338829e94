package network.wcn.adapter.evm.incentive;

import static network.wcn.adapter.evm.incentive.IncentiveChain.FIRST;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.Locale;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.Tokens;
import network.wcn.domain.incentive.UnpaidWeeks;
import network.wcn.harness.Extended;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/**
 * The lens on answers in the form of WalletConnect's contracts. The share is what those paid for
 * 500,000 WCT locked for 104 weeks, beside 250,000 locked permanently for 52.
 */
@Extended
class MainnetLensIT {
  /** Answers any call with the three words stored from the hash of its data on, and a zero word. */
  private static final String FAKE_CODE =
      "0x365f5f37365f20" + "80545f52" + "8060010154602052" + "8060020154604052" + "60805ff3";

  private static final OperatorId FAKE = IncentiveChain.account(1);
  private static final OperatorId STAKER = IncentiveChain.account(2);
  private static final BigInteger WEIGHT = new BigInteger("248803829719531044940800");
  private static final BigInteger SLOPE = WEIGHT.divide(Abi.big(104 * Epoch.WEEK_SECONDS));
  private static final BigInteger PERMANENT = new BigInteger("62200957429882767444833");

  @AutoClose private final IncentiveChain chain = new IncentiveChain();

  @Test
  void theTotalIsThatOfTheLastCheckpointBeforeTheWeek() {
    BigInteger self = new BigInteger(1, FAKE.address().toArray());
    BigInteger zero = BigInteger.ZERO;
    BigInteger start = Abi.big(FIRST.start());
    chain.rpc("anvil_setCode", FAKE.toString(), FAKE_CODE);
    answer(Abi.call("config()"), self);
    answer(Abi.call("getStakeWeight()"), self);
    answer(Abi.call("userPointEpoch(address)", STAKER), BigInteger.ONE);
    answer(
        Abi.call("userPointHistory(address,uint256)", STAKER, BigInteger.ONE),
        zero,
        zero,
        Abi.big(FIRST.start() - 900));
    answer(Abi.call("balanceOfAtTime(address,uint256)", STAKER, start), WEIGHT);
    answer(Abi.call("tokensPerWeek(uint256)", start), Tokens.wei(45_673));
    answer(Abi.call("epoch()"), Abi.big(3));
    checkpoint(1, -900, zero);
    checkpoint(2, -500, PERMANENT);
    checkpoint(3, 1, zero);
    chain.moveTo(FIRST.end());

    UnpaidWeeks unpaid = new StakingLens(chain.connection, FAKE).unpaidWeeks(STAKER);

    assertThat(unpaid.weeks())
        .extracting(UnpaidWeeks.Week::epoch)
        .containsExactly(FIRST, FIRST.plus(1));
    assertThat(unpaid.owed(chain.now())).isEqualTo("36538399999999999270461");
  }

  private void checkpoint(int index, long secondsAfterStart, BigInteger permanent) {
    answer(
        Abi.call("pointHistory(uint256)", Abi.big(index)),
        WEIGHT.subtract(SLOPE.multiply(Abi.big(secondsAfterStart))),
        SLOPE,
        Abi.big(FIRST.start() + secondsAfterStart));
    answer(Abi.call("permanentSupplyByEpoch(uint256)", Abi.big(index)), permanent);
  }

  private void answer(Bytes call, BigInteger... words) {
    BigInteger slot = new BigInteger(1, Abi.keccak(call).toArray());
    for (int i = 0; i < words.length; i++) {
      chain.rpc("anvil_setStorageAt", FAKE.toString(), hex(slot.add(Abi.big(i))), hex(words[i]));
    }
  }

  private static String hex(BigInteger word) {
    return String.format(Locale.ROOT, "0x%064x", word);
  }
}
