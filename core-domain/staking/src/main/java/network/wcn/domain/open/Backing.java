package network.wcn.domain.open;

import java.math.BigInteger;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.IncentiveError;
import network.wcn.domain.incentive.IncentiveRefusal;
import network.wcn.domain.incentive.Scores;

/**
 * The stake weight behind an operator's owner at one time, and how a reward is split between the
 * owner and its backers.
 *
 * <p>Example: the owner has a weight of 60,000 and one backer 40,000, and the commission is 10 %.
 * Of a reward of 1,000 the backer gets 360, and the owner 640.
 *
 * @param ownWeight 0 while the owner backs another account
 * @param commissionBps the owner's commission on the backers' share; empty if the owner accepts no
 *     backers
 */
public record Backing(BigInteger ownWeight, OptionalInt commissionBps, List<Backer> backers) {
  /**
   * When the list is full, a holder with more stake weight displaces the backer with the least. The
   * displaced backer returns when another one leaves.
   */
  public static final int MAX_BACKERS = 32;

  private static final BigInteger BPS = BigInteger.valueOf(Scores.MAX_BPS);

  public record Backer(OperatorId account, BigInteger weight) {}

  public Backing {
    backers = List.copyOf(backers);
  }

  public BigInteger weight() {
    return backers.stream().map(Backer::weight).reduce(ownWeight, BigInteger::add);
  }

  /** Returns a backer's share of a reward, rounded down; 0 if the account is not a backer. */
  public BigInteger partOf(OperatorId account, BigInteger reward) {
    BigInteger backersShareBps = BPS.subtract(BigInteger.valueOf(commissionBps.orElse(0)));
    return backers.stream()
        .filter(backer -> backer.account().equals(account) && backer.weight().signum() > 0)
        .map(backer ->
            reward
                .multiply(backersShareBps)
                .multiply(backer.weight())
                .divide(weight().multiply(BPS)))
        .findFirst()
        .orElse(BigInteger.ZERO);
  }

  /** Returns the reward minus the backers' shares, so that nothing is lost to rounding. */
  public BigInteger ownersPart(BigInteger reward) {
    return backers.stream()
        .map(backer -> partOf(backer.account(), reward))
        .reduce(reward, BigInteger::subtract);
  }

  /** Returns the backer that a new one would have to outweigh and replace, if the list is full. */
  public Optional<Backer> toReplace() {
    return backers.size() < MAX_BACKERS
        ? Optional.empty()
        : backers.stream().min(Comparator.comparing(Backer::weight));
  }

  /** Returns why a holder with this weight cannot back {@code owner}, whose backing this is. */
  public Optional<IncentiveRefusal> refusal(
      OperatorId owner, OperatorId holder, BigInteger weight) {
    if (owner.equals(holder)) {
      return Optional.of(IncentiveError.INVALID_ADDRESS.with(owner));
    }
    if (commissionBps.isEmpty()) {
      return Optional.of(IncentiveError.NO_BACKERS_TAKEN.with(owner));
    }
    BigInteger toExceed = toReplace().map(Backer::weight).orElse(BigInteger.ZERO);
    return weight.compareTo(toExceed) > 0
        ? Optional.empty()
        : Optional.of(IncentiveError.OUTWEIGHED_BY_BACKERS.with(weight, toExceed));
  }
}
