package network.wcn.app.base.environment;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import network.wcn.app.base.environment.GivenVariables.Given;
import network.wcn.app.base.environment.SettingsFile.Assignment;
import network.wcn.app.base.input.InputException;
import network.wcn.app.base.input.SecretFiles;
import network.wcn.app.base.input.TextFile;
import network.wcn.app.base.input.TypedAddress;
import network.wcn.app.base.input.UserPath;
import network.wcn.app.base.input.WrongValueException;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.identity.StrayKeys;
import org.slf4j.LoggerFactory;

/**
 * Reads typed settings from the {@linkplain GivenVariables given variables} and collects all
 * errors.
 *
 * <p>An unset variable has its default value; a variable that is set but empty is an error. A
 * secret may also be read from the file named by {@code NAME_FILE}. For an invalid setting, the
 * methods return a placeholder, so read every setting and call {@link #finish} before using any of
 * them. Not thread-safe.
 *
 * @see "docs/operate/separate-servers.md#start-and-stop"
 */
public final class Environment {
  private static final String FILE_SUFFIX = "_FILE";

  /** Other variables that a settings file may contain: for the start script, TLS and proxies. */
  private static final Set<String> EXTERNALLY_READ_VARIABLES =
      Set.of(
          "JAVA_OPTS",
          "WCN_CLASS_PATH",
          SystemTrust.FILE,
          SystemTrust.DIRECTORIES,
          "HTTPS_PROXY",
          "HTTP_PROXY",
          "NO_PROXY",
          "https_proxy",
          "http_proxy",
          "no_proxy");

  private final GivenVariables given;
  private final Map<String, Variable> variables = new LinkedHashMap<>();
  private final List<Problem> problems = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private final List<Path> secretFiles = new ArrayList<>();

  /** Uses these variables, and those in the files that their {@code WCN_SETTINGS} names. */
  public Environment(Map<String, String> environment) {
    this.given = new GivenVariables(environment);
    problems.addAll(given.problems());
    warnings.addAll(given.warnings());
    secretFiles.addAll(given.files());
  }

  /** Returns the value of a variable that must be set. */
  public <T> T required(String name, SettingType<T> type, String meaning) {
    Optional<T> value = read(name, type, meaning, Variable.REQUIRED);
    if (value.isEmpty()) {
      problem(name, "is not set", type.expected());
    }
    return value.orElseGet(type.placeholder());
  }

  /** Returns the value of a variable, or the parsed default if it is not set. */
  public <T> T optional(String name, SettingType<T> type, String defaultText, String meaning) {
    return read(name, type, meaning, defaultText).orElseGet(() -> type.parser().apply(defaultText));
  }

  /** Returns the value of a variable, or nothing if it is not set. */
  public <T> Optional<T> optional(String name, SettingType<T> type, String meaning) {
    return read(name, type, meaning, Variable.NONE);
  }

  /** Records a problem that only the caller can detect, such as a conflict between variables. */
  public void problem(String name, String found, String expected) {
    problems.add(new Problem(label(name), found, expected));
  }

  /** Records a problem if a setting that no longer exists is given, with the step to take. */
  public void removed(String name, String upgradeStep) {
    if (given.find(name).isPresent()) {
      problem(name, "no longer exists; " + upgradeStep + ", and then remove the setting", "");
    }
  }

  /** Records that a variable may not have the intended effect. The server can still run. */
  public void warning(String name, String found) {
    warnings.add(label(name) + ": " + found);
  }

  public List<Variable> variables() {
    return List.copyOf(variables.values());
  }

  /** Returns whether a setting with this upper-case name has been read. */
  public boolean isSetting(String name) {
    return variables.containsKey(name)
        || variables.values().stream()
            .anyMatch(
                variable -> variable.isSecret() && name.equals(variable.name() + FILE_SUFFIX));
  }

  /** Records that a setting names a file with secrets, which the caller reads itself. */
  public void addSecretFile(Path file) {
    secretFiles.add(file);
  }

  /** Returns the files that hold secrets. */
  public List<Path> secretFiles() {
    return List.copyOf(secretFiles);
  }

  /** Returns all problems, with misspelled variable names last. */
  public List<Problem> problems() {
    return Stream.concat(
            problems.stream(), unknownVariables().flatMap(each -> misspelling(each).stream()))
        .toList();
  }

  /**
   * Returns warnings about ineffective or mistyped variables. Call it after reading all settings.
   */
  public List<String> warnings() {
    Stream<String> unknownInFiles =
        unknownVariables()
            .filter(each -> each.assignment().isPresent() && misspelling(each).isEmpty())
            .map(each -> each + ": is not a setting of this server" + suggestion(each.name()));
    return Stream.concat(warnings.stream(), unknownInFiles).map(StrayKeys::hide).toList();
  }

  /**
   * Returns {@code settings} if no problem was found.
   *
   * @throws ConfigurationException listing all problems
   */
  public <S> S finish(S settings) {
    List<Problem> found = problems();
    if (!found.isEmpty()) {
      throw new ConfigurationException(found);
    }
    return settings;
  }

  /** Logs the warnings, then calls {@link #finish}. For servers, which read all settings. */
  public <S> S finishAndWarn(S settings) {
    warnings()
        .forEach(warning ->
            LoggerFactory.getLogger(Environment.class)
                .atWarn()
                .addKeyValue("setting", warning)
                .log("A setting may not have the intended effect"));
    return finish(settings);
  }

  private String label(String name) {
    return given.find(name).map(Given::toString).orElse(name);
  }

  private <T> Optional<T> read(
      String name, SettingType<T> type, String meaning, String defaultText) {
    Optional<Given> direct = given.find(name);
    Optional<Given> file = type.secret() ? given.find(name + FILE_SUFFIX) : Optional.empty();
    if (direct.isPresent() && file.isPresent() && direct.get().rank() == file.get().rank()) {
      problem(name + FILE_SUFFIX, "is set together with " + name, "only one of the two");
    }
    Optional<Given> source =
        Stream.concat(file.stream(), direct.stream()).max(Comparator.comparingInt(Given::rank));
    Optional<String> shown =
        source.map(each -> source.equals(file) ? "from " + each.name() : each.text());
    variables.putIfAbsent(
        name, new Variable(name, meaning, type.expected(), type.secret(), defaultText, shown));
    return source.map(each -> {
      try {
        return source.equals(file) ? readSecretFile(each, type) : parse(each, type);
      } catch (WrongValueException e) {
        problem(each.name(), String.valueOf(e.getMessage()), type.expected());
      } catch (InputException e) {
        problem(each.name(), String.valueOf(e.getMessage()), "");
      }
      return type.placeholder().get();
    });
  }

  private <T> T readSecretFile(Given variable, SettingType<T> type) {
    Path file = resolvePath(variable, UserPath.parse(variable.text()));
    secretFiles.add(file);
    return SecretFiles.read(
        file, type.expected(), text -> type.parser().apply(checkNotExampleKey(variable, text)));
  }

  private <T> T parse(Given variable, SettingType<T> type) {
    String text = variable.text();
    if (text.isEmpty()) {
      throw new WrongValueException("is set but empty");
    }
    if (!TextFile.isDecoded(text)) {
      throw new WrongValueException("is not UTF-8");
    }
    T value = type.parse(type.secret() ? checkNotExampleKey(variable, text) : text);
    if (value instanceof OperatorId || value instanceof Namespace) {
      TypedAddress.warningAbout(text).ifPresent(found -> warning(variable.name(), found));
    }
    if (value instanceof Path path) {
      if (StrayKeys.isKey(text) && !Files.exists(path)) {
        throw new WrongValueException(WrongValueException.showing(text));
      }
      requireUnambiguous(path, variable.assignment().map(Assignment::verbatim).orElse(text));
      @SuppressWarnings("unchecked") // The value is a path.
      T located = (T) resolvePath(variable, path);
      return located;
    }
    return value;
  }

  private Path resolvePath(Given variable, Path path) {
    return variable.assignment().isPresent() ? given.inDirectory(path) : path;
  }

  /** Returns {@code text}, and records a problem if it is a publicly known key. */
  private String checkNotExampleKey(Given variable, String text) {
    if (ExampleKeys.contains(text)) {
      problem(
          variable.name(),
          "contains a publicly known key",
          "one of your own: " + ExampleKeys.commandToReplace(text));
    }
    return text;
  }

  /**
   * Rejects a path if its literal text, before {@code ~} and comments are processed, names a
   * different file that exists. That happens when another parser did not expand a tilde or strip a
   * comment, and the data may be there.
   */
  private static void requireUnambiguous(Path path, String verbatim) {
    try {
      Path literal = Path.of(verbatim);
      if (!literal.equals(path) && Files.exists(literal)) {
        throw new WrongValueException(
            ("means \"%s\", but \"%s\" exists: move the second path to the first, or give"
                    + " its absolute path in quotes")
                .formatted(path, literal.toAbsolutePath()));
      }
    } catch (InvalidPathException _) {
      // No file can have that name, so the path is unambiguous.
    }
  }

  private Stream<Given> unknownVariables() {
    return given.all().stream()
        .filter(
            each -> !isSetting(each.name()) && !EXTERNALLY_READ_VARIABLES.contains(each.name()));
  }

  private Optional<Problem> misspelling(Given unknown) {
    return unsetNames()
        .filter(name -> Spelling.isMistakeFor(unknown.name(), name))
        .findFirst()
        .map(name ->
            new Problem(unknown.toString(), "is not a setting", name + ", if you meant it"));
  }

  private String suggestion(String unknown) {
    return unsetNames()
        .filter(name -> Spelling.distance(unknown, name) <= name.length() / 3)
        .min(Comparator.comparingInt(name -> Spelling.distance(unknown, name)))
        .map(name -> "; did you mean " + name + "?")
        .orElse("");
  }

  private Stream<String> unsetNames() {
    return variables.values().stream()
        .filter(variable -> variable.given().isEmpty())
        .map(Variable::name);
  }
}
