package network.wcn.app.base.doctor;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.base.command.Output;
import network.wcn.app.base.health.HealthCheck;
import network.wcn.app.base.health.HealthProblem;

/** Collects and prints what {@code wcn node doctor} and {@code wcn db doctor} find. */
public final class Checkup {
  private final List<Finding> findings = new ArrayList<>();

  public enum Verdict {
    OK,
    /** The server works, but not as well as it could. */
    WARN,
    /** The server does not work. */
    FAIL;

    public static Verdict of(HealthProblem problem) {
      return problem.check().severity() == HealthCheck.Severity.FAILURE ? FAIL : WARN;
    }
  }

  /** The result of one check. If the requirement is not met, {@code found} includes the advice. */
  public record Finding(String requirement, Verdict verdict, String found) {
    @Override
    public String toString() {
      return String.format("%-4s  %s: %s", verdict, requirement, found);
    }
  }

  /** Records a mandatory check, which fails if it is not met. */
  public void require(String requirement, boolean isMet, String message, String advice) {
    add(requirement, isMet ? Verdict.OK : Verdict.FAIL, message, advice);
  }

  /** Records a recommendation, which produces a warning if it is not met. */
  public void recommend(String requirement, boolean isMet, String message, String advice) {
    add(requirement, isMet ? Verdict.OK : Verdict.WARN, message, advice);
  }

  /** Records a finding. The advice is appended unless the verdict is {@link Verdict#OK}. */
  public void add(String requirement, Verdict verdict, String message, String advice) {
    String text = verdict == Verdict.OK || advice.isEmpty() ? message : message + "; " + advice;
    findings.add(new Finding(requirement, verdict, text));
  }

  /**
   * Records a failed check, unless a finding already says the same. {@code prefix} names the
   * server, if there are several.
   */
  public void addProblem(String prefix, HealthProblem problem) {
    if (findings.stream()
        .noneMatch(known ->
            known.requirement.startsWith(prefix) && known.found.startsWith(problem.message()))) {

      add(
          prefix + problem.check().id().replace('_', ' '),
          Verdict.of(problem),
          problem.message(),
          "");
    }
  }

  /** Adds all findings of {@code other}. */
  public void addAll(Checkup other) {
    findings.addAll(other.findings);
  }

  public List<Finding> findings() {
    return List.copyOf(findings);
  }

  private boolean has(Verdict verdict) {
    return findings.stream().anyMatch(finding -> finding.verdict() == verdict);
  }

  /** Prints everything and returns the exit status: {@link ExitStatus#FAILED} after a failure. */
  public int show(Output output) {
    output.answer(
        findings.stream().map(Finding::toString).collect(Collectors.joining("\n")),
        new JsonObject()
            .put("ok", !has(Verdict.WARN) && !has(Verdict.FAIL))
            .put("findings", findings));
    return has(Verdict.FAIL) ? ExitStatus.FAILED : ExitStatus.DONE;
  }
}
