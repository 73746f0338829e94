package network.wcn.domain.incentive;

import network.wcn.domain.Checks;

/**
 * What failed audits cost, as set by the network's owner. Zero disables a penalty, and a change
 * applies from the next epoch.
 *
 * @param scoreFactor the score falls by this multiple of the share of failed audits; at most 100
 * @param withholdAtBps the share of failed audits at which the epoch's whole reward is withheld
 * @param suspendAfter the number of consecutive withheld epochs that suspends the operator; at most
 *     12
 */
public record PenaltyRules(int scoreFactor, int withholdAtBps, int suspendAfter) {
  public static final PenaltyRules OFF = new PenaltyRules(0, 0, 0);

  /** The rules of a new deployment. Without any, an operator that keeps no data is paid in full. */
  public static final PenaltyRules DEFAULT = new PenaltyRules(10, 500, 2);

  private static final int MAX_SCORE_FACTOR = 100;
  private static final int MAX_SUSPEND_AFTER = 12;

  /**
   * Checks the values.
   *
   * @throws IllegalArgumentException if one is out of range, or a suspension could never follow
   */
  public PenaltyRules {
    Checks.range("the score factor", scoreFactor, MAX_SCORE_FACTOR);
    Checks.range(
        "the share that withholds an epoch, in basis points,", withholdAtBps, Scores.MAX_BPS);
    Checks.range("the number of epochs before a suspension", suspendAfter, MAX_SUSPEND_AFTER);
    if (suspendAfter > 0 && withholdAtBps == 0) {
      throw new IllegalArgumentException(
          "suspension requires withheld epochs, so the threshold for withholding must be set too");
    }
  }

  public boolean isOn() {
    return !equals(OFF);
  }
}
