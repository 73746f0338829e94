package network.wcn.gateway;

import java.util.function.Supplier;
import network.wcn.gateway.copy.Copier;
import network.wcn.gateway.copy.CopyReport;
import network.wcn.gateway.copy.Lookup;
import network.wcn.gateway.copy.Source;
import network.wcn.gateway.copy.Target;
import network.wcn.gateway.copy.Verifier;
import picocli.CommandLine.Option;

/** The options that compare a copy with its source. */
final class VerifyOptions {
  @Option(
      names = "--verify",
      description = "Afterwards, read both sides again, and list each key that differs.")
  private boolean afterCopy;

  @Option(names = "--verify-only", description = "Only compare both sides, and write nothing.")
  private boolean only;

  boolean readsSourceTwice() {
    return afterCopy && !only;
  }

  /** Copies, verifies, or both. Each pass gets a new source. */
  void run(
      Supplier<Source> source, Supplier<Target> target, Supplier<Lookup> copy, CopyReport report) {
    if (!only) {
      Copier.copy(source.get(), target.get(), report);
    }
    if (afterCopy || only) {
      report.beginVerification();
      Source again = source.get();
      Copier.copy(again, new Verifier(copy.get(), report, again.mayOmitKeyTtls()), report);
    }
  }
}
