package network.wcn.app.base.environment;

import network.wcn.domain.identity.StrayKeys;

/**
 * Tells an operator what is wrong with one variable.
 *
 * @param variable its name, with file and line if it has those; or a line that sets none
 * @param expected what would be right; empty if {@code given} says that already
 */
public record Problem(String variable, String given, String expected) {
  public Problem {
    variable = StrayKeys.hide(variable);
    given = StrayKeys.hide(given);
  }

  /** Returns the end of the sentence, "expected ...", or nothing. */
  public String advice() {
    return expected.isEmpty() ? "" : "expected " + expected;
  }

  @Override
  public String toString() {
    return variable + ": " + given + (expected.isEmpty() ? "" : "; " + advice());
  }
}
