package network.wcn.port.backup;

import java.util.function.Function;

/**
 * Lets a storage engine that is added as a jar read its own settings from environment variables.
 *
 * <p>Begin their names with the engine's name; upper and lower case do not matter. A variable that
 * is set but empty is invalid. Errors are collected: once all settings are read, the server prints
 * a line for each and does not start. Until then, the methods return a dummy value for an invalid
 * setting. Not thread-safe.
 *
 * <p>A parser throws {@link IllegalArgumentException} for invalid text, which is then printed. A
 * secret must never be printed: let the variable name a file that holds it, or let the parser take
 * any text and call {@link #problem}.
 */
public interface EngineSettings {
  /**
   * Returns the value of a variable.
   *
   * @param expected describes a valid value and its unit; follows the word "expected" in the error
   * @param absent the value if it is not set; also returned if it is invalid
   * @param parser turns the variable's text into the value
   */
  <T> T optional(String name, String expected, T absent, Function<String, T> parser);

  /**
   * Returns the value of a variable that must be set.
   *
   * @param expected describes a valid value and its unit; follows the word "expected" in the error
   * @param placeholder returned if the variable is invalid or not set
   * @param parser turns the variable's text into the value
   */
  <T> T required(String name, String expected, T placeholder, Function<String, T> parser);

  /**
   * Reports a problem that a parser cannot detect, such as a conflict between variables.
   *
   * @param given what was found; follows the variable's name in the error
   * @param expected what would be valid; follows the word "expected" in the error
   */
  void problem(String name, String given, String expected);
}
