package network.wcn.domain.audit;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.wcn.domain.Checks;

/**
 * The results of one oracle's audits of one operator over some period.
 *
 * <p>The rules tolerate one other operator being Byzantine, so the failures that the most frequent
 * suspect could have caused do not count. If the audited operator is honest, the Byzantine one is a
 * suspect in all of its failures, and none remain.
 *
 * @param answered how many audits the operator answered, correctly or not
 * @param failuresBySuspect for the slot of another operator, how many failures it could have caused
 * @param examples the newest failures, oldest first
 */
public record AuditTally(
    int answered, int failed, Map<Integer, Integer> failuresBySuspect, List<FailedAudit> examples) {
  public static final AuditTally NONE = new AuditTally(0, 0, Map.of(), List.of());
  public static final AuditTally PASSED =
      new AuditTally(/* answered= */ 1, /* failed= */ 0, Map.of(), List.of());
  public static final int MAX_EXAMPLES = 5;

  /**
   * The minimum denominator of the failure rate, so that one failure in a short week is not 100 %.
   */
  private static final int MIN_AUDITS = 100;

  private static final int MAX_BPS = 10_000;

  /** With fewer oracles, there is no minority to outvote. */
  private static final int MIN_ORACLES_FOR_MAJORITY = 3;

  /**
   * Checks the counts.
   *
   * @throws IllegalArgumentException if they contradict each other
   */
  public AuditTally {
    Checks.range("the number of failed audits", failed, answered);
    failuresBySuspect
        .values()
        .forEach(count -> Checks.range("a suspect's number of failures", count, failed));
    Checks.range("the number of examples", examples.size(), Math.min(failed, MAX_EXAMPLES));
    failuresBySuspect = Map.copyOf(failuresBySuspect);
    examples = List.copyOf(examples);
  }

  /**
   * Returns the tally of one audit that failed at {@code askedAt}, {@code ageSeconds} after its
   * write.
   */
  public static AuditTally of(Audit audit, Audit.Failure failure, long ageSeconds, long askedAt) {
    return new AuditTally(
        /* answered= */ 1,
        /* failed= */ 1,
        failure.suspects().stream().collect(Collectors.toMap(slot -> slot, unused -> 1)),
        List.of(
            new FailedAudit(
                failure.fault(),
                audit.write().namespace(),
                audit.write().key(),
                askedAt - ageSeconds,
                askedAt)));
  }

  /** Returns these audits and {@code later} ones together. */
  public AuditTally plus(AuditTally later) {
    Map<Integer, Integer> bySuspect = new HashMap<>(failuresBySuspect);
    later.failuresBySuspect.forEach((slot, count) -> bySuspect.merge(slot, count, Math::addExact));
    List<FailedAudit> all = Stream.concat(examples.stream(), later.examples.stream()).toList();
    return new AuditTally(
        Math.addExact(answered, later.answered),
        failed + later.failed,
        bySuspect,
        all.subList(Math.max(0, all.size() - MAX_EXAMPLES), all.size()));
  }

  /** Returns how many failures no single other operator can have caused. */
  public int counted() {
    return failed - failuresBySuspect.values().stream().mapToInt(count -> count).max().orElse(0);
  }

  /** Returns the share of audits that count as failed, in basis points, rounded up. */
  public int failedBps() {
    return (int) Math.ceilDiv((long) counted() * MAX_BPS, Math.max(answered, MIN_AUDITS));
  }

  /**
   * Returns the lower median of the oracles' failure rates: the highest rate that more than half of
   * them reached. An oracle without any answered audit has seen no failure, but does not vote if
   * there are only two.
   */
  public static int agreedFailedBps(List<AuditTally> oracles) {
    List<Integer> shares =
        oracles.stream()
            .filter(tally -> tally.answered > 0 || oracles.size() >= MIN_ORACLES_FOR_MAJORITY)
            .map(AuditTally::failedBps)
            .sorted()
            .toList();
    return shares.isEmpty() ? 0 : shares.get((shares.size() - 1) / 2);
  }
}
