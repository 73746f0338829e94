package network.wcn.app.base.environment;

import java.util.List;
import java.util.stream.Collectors;

/** Thrown when environment variables are wrong; lists all mistakes at once. */
public final class ConfigurationException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient List<Problem> problems;

  public ConfigurationException(List<Problem> problems) {
    super(
        problems.stream()
            .map(problem -> "  " + problem)
            .collect(Collectors.joining("\n", "the configuration is invalid:\n", "")));
    this.problems = List.copyOf(problems);
  }

  /** Returns every problem, in the order in which the settings are documented. */
  public List<Problem> problems() {
    return problems;
  }
}
