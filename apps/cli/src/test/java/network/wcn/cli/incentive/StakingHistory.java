package network.wcn.cli.incentive;

import static network.wcn.cli.incentive.CommandChain.ALICE;
import static network.wcn.cli.incentive.CommandChain.BOB;
import static network.wcn.cli.incentive.CommandChain.FIRST;
import static network.wcn.cli.incentive.CommandChain.ORACLE;
import static network.wcn.cli.incentive.CommandChain.address;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.IncentiveCall;
import network.wcn.domain.incentive.IncentiveContract;
import network.wcn.domain.incentive.StakeLock;
import network.wcn.domain.incentive.Tokens;
import network.wcn.port.cluster.CallReceipt;
import network.wcn.port.incentive.IncentiveContracts;

/**
 * Four random years of three stakers, who use only our commands. After each claim the account must
 * have got what the commands announced, and the distributor must have nothing left for it.
 */
final class StakingHistory {
  private static final List<Integer> STAKERS = List.of(ALICE, BOB, ORACLE);
  private static final int WEEKS = 208;

  private final CommandChain chain;
  private final IncentiveContracts admin;
  private final SplittableRandom random;
  private final long seed;
  private final Runnable afterWaiting;
  private final Map<Integer, BigInteger> earned = new TreeMap<>();

  /**
   * @param afterWaiting runs whenever weeks have passed
   */
  StakingHistory(CommandChain chain, IncentiveContracts admin, long seed, Runnable afterWaiting) {
    this.chain = chain;
    this.admin = admin;
    this.random = new SplittableRandom(seed);
    this.seed = seed;
    this.afterWaiting = afterWaiting;
  }

  /** Returns the wei that each staker got in all. */
  List<String> run() {
    fund();
    STAKERS.forEach(this::changeLock);
    for (int week = 0; week < WEEKS; week += random.nextInt(1, 26)) {
      waitUntil(week);
      int staker = STAKERS.get(random.nextInt(STAKERS.size()));
      if (random.nextInt(5) == 0) {
        claim(staker);
      }
      changeLock(staker);
    }
    waitUntil(WEEKS);
    STAKERS.forEach(this::claim);
    return earned.values().stream().map(BigInteger::toString).toList();
  }

  private void fund() {
    for (int staker : STAKERS) {
      CallReceipt _ =
          admin.submit(new IncentiveCall.Transfer(address(staker), Tokens.wei(9_000_000)));
    }
    CallReceipt _ =
        admin.submit(
            new IncentiveCall.Approve(IncentiveContract.DISTRIBUTOR, Tokens.wei(99_000_000)));
    for (int week = 0; week <= WEEKS; week += random.nextInt(1, 10)) {
      BigInteger amount = Tokens.wei(random.nextInt(1, 90_000));
      CallReceipt _ = admin.submit(new IncentiveCall.InjectReward(FIRST.plus(week), amount));
    }
  }

  private void waitUntil(int week) {
    chain.moveTo(FIRST.plus(week).start() + random.nextInt(1, 500_000));
    afterWaiting.run();
  }

  private void changeLock(int staker) {
    StakeLock lock = admin.staking().lock(address(staker));
    String tokens = " --tokens " + random.nextInt(1_000, 400_000) + ".25";
    boolean isFirstChoice = random.nextBoolean();
    int weeks = List.of(4, 12, 26, 52, 104).get(random.nextInt(5));
    String command;
    if (!lock.exists()) {
      command = "lock --weeks " + weeks + tokens + (isFirstChoice ? "" : " --permanent");
    } else if (lock.isPermanent()) {
      command = isFirstChoice ? "unlock" : "extend" + tokens;
    } else if (lock.end() <= admin.now()) {
      command = "withdraw";
    } else {
      command = isFirstChoice ? "extend" + tokens : "extend --weeks 104 --permanent";
    }
    JsonNode after =
        chain.done(staker, "operator stake " + command + " --json").json().path("after");
    assertThat(after.path("end").asLong()).isEqualTo(admin.staking().lock(address(staker)).end());
  }

  private void claim(int staker) {
    OperatorId account = address(staker);
    String shown =
        chain.done(staker, "operator rewards --json").json().at("/claimable/staking_wei").asText();
    BigInteger before = admin.staking().balance(account);
    if (shown.equals("0")) {
      assertThat(chain.refused(staker, "operator claim")).contains("nothing to claim");
    } else {
      chain.done(staker, "operator claim");
    }
    BigInteger paid = admin.staking().balance(account).subtract(before);
    assertThat(paid).as("seed %d", seed).isEqualTo(shown);
    assertThat(admin.staking().claimable(account)).as("seed %d", seed).isZero();
    earned.merge(staker, paid, BigInteger::add);
  }
}
