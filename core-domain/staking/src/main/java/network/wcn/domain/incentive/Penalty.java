package network.wcn.domain.incentive;

import java.util.Optional;

/**
 * The effect of audits on one operator's reward for an epoch. A penalty is announced with the
 * epoch's report, and becomes final with it.
 *
 * @param rules the epoch's penalty rules
 * @param failedAuditsBps the share of the operator's audits that count as failed
 * @param isContested whether the operator's owner has asked the guardian to review the penalty
 * @param isPardoned whether the guardian has lifted the penalty
 */
public record Penalty(
    Epoch epoch,
    long id,
    PenaltyRules rules,
    int failedAuditsBps,
    boolean isContested,
    boolean isPardoned) {
  /** Returns the penalty that a report announces. */
  public static Penalty announced(Epoch epoch, long id, PenaltyRules rules, int failedAuditsBps) {
    return new Penalty(
        epoch, id, rules, failedAuditsBps, /* isContested= */ false, /* isPardoned= */ false);
  }

  public boolean isWithheld() {
    return !isPardoned && rules.withholdAtBps() > 0 && failedAuditsBps >= rules.withholdAtBps();
  }

  /** Returns the share of its score that the operator loses. */
  public int lossBps() {
    if (isPardoned) {
      return 0;
    }
    return isWithheld()
        ? Scores.MAX_BPS
        : Math.min(Scores.MAX_BPS, rules.scoreFactor() * failedAuditsBps);
  }

  /** Returns what is left of a score for uptime and latency, rounded down. */
  public int applyTo(int scoreBps) {
    return scoreBps * (Scores.MAX_BPS - lossBps()) / Scores.MAX_BPS;
  }

  /**
   * Returns why the penalty cannot be contested or pardoned at {@code now}. Does not check the
   * sender.
   *
   * @param claimableAt 0 if the epoch has no report, or a voided one
   */
  public Optional<IncentiveRefusal> reviewRefusal(long claimableAt, long now) {
    return ReportRules.voidRefusal(epoch, claimableAt, now)
        .or(() -> lossBps() > 0 ? Optional.empty() : IncentiveError.NO_PENALTY.refuse(id, epoch));
  }
}
