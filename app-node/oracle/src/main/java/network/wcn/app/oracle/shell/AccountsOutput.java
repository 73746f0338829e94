package network.wcn.app.oracle.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.base.command.Output;
import network.wcn.domain.Bytes;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.OperatorAccount;
import network.wcn.domain.incentive.OwnWord;

/**
 * Prints an epoch's computed accounts, and compares their hash with the chain's.
 *
 * @param chainHash empty if the chain has no report with accounts
 */
record AccountsOutput(
    Epoch epoch,
    List<OperatorAccount> accounts,
    Signers signers,
    Bytes hash,
    Optional<Bytes> chainHash,
    boolean isVoided) {
  private static final String ROW = "%8s | %9s  %13s  %13s | %15s  %15s  %12s  %5s  %8s";
  private static final String UNKNOWN = "-";
  private static final double SECONDS_PER_HOUR = 3_600;
  private static final double BYTES_PER_MB = 1e6;

  /** Prints the accounts, and returns the exit status. */
  int print(Output output) {
    Optional<Boolean> matches = chainHash.map(hash::equals);
    List<String> lines = new ArrayList<>();
    lines.add("Epoch " + epoch);
    lines.add(
        "%8s | %-39s | %s"
            .formatted("", "audited by the oracles", "self-reported; does not affect rewards"));
    lines.add(
        ROW.formatted(
            "operator",
            "hours up",
            "audits passed",
            "audits failed",
            "reads",
            "writes",
            "stored MB",
            "hours",
            "rejected"));
    accounts.forEach(account -> lines.add(row(account)));
    lines.add(signers.line());
    lines.add("Hash: " + hex(hash));
    lines.add(
        matches
            .map(isEqual ->
                isEqual
                    ? "The chain has the same hash."
                    : "The chain has a DIFFERENT hash: " + hex(chainHash.orElseThrow()))
            .orElse("The chain has no accounts of this epoch, so these were not compared."));
    if (isVoided) {
      lines.add("The report of this epoch was voided.");
    }
    output.answer(
        String.join("\n", lines),
        new JsonObject()
            .put("epoch", epoch.number())
            .put("operators", accounts.stream().map(AccountsOutput::json).toList())
            .put("oracles", signers.oracleCount())
            .put("signers", signers.peerIds())
            .put("hash", hex(hash))
            .put("chain_hash", chainHash.map(AccountsOutput::hex))
            .put("matches", matches)
            .put("voided", isVoided));
    return matches.orElse(true) ? ExitStatus.DONE : ExitStatus.FAILED;
  }

  private static String row(OperatorAccount account) {
    OperatorAccount.Audited audited = account.audited();
    OwnWord reported = account.ownWord();
    boolean isKnown = reported.hours() > 0;
    return ROW.formatted(
        account.id(),
        String.format(Locale.ROOT, "%.2f", audited.secondsServed() / SECONDS_PER_HOUR),
        grouped(audited.auditsPassed()),
        grouped(audited.auditsFailed()),
        isKnown ? grouped(reported.reads()) : UNKNOWN,
        isKnown ? grouped(reported.writes()) : UNKNOWN,
        isKnown
            ? String.format(Locale.ROOT, "%,.1f", reported.meanStoredBytes() / BYTES_PER_MB)
            : UNKNOWN,
        reported.hours(),
        reported.rejectedReadings());
  }

  private static JsonObject json(OperatorAccount account) {
    OperatorAccount.Audited audited = account.audited();
    OwnWord reported = account.ownWord();
    JsonObject ownWord = new JsonObject();
    if (reported.hours() > 0) {
      ownWord
          .put("reads", reported.reads())
          .put("writes", reported.writes())
          .put("mean_stored_bytes", reported.meanStoredBytes());
    }
    return new JsonObject()
        .put("id", account.id())
        .put(
            "audited",
            new JsonObject()
                .put("seconds_served", audited.secondsServed())
                .put("audits_passed", audited.auditsPassed())
                .put("audits_failed", audited.auditsFailed()))
        .put(
            "own_word",
            ownWord
                .put("hours", reported.hours())
                .put("rejected_readings", reported.rejectedReadings()));
  }

  private static String grouped(long number) {
    return String.format(Locale.ROOT, "%,d", number);
  }

  private static String hex(Bytes hash) {
    return "0x" + hash.toHex();
  }
}
