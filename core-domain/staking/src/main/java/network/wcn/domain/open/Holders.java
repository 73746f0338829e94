package network.wcn.domain.open;

import java.util.Map;
import java.util.Set;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.AdmissionRules;

/**
 * The state that keeps an open network from moving data to operators that may not hold it reliably.
 *
 * @param unproven the members that have not yet completed an epoch with the minimum score and no
 *     failed audit. Founders are proven, and a later bad epoch does not make a member unproven
 *     again.
 * @param awaitsReport whether a member was removed for its stake, its score or a suspension in an
 *     epoch that has no final report yet
 * @param exitSince for each member, the end of its grace period minus one probation. That is when
 *     its exit reason was recorded, unless the contract has shortened or extended the period
 */
public record Holders(
    Set<OperatorId> unproven, boolean awaitsReport, Map<OperatorId, Long> exitSince) {
  /** The largest number of members that is a minority of every shard's replicas. */
  public static final int MINORITY = 2;

  public Holders {
    unproven = Set.copyOf(unproven);
    exitSince = Map.copyOf(exitSince);
  }

  /**
   * Returns how many members may be unproven at once. A newcomer needs two epochs to become proven.
   */
  public static int maxUnproven(AdmissionRules rules) {
    return MINORITY * Math.max(1, rules.newcomersPerEpoch());
  }

  public boolean isProven(Standing member) {
    return !unproven.contains(member.address());
  }

  /**
   * Returns the end of the grace period in which a member can still clear its recorded exit reason.
   */
  public long graceEnd(Standing member, AdmissionRules rules) {
    return exitSince.getOrDefault(member.address(), 0L) + rules.probation().toSeconds();
  }
}
