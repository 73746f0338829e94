package network.wcn.app.base.log;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import network.wcn.app.base.environment.Environment;
import network.wcn.app.base.environment.GivenVariables;
import network.wcn.app.base.environment.SettingType;
import org.slf4j.event.Level;

/**
 * The parsed value of {@code LOG_LEVEL}: {@code level} or {@code level,target=level,...}.
 *
 * <p>A target is a class, or a package with everything below it; the longest match wins. {@code
 * off} is a valid level. An invalid value is treated as {@code info}.
 *
 * @param root the level for loggers that match no target; empty for {@code off}
 * @param targets the level of each target; empty for {@code off}
 * @see "docs/operate/monitoring.md#logs"
 */
public record LogLevels(Optional<Level> root, Map<String, Optional<Level>> targets) {
  static final LogLevels INFO = new LogLevels(Optional.of(Level.INFO), Map.of());
  private static final String VARIABLE = "LOG_LEVEL";

  /** The system property that applies if the variable is not set. */
  private static final String DEFAULT_LEVEL_PROPERTY = "wcn.log.level";

  /** The value of that property for commands, which print warnings instead of a log. */
  private static final String CLI_MODE = "command";

  /**
   * The levels in CLI mode. QUIC warnings are hidden, because they concern OS tuning that only
   * servers need.
   */
  static final String COMMAND_LEVELS = "off,network.wcn=warn,network.wcn.adapter.quic=error";

  /**
   * Verbose libraries, each with the lowest level that operators need. Ratis logs every setting and
   * election, and warns every few seconds while a voter is down.
   */
  private static final Map<String, Level> VERBOSE_LIBRARIES =
      Map.of("org.apache.ratis", Level.WARN, "org.apache.ratis.grpc.server", Level.ERROR);

  public LogLevels {
    targets = Map.copyOf(targets);
  }

  /**
   * Returns the targets plus, if the root level is info or warn, the levels of the verbose
   * libraries that no target covers.
   */
  Map<String, Optional<Level>> effectiveTargets() {
    Map<String, Optional<Level>> all = new HashMap<>(targets);
    if (root.filter(level -> level == Level.INFO || level == Level.WARN).isPresent()) {
      VERBOSE_LIBRARIES.forEach((library, level) -> {
        if (targets.keySet().stream()
            .noneMatch(target -> (library + ".").startsWith(target + "."))) {
          all.put(library, Optional.of(level));
        }
      });
    }
    return all;
  }

  static LogLevels of(GivenVariables variables) {
    return parse(
        isCliMode(variables)
            ? COMMAND_LEVELS
            : variables
                .text(VARIABLE)
                .orElseGet(() -> System.getProperty(DEFAULT_LEVEL_PROPERTY, "info")));
  }

  /** Turns CLI mode on or off, unless the system property names a level. */
  static void setCliMode(boolean isOn) {
    if (isOn) {
      System.getProperties().putIfAbsent(DEFAULT_LEVEL_PROPERTY, CLI_MODE);
    } else {
      System.getProperties().remove(DEFAULT_LEVEL_PROPERTY, CLI_MODE);
    }
  }

  /** Returns whether this process is a command whose user has not asked for a log. */
  static boolean isCliMode(GivenVariables variables) {
    return CLI_MODE.equals(System.getProperty(DEFAULT_LEVEL_PROPERTY)) && !isChosen(variables);
  }

  static boolean isChosen(GivenVariables variables) {
    return variables.text(VARIABLE).isPresent();
  }

  /** Registers the setting in {@code in}, with a warning if its value is invalid. */
  static void check(Environment in) {
    String text = in.optional(VARIABLE, SettingType.TEXT, "info", "log level");
    if (!text.isEmpty() && tryParse(text).isEmpty()) {
      in.warning(VARIABLE, "is treated as info; expected off, error, warn, info, debug or trace");
    }
  }

  static LogLevels parse(String text) {
    return tryParse(text).orElse(INFO);
  }

  private static Optional<LogLevels> tryParse(String text) {
    Optional<Level> root = Optional.of(Level.INFO);
    Map<String, Optional<Level>> targets = new HashMap<>();
    try {
      for (String part : text.split(",", -1)) {
        int equals = part.indexOf('=');
        if (equals < 0) {
          root = level(part);
        } else {
          targets.putIfAbsent(part.substring(0, equals).strip(), level(part.substring(equals + 1)));
        }
      }
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
    return Optional.of(new LogLevels(root, targets));
  }

  private static Optional<Level> level(String text) {
    String name = text.strip().toUpperCase(Locale.ROOT);
    return name.equals("OFF") ? Optional.empty() : Optional.of(Level.valueOf(name));
  }
}
