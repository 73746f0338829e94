package network.wcn.app.base.command;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Renders {@code --help} with lines that break only at spaces. Picocli's own layout also breaks
 * after dots and colons, which splits file names and URLs.
 *
 * <p>Each string of a description or footer is one paragraph, so do not wrap it in the source. A
 * default value is shown only where a description has picocli's {@code DEFAULT-VALUE} variable.
 */
public class WrappedHelp extends Help {
  private static final int WIDTH = 80;
  private static final int OPTION_COLUMN_WIDTH = 28;
  private static final String GAP = "  ";

  /** Creates the help of one command. The signature is that of picocli's {@code IHelpFactory}. */
  public WrappedHelp(CommandSpec command, ColorScheme colors) {
    super(command, colors);
  }

  @Override
  public String description(Object... parameters) {
    return "\n" + paragraphs(commandSpec().usageMessage().description()) + "\n";
  }

  @Override
  public String parameterList() {
    return commandSpec().positionalParameters().stream()
        .filter(parameter -> !parameter.hidden())
        .map(parameter -> argumentRow("", parameter))
        .collect(joining());
  }

  @Override
  public String optionList() {
    return commandSpec().options().stream()
        .filter(option -> !option.hidden())
        .sorted(createShortOptionNameComparator())
        .map(option -> argumentRow(names(option), option))
        .collect(joining());
  }

  @Override
  public String commandListHeading(Object... parameters) {
    return subcommands().isEmpty() ? "" : "\nCommands:\n";
  }

  @Override
  public String commandList(Map<String, Help> commands) {
    int longestName = subcommands().keySet().stream().mapToInt(String::length).max().orElse(0);
    int columnWidth = longestName + 2 * GAP.length();
    return commands.entrySet().stream()
        .map(command -> row(command.getKey(), columnWidth, summary(command.getValue())))
        .collect(joining());
  }

  @Override
  public String footer(Object... parameters) {
    return paragraphs(commandSpec().usageMessage().footer());
  }

  private static String names(OptionSpec option) {
    String names = String.join(", ", option.names());
    return names.startsWith("--") ? " ".repeat("-x, ".length()) + names : names;
  }

  private static List<String> summary(Help command) {
    return Stream.of(command.commandSpec().usageMessage().description()).limit(1).toList();
  }

  private String argumentRow(String names, ArgSpec argument) {
    String label =
        parameterLabelRenderer().renderParameterLabel(argument, Ansi.OFF, List.of()).plainString();
    return row(names + label, OPTION_COLUMN_WIDTH, List.of(argument.description()));
  }

  /** Returns a name and its description in two columns. A long name gets a line of its own. */
  private static String row(String name, int columnWidth, List<String> description) {
    String left = GAP + name;
    String right = description.stream().map(text -> wrap(text, columnWidth)).collect(joining());
    return right.isEmpty() || left.length() + GAP.length() > columnWidth
        ? left + "\n" + right
        : left + right.substring(left.length());
  }

  private static String paragraphs(String[] texts) {
    return Stream.of(texts).map(text -> wrap(text, 0)).collect(joining());
  }

  private static String wrap(String paragraph, int indent) {
    StringBuilder lines = new StringBuilder();
    String line = "";
    for (String word : paragraph.split(" ", -1)) {
      if (!line.isEmpty() && indent + line.length() + 1 + word.length() > WIDTH) {
        lines.repeat(' ', indent).append(line).append('\n');
        line = "";
      }
      line = line.isEmpty() ? word : line + " " + word;
    }
    return lines.repeat(' ', indent).append(line).append('\n').toString();
  }
}
