package network.wcn.domain.incentive;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import network.wcn.domain.audit.AuditTally;

/**
 * A report with the outcome of audits. Its scores are those before penalties.
 *
 * @param failedAuditsBps for each entry, the share of its audits that count as failed; empty in an
 *     epoch without penalties
 * @param accounts what each operator served and stored. They are hashed separately, and do not
 *     affect rewards
 */
public record AuditedReport(
    EpochReport uptime, List<Integer> failedAuditsBps, List<OperatorAccount> accounts) {
  public AuditedReport {
    failedAuditsBps = List.copyOf(failedAuditsBps);
    accounts = List.copyOf(accounts);
  }

  /** Makes a report without accounts. */
  public AuditedReport(EpochReport uptime, List<Integer> failedAuditsBps) {
    this(uptime, failedAuditsBps, List.of());
  }

  /** Computes an epoch's report for these operators. Deterministic, so anyone can verify it. */
  public static AuditedReport of(
      Epoch epoch,
      Set<Long> ids,
      List<EpochSamples> oracles,
      RewardParameters parameters,
      PenaltyRules rules) {
    EpochReport uptime = OperatorUptime.report(epoch, ids, oracles, parameters);
    List<OperatorAccount> accounts =
        ids.stream().sorted().map(id -> OperatorAccount.of(epoch, id, oracles)).toList();
    if (!rules.isOn()) {
      return new AuditedReport(uptime, List.of(), accounts);
    }
    return new AuditedReport(
        uptime,
        uptime.entries().stream()
            .map(entry ->
                AuditTally.agreedFailedBps(
                    oracles.stream().map(oracle -> oracle.auditsOf(entry.id())).toList()))
            .toList(),
        accounts);
  }

  /**
   * Returns the failure rates of releases before 0.8.0, in which only oracles with audits voted.
   */
  public List<Integer> earlierFailedAuditsBps(List<EpochSamples> oracles) {
    return uptime.entries().stream()
        .limit(failedAuditsBps.size())
        .map(entry ->
            oracles.stream()
                .map(oracle -> oracle.auditsOf(entry.id()))
                .filter(tally -> tally.answered() > 0)
                .toList())
        .map(AuditTally::agreedFailedBps)
        .toList();
  }

  /** Returns the share of failed audits of an operator; 0 if the report has none. */
  public int failedAuditsBps(long id) {
    return IntStream.range(0, failedAuditsBps.size())
        .filter(index -> uptime.entries().get(index).id() == id)
        .map(failedAuditsBps::get)
        .sum();
  }

  /**
   * Returns why the contract refuses {@code failedAuditsBps}, if it does. Applies after the checks
   * of {@link ReportRules}.
   */
  public Optional<IncentiveRefusal> refusal() {
    boolean isValid =
        (failedAuditsBps.isEmpty() || failedAuditsBps.size() == uptime.entries().size())
            && failedAuditsBps.stream().allMatch(bps -> bps <= Scores.MAX_BPS);
    return isValid ? Optional.empty() : IncentiveError.INVALID_AUDITS.refuse();
  }
}
