package network.wcn.app.oracle.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.base.command.Output;
import network.wcn.domain.Bytes;
import network.wcn.domain.incentive.AcceptedReport;
import network.wcn.domain.incentive.AuditedReport;
import network.wcn.domain.incentive.EpochReport;
import network.wcn.domain.incentive.Scores;

/**
 * Prints a computed report, and compares its hash with the chain's.
 *
 * @param followsEarlierRules whether only the rules of an earlier release give this report. A
 *     single oracle can move the result under those, and the chain does not say which release sent
 *     it
 * @param observedPercent how much of the epoch the samples cover
 * @param minObservedPercent below this, an oracle sends no report
 */
record ReportOutput(
    AuditedReport audited,
    Bytes hash,
    boolean followsEarlierRules,
    int observedPercent,
    int minObservedPercent,
    Signers signers,
    Optional<AcceptedReport> accepted,
    boolean isVoided) {
  /** Prints the report, and returns the exit status. */
  int print(Output output) {
    EpochReport report = audited.uptime();
    Optional<Boolean> matches = accepted.map(onChain -> onChain.hash().equals(hash));
    List<String> lines =
        new ArrayList<>(
            List.of(
                "Epoch " + report.epoch(),
                "operator  units up  latency ms     score  failed audits"));
    List<JsonObject> entries = new ArrayList<>();
    for (EpochReport.Entry entry : report.entries()) {
      lines.add(
          String.format(
              Locale.ROOT,
              "%8d  %8d  %10.1f  %8s  %13s",
              entry.id(),
              entry.uptimeUnits(),
              entry.latencyMicros() / 1e3,
              Scores.percent(entry.scoreBps()),
              audited.failedAuditsBps().isEmpty()
                  ? "-"
                  : Scores.percent(audited.failedAuditsBps(entry.id()))));
      entries.add(
          new JsonObject()
              .put("id", entry.id())
              .put("uptime_units", entry.uptimeUnits())
              .put("latency_micros", entry.latencyMicros())
              .put("score_bps", entry.scoreBps())
              .put("failed_audits_bps", audited.failedAuditsBps(entry.id())));
    }
    Optional<String> chainHash = accepted.map(onChain -> "0x" + onChain.hash().toHex());
    lines.add(signers.line());
    lines.add("Observed: " + observedPercent + " % of the epoch");
    lines.add("Hash: 0x" + hash.toHex());
    lines.add(
        matches
            .map(isEqual ->
                isEqual
                    ? "The chain has the same hash."
                    : "The chain has a DIFFERENT hash: " + chainHash.orElseThrow())
            .orElse("The chain has no report of this epoch yet."));
    if (followsEarlierRules) {
      lines.add(
          "WARNING: only the rules of an earlier release give this report, and they pay for"
              + " unobserved time or let one oracle decide a latency or a penalty. The report is wrong unless such a release sent it.");
    }
    boolean isObservedEnough = observedPercent >= minObservedPercent;
    if (!isObservedEnough) {
      lines.add(
          "TOO LITTLE was observed: a report needs %d %%, unless the owner has decided to pay by these samples (ORACLE_MIN_OBSERVED_PERCENT)."
              .formatted(minObservedPercent));
    }
    if (isVoided) {
      lines.add("The report of this epoch was voided.");
    }
    output.answer(
        String.join("\n", lines),
        new JsonObject()
            .put("epoch", report.epoch().number())
            .put("operators", entries)
            .put("oracles", signers.oracleCount())
            .put("signers", signers.peerIds())
            .put("hash", "0x" + hash.toHex())
            .put("chain_hash", chainHash)
            .put("matches", matches)
            .put("observed_percent", observedPercent)
            .put("observed_enough", isObservedEnough)
            .put("earlier_rules", followsEarlierRules)
            .put("voided", isVoided));
    return matches.orElse(true) && isObservedEnough ? ExitStatus.DONE : ExitStatus.FAILED;
  }
}
