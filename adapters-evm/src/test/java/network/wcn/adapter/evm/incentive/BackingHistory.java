package network.wcn.adapter.evm.incentive;

import static network.wcn.adapter.evm.incentive.IncentiveChain.account;
import static network.wcn.adapter.evm.incentive.OpenChain.FOUNDERS;
import static network.wcn.adapter.evm.incentive.OpenChain.owner;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.Claim;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.IncentiveCall;
import network.wcn.domain.incentive.IncentiveContract;
import network.wcn.domain.incentive.IncentiveError;
import network.wcn.domain.incentive.IncentiveRefusal;
import network.wcn.domain.incentive.OpenCall;
import network.wcn.domain.incentive.Tokens;
import network.wcn.domain.open.Backing;

/**
 * Lets accounts lock, back each other and claim by a seed. It keeps its own books of who backs
 * whom, and holds weights and payments against them.
 */
final class BackingHistory {
  private static final int PARTIES = 9;

  private final OpenChain open;
  private final IncentiveChain chain;
  private final SplittableRandom random;
  private final Set<String> outcomes;
  private final Map<OperatorId, NavigableMap<Long, OperatorId>> backed = new HashMap<>();
  private final Map<OperatorId, NavigableMap<Long, Integer>> commissions = new HashMap<>();
  private final Set<List<Object>> paid = new HashSet<>();
  private final List<OperatorId> accounts =
      IntStream.range(0, PARTIES).mapToObj(OpenChain::owner).toList();

  BackingHistory(OpenChain open, long seed, Set<String> outcomes) {
    this.open = open;
    this.chain = open.chain;
    this.random = new SplittableRandom(seed);
    this.outcomes = outcomes;
  }

  /** Returns what holds for an account from which epoch on. */
  private static <T> NavigableMap<Long, T> history(
      Map<OperatorId, NavigableMap<Long, T>> books, OperatorId account) {
    return books.computeIfAbsent(account, _ -> new TreeMap<>());
  }

  void run(int steps) {
    for (int i = 0; i < steps; i++) {
      OperatorId sender = anyone();
      switch (random.nextInt(14)) {
        case 0, 1 -> lock(sender);
        case 2, 3 ->
            setCommission(
                sender,
                random.nextInt(4) == 0 ? random.nextInt(3) * 10_000 : random.nextInt(10_001));
        case 4, 5, 6 ->
            back(
                sender,
                random.nextInt(8) == 0 ? OperatorId.ZERO : owner(random.nextInt(FOUNDERS + 1)));
        case 7, 8 -> {
          open.skip(Duration.ofHours(random.nextInt(1, 200)));
          open.report(_ -> random.nextInt(Epoch.UNITS + 1), _ -> 0);
        }
        case 9 -> eachWeightCountsOnce(chain.now() + random.nextLong(-3, 3) * Epoch.WEEK_SECONDS);
        default ->
            claim(sender, Epoch.at(chain.now()).plus(-random.nextInt(1, 4)), random.nextBoolean());
      }
    }
  }

  private OperatorId anyone() {
    return accounts.get(random.nextInt(PARTIES));
  }

  private void lock(OperatorId holder) {
    BigInteger tokens =
        Tokens.wei(random.nextInt(1, 400_000)).add(BigInteger.valueOf(random.nextInt(1_000)));
    chain.give(holder, tokens);
    long end = chain.now() + random.nextInt(2, 104) * Epoch.WEEK_SECONDS;
    Optional<IncentiveRefusal> _ = chain.attempt(holder, new IncentiveCall.CreateLock(tokens, end));
  }

  private void setCommission(OperatorId owner, int bps) {
    Optional<IncentiveRefusal> refusal =
        Optional.of(IncentiveError.INVALID_COMMISSION.with(bps)).filter(_ -> bps > 10_000);
    if (expect(owner, new OpenCall.SetCommission(bps), refusal)) {
      NavigableMap<Long, Integer> own = history(commissions, owner);
      own.put(Epoch.at(chain.now()).number() + (own.isEmpty() ? 1 : 2), bps);
    }
  }

  private void back(OperatorId holder, OperatorId owner) {
    Epoch next = Epoch.at(chain.now()).plus(1);
    Optional<IncentiveRefusal> refusal = Optional.empty();
    if (owner.equals(backedIn(holder, next))) {
      refusal = Optional.of(IncentiveError.UNCHANGED_STATE.with());
    } else if (!owner.isZero()) {
      refusal =
          backing(owner, next.start())
              .refusal(owner, holder, chain.staking.weightAt(holder, next.start()));
    }
    if (expect(holder, new OpenCall.Back(owner), refusal)) {
      history(backed, holder).put(next.number(), owner);
    }
  }

  private OperatorId backedIn(OperatorId holder, Epoch epoch) {
    Map.Entry<Long, OperatorId> newest = history(backed, holder).floorEntry(epoch.number());
    return newest == null ? OperatorId.ZERO : newest.getValue();
  }

  private Backing backing(OperatorId owner, long time) {
    Epoch epoch = Epoch.at(time);
    Map.Entry<Long, Integer> commission = history(commissions, owner).floorEntry(epoch.number());
    return new Backing(
        backedIn(owner, epoch).isZero() ? chain.staking.weightAt(owner, time) : BigInteger.ZERO,
        commission == null ? OptionalInt.empty() : OptionalInt.of(commission.getValue()),
        accounts.stream()
            .filter(holder -> backedIn(holder, epoch).equals(owner))
            .map(holder -> new Backing.Backer(holder, chain.staking.weightAt(holder, time)))
            .toList());
  }

  private void eachWeightCountsOnce(long time) {
    BigInteger counted = BigInteger.ZERO;
    BigInteger staked = BigInteger.ZERO;
    for (OperatorId account : accounts) {
      Backing onChain = open.network.backing(account, time);
      assertThat(onChain)
          .usingRecursiveComparison()
          .ignoringCollectionOrder()
          .isEqualTo(backing(account, time));
      counted = counted.add(onChain.weight());
      staked = staked.add(chain.staking.weightAt(account, time));
    }
    assertThat(counted).isEqualTo(staked);
  }

  private void claim(OperatorId sender, Epoch epoch, boolean isBacker) {
    OperatorId owner = isBacker ? backedIn(sender, epoch) : sender;
    IncentiveCall call =
        isBacker
            ? new OpenCall.ClaimAsBacker(List.of(epoch))
            : new IncentiveCall.ClaimMany(List.of(epoch));
    if (owner.isZero()) {
      boolean _ = expect(sender, call, Optional.of(IncentiveError.NOT_BACKER.with(sender, epoch)));
      return;
    }
    Backing backing = backing(owner, epoch.start());
    Claim claim = chain.performance.claims(owner, epoch, epoch.plus(1)).getFirst();
    assertThat(claim.stakeWeight()).isEqualTo(backing.weight());
    assertThat(claim.isPaid()).isEqualTo(paid.contains(List.of(owner, epoch)));
    OperatorId rewards = chain.address(IncentiveContract.REWARDS);
    Map<OperatorId, BigInteger> expected = balances(rewards);
    if (expect(sender, call, claim.refusal(chain.now()))) {
      paid.add(List.of(owner, epoch));
      accounts.forEach(account ->
          expected.merge(account, backing.partOf(account, claim.amount()), BigInteger::add));
      expected.merge(owner, backing.ownersPart(claim.amount()), BigInteger::add);
      expected.merge(rewards, claim.amount(), BigInteger::subtract);
      outcomes.add(
          backing.ownersPart(claim.amount()).equals(claim.amount())
              ? "PaidAlone"
              : "PaidWithBackers");
      assertThat(balances(rewards)).isEqualTo(expected);
    }
  }

  private Map<OperatorId, BigInteger> balances(OperatorId rewards) {
    return Stream.concat(accounts.stream(), Stream.of(rewards))
        .collect(
            Collectors.toMap(
                account -> account, chain.staking::balance, (first, _) -> first, HashMap::new));
  }

  /** Returns whether the call was made. */
  private boolean expect(
      OperatorId sender, IncentiveCall call, Optional<IncentiveRefusal> expected) {
    assertThat(chain.attempt(sender, call)).as("%s", call).isEqualTo(expected);
    outcomes.add(
        expected.map(refusal -> refusal.error().name()).orElse(call.getClass().getSimpleName()));
    return expected.isEmpty();
  }
}
