package network.wcn.app.base.command;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.PrintWriter;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/**
 * Prints a command's answer: text or, with the option {@code --json}, one JSON object. Commands
 * have it as a mixin, or a mixin that extends it.
 */
public class Output {
  static final String LOST =
      "cannot write to standard output, so the result was not printed; any changes were still made";

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command = CommandSpec.create();

  @Option(names = "--json", description = "Print one JSON object.")
  private boolean json;

  private final Set<String> warnings = ConcurrentHashMap.newKeySet();

  /** Loaded with the first JSON only, since that takes time. */
  private static final class Json {
    static final ObjectMapper MAPPER = new ObjectMapper();
  }

  /**
   * Returns the output of a command that declares the option {@code --json} itself, or has none.
   */
  public static Output of(CommandLine command) {
    OptionSpec option = command.getCommandSpec().findOption("--json");
    return of(command, option != null && Boolean.TRUE.equals(option.getValue()));
  }

  /** Returns the output of a command, as JSON or text. */
  public static Output of(CommandLine command, boolean json) {
    Output output = new Output();
    output.command = command.getCommandSpec();
    output.json = json;
    return output;
  }

  public final CommandSpec command() {
    return command;
  }

  /** Returns the failure of a command that was used wrongly. */
  public final ParameterException wrongUsage(String message) {
    return new ParameterException(command.commandLine(), message);
  }

  /** Refuses an option whose value is not between {@code min} and {@code max}, inclusive. */
  public final void requireRange(String option, long value, long min, long max) {
    if (value < min || value > max) {
      throw wrongUsage(option + " must be " + min + " to " + max + ", got " + value);
    }
  }

  /** Returns what {@code parser} returns; what it refuses is wrong usage. */
  public final <T> T checked(Supplier<T> parser) {
    try {
      return parser.get();
    } catch (IllegalArgumentException e) {
      throw wrongUsage(String.valueOf(e.getMessage()));
    }
  }

  public final boolean isJson() {
    return json;
  }

  /** Writes {@code text} or, if JSON is wanted, {@code object}: ours or Jackson's. */
  public final void answer(String text, Object object) {
    line(json ? toJson(object) : text);
  }

  /** Writes {@code object} as JSON, or as lines for people. */
  public final void answer(JsonObject object) {
    line(json ? toJson(object) : object.toString());
  }

  /**
   * Writes one line.
   *
   * @throws CommandException if it does not arrive: the disk is full, or the reader has gone
   */
  public final void line(String text) {
    line("", text, "");
  }

  /** Writes text between two control sequences of ours. */
  final void line(String before, String text, String after) {
    if (!arrives(before + Printable.lines(json ? text : forPeople(text)) + after)) {
      throw new CommandException(LOST);
    }
  }

  /** Returns a line of text as people should see it. JSON does not pass here. */
  protected String forPeople(String text) {
    return text;
  }

  private boolean arrives(String line) {
    PrintWriter out = command.commandLine().getOut();
    out.println(line);
    return !out.checkError();
  }

  /** Writes a server's answer as it came, or its members as lines for people. */
  public final void answer(JsonNode object) {
    JsonObject members = new JsonObject();
    object.properties().forEach(member -> members.put(member.getKey(), member.getValue().asText()));
    line(json ? toJson(object) : members.toString());
  }

  /** Writes one line for people, unless JSON is wanted. */
  public final void printText(String text) {
    if (!json) {
      line(text);
    }
  }

  /** Writes one line to standard error, for people. */
  public final void note(String text) {
    command.commandLine().getErr().println(Printable.lines(forPeople(text)));
  }

  /** Writes a warning to standard error, unless it has been written before. */
  public final void warn(String text) {
    if (warnings.add(text)) {
      note("Warning: " + text);
    }
  }

  /** Tells that an option was given where it does no harm, but nothing else either. */
  public final void warnUnused(String option, String where) {
    ParseResult parsed = command.commandLine().getParseResult();
    if (parsed != null && parsed.hasMatchedOption(option)) {
      note("Warning: " + option + " has no effect " + where);
    }
  }

  /** Returns what long {@code work} returns, and shows meanwhile how long it takes. */
  public final <T> T during(String task, Supplier<T> work) {
    return progress().during(seconds -> task + ", " + seconds + " s", work);
  }

  /** Does the same, but shows {@code details} whenever there are any. */
  public final <T> T during(String task, Supplier<Optional<String>> details, Supplier<T> work) {
    return progress().during(seconds -> details.get().orElse(task + ", " + seconds + " s"), work);
  }

  /** Returns a line that shows how far long work is. */
  public final ProgressLine progress() {
    return new ProgressLine(command.commandLine().getErr());
  }

  void failure(String message, JsonObject details) {
    if (!json
        || !arrives(
            Printable.lines(toJson(new JsonObject().put("error", message).putAll(details))))) {
      note("Error: " + message);
    }
  }

  private static String toJson(Object object) {
    try {
      return Json.MAPPER.writeValueAsString(object);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("cannot be written as JSON: " + object, e);
    }
  }
}
