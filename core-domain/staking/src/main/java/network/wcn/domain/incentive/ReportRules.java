package network.wcn.domain.incentive;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides whether the performance manager accepts a report. Reports must come in epoch order,
 * without gaps. The newest may be replaced until its epoch is final; a first report is accepted
 * however late it is. A guardian may void a report until it becomes claimable, and its epoch then
 * accepts another revision at any time.
 */
public final class ReportRules {
  private final Epoch next;
  private final long lastRevision;
  private final RewardParameters parameters;
  private final Set<Long> eligible;

  /**
   * Creates the rules for the contract's current state.
   *
   * @param next the first epoch without a report
   * @param lastRevision the revision of the previous epoch's report; 0 if no report was ever
   *     accepted
   * @param parameters the parameters of the reported epoch
   * @param eligible the IDs of the operators that were registered for all of the reported epoch
   */
  public ReportRules(
      Epoch next, long lastRevision, RewardParameters parameters, Set<Long> eligible) {
    this.next = next;
    this.lastRevision = lastRevision;
    this.parameters = parameters;
    this.eligible = Set.copyOf(eligible);
  }

  /** Returns the first rule that the report breaks. Does not check the sender's role. */
  public Optional<IncentiveRefusal> refusal(EpochReport report, long revision, long now) {
    long expectedRevision = report.epoch().equals(next) ? 1 : lastRevision + 1;
    return checkShape(report)
        .or(() -> checkEpochOrder(report.epoch(), now))
        .or(() -> checkContent(report, revision, expectedRevision));
  }

  /** Like {@link #refusal}, for an epoch whose report was voided at {@code voidedRevision}. */
  public Optional<IncentiveRefusal> refusalAfterVoid(
      EpochReport report, long revision, long voidedRevision) {
    return checkShape(report).or(() -> checkContent(report, revision, voidedRevision + 1));
  }

  /**
   * Returns why an epoch's report cannot be voided at {@code now}.
   *
   * @param claimableAt 0 if the epoch has no report, or a voided one
   */
  public static Optional<IncentiveRefusal> voidRefusal(Epoch epoch, long claimableAt, long now) {
    if (claimableAt == 0) {
      return IncentiveError.NO_REPORT.refuse(epoch);
    }
    return now < claimableAt ? Optional.empty() : IncentiveError.EPOCH_FINALIZED.refuse(epoch);
  }

  private Optional<IncentiveRefusal> checkContent(
      EpochReport report, long revision, long expectedRevision) {
    return checkSorted(report.entries())
        .or(() ->
            report.entries().stream().flatMap(entry -> checkEntry(entry).stream()).findFirst())
        .or(() ->
            revision == expectedRevision
                ? Optional.empty()
                : IncentiveError.WRONG_REVISION.refuse(expectedRevision, revision));
  }

  private static Optional<IncentiveRefusal> checkShape(EpochReport report) {
    Epoch epoch = report.epoch();
    if (report.entries().isEmpty()) {
      return IncentiveError.EMPTY_REPORT.refuse();
    }
    if (report.entries().size() > EpochReport.MAX_OPERATORS) {
      return IncentiveError.TOO_MANY_OPERATORS.refuse(report.entries().size());
    }
    if (report.start() != epoch.start() || report.end() != epoch.end()) {
      return IncentiveError.INVALID_EPOCH_BOUNDARIES.refuse(epoch, report.start(), report.end());
    }
    return Optional.empty();
  }

  private Optional<IncentiveRefusal> checkEpochOrder(Epoch epoch, long now) {
    if (now < epoch.end()) {
      return IncentiveError.EPOCH_NOT_ENDED.refuse(epoch, now, epoch.end());
    }
    boolean isReplacement = lastRevision > 0 && epoch.plus(1).equals(next);
    if (isReplacement) {
      return epoch.phaseAt(now) == Epoch.Phase.FINALIZATION
          ? Optional.empty()
          : IncentiveError.EPOCH_FINALIZED.refuse(epoch);
    }
    return epoch.equals(next)
        ? Optional.empty()
        : IncentiveError.EPOCH_OUT_OF_ORDER.refuse(next, epoch);
  }

  private static Optional<IncentiveRefusal> checkSorted(List<EpochReport.Entry> entries) {
    for (int i = 1; i < entries.size(); i++) {
      if (entries.get(i).id() <= entries.get(i - 1).id()) {
        return IncentiveError.OPERATORS_NOT_SORTED.refuse(i);
      }
    }
    return Optional.empty();
  }

  private Optional<IncentiveRefusal> checkEntry(EpochReport.Entry entry) {
    long units = entry.uptimeUnits();
    long latency = entry.latencyMicros();
    if (!eligible.contains(entry.id())) {
      return IncentiveError.UNKNOWN_OPERATOR.refuse(entry.id());
    }
    if (units > Epoch.UNITS) {
      return IncentiveError.UPTIME_OUT_OF_RANGE.refuse(entry.id(), units);
    }
    if (latency > RewardParameters.MAX_LATENCY_MICROS || (units == 0 && latency != 0)) {
      return IncentiveError.LATENCY_OUT_OF_RANGE.refuse(entry.id(), latency);
    }
    int score = parameters.score(units, latency);
    return score == entry.scoreBps()
        ? Optional.empty()
        : IncentiveError.SCORE_MISMATCH.refuse(entry.id(), score, entry.scoreBps());
  }
}
