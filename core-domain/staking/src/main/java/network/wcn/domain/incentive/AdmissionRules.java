package network.wcn.domain.incentive;

import java.time.Duration;
import network.wcn.domain.Checks;

/**
 * How an open network admits and removes operators.
 *
 * @param probation how long the oracles watch a candidate, and the grace period of a member that is
 *     due for removal: a minute to 30 days
 * @param deadline how long a migration may take, and how long maintenance may delay one: an hour to
 *     30 days
 * @param newcomersPerEpoch at most 16; 0 admits only those needed to keep the network's minimum
 *     size
 * @param minScoreBps a member that scores below this in two consecutive epochs is removed
 */
public record AdmissionRules(
    Duration probation, Duration deadline, int newcomersPerEpoch, int minScoreBps) {
  private static final int MAX_NEWCOMERS = 16;

  /**
   * The defaults. With one newcomer per epoch, unproven members are a minority of every shard's
   * replicas.
   */
  public static final AdmissionRules DEFAULTS =
      new AdmissionRules(
          Duration.ofDays(3),
          Duration.ofDays(3),
          /* newcomersPerEpoch= */ 1,
          /* minScoreBps= */ 5_000);

  public AdmissionRules {
    Periods.check("a probation", probation, Duration.ofMinutes(1));
    Periods.check("a deadline", deadline, Duration.ofHours(1));
    Checks.range("the number of newcomers in an epoch", newcomersPerEpoch, MAX_NEWCOMERS);
    Checks.range("the minimum score in basis points", minScoreBps, Scores.MAX_BPS);
  }
}
