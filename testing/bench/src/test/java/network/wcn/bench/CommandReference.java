package network.wcn.bench;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Generates the command reference from the help texts. An option that several subcommands share is
 * described once, under their top-level command.
 */
final class CommandReference {
  static final String REGENERATE =
      "./wcn test --unit --modules testing/bench -Dtest=HelpTest -Dwcn.regenerate=true";

  private static final int MIN_USES_OF_SHARED_OPTION = 3;

  private CommandReference() {}

  static String of(CommandLine wcn) {
    String help = wcn.getUsageMessage(Ansi.OFF);
    List<CommandSpec> groups =
        subcommands(wcn.getCommandSpec())
            .sorted(Comparator.comparingInt(group -> help.indexOf("\n  " + group.name() + " ")))
            .toList();
    List<String> blocks = new ArrayList<>();
    blocks.add("# Commands");
    blocks.add("<!-- Generated from the help texts. To update it, run:\n" + REGENERATE + "\n-->");
    blocks.add("This page lists every command with its options, as `--help` does.");
    blocks.add("```text\n" + help + "```");
    blocks.add(groups.stream().map(CommandReference::link).collect(joining(" · ")));
    for (CommandSpec group : groups) {
      List<String> shared = sharedRows(group);
      blocks.addAll(section("## ", group, shared));
      if (!shared.isEmpty()) {
        blocks.add(table("Shared option", shared));
      }
      tree(group).skip(1).forEach(command -> blocks.addAll(section("### ", command, shared)));
    }
    return String.join("\n\n", blocks) + "\n";
  }

  /** Returns a command and all visible commands below it. */
  static Stream<CommandSpec> tree(CommandSpec command) {
    return Stream.concat(Stream.of(command), subcommands(command).flatMap(CommandReference::tree));
  }

  /** Returns the visible parameters and options, except {@code --help} and {@code --version}. */
  static Stream<ArgSpec> arguments(CommandSpec command) {
    return Stream.<ArgSpec>concat(
            command.positionalParameters().stream(),
            command.options().stream()
                .filter(option -> !option.usageHelp() && !option.versionHelp())
                .sorted(Comparator.comparing(OptionSpec::longestName)))
        .filter(argument -> !argument.hidden());
  }

  private static Stream<CommandSpec> subcommands(CommandSpec command) {
    return command.subcommands().values().stream()
        .distinct()
        .map(CommandLine::getCommandSpec)
        .filter(subcommand -> !subcommand.usageMessage().hidden())
        .sorted(Comparator.comparing(CommandSpec::name));
  }

  /** Returns the rows of common options, with at most one meaning for each name. */
  private static List<String> sharedRows(CommandSpec group) {
    List<ArgSpec> options =
        tree(group).flatMap(CommandReference::arguments).filter(ArgSpec::isOption).toList();
    Map<String, Integer> uses = new LinkedHashMap<>();
    Map<String, String> rowsByName = new LinkedHashMap<>();
    for (ArgSpec option : options) {
      if (uses.merge(row(option), 1, Integer::sum) == MIN_USES_OF_SHARED_OPTION) {
        rowsByName.putIfAbsent(name(option), row(option));
      }
    }
    return rowsByName.values().stream().sorted().toList();
  }

  private static List<String> section(String level, CommandSpec command, List<String> shared) {
    List<String> blocks = new ArrayList<>();
    blocks.add(level + command.qualifiedName());
    blocks.add(markdown(command.usageMessage().description()));
    String footer = markdown(command.usageMessage().footer());
    if (!footer.equals(markdown(command.parent().usageMessage().footer()))) {
      blocks.add(footer);
    }
    List<String> own =
        arguments(command).map(CommandReference::row).filter(row -> !shared.contains(row)).toList();
    if (!own.isEmpty()) {
      blocks.add(table("Argument", own));
    }
    String others =
        arguments(command)
            .filter(argument -> shared.contains(row(argument)))
            .map(CommandReference::name)
            .collect(joining(" "));
    if (!others.isEmpty()) {
      blocks.add("Shared options: `" + others + "`");
    }
    blocks.removeIf(String::isEmpty);
    return blocks;
  }

  private static String link(CommandSpec group) {
    return "[%1$s](#wcn-%1$s)".formatted(group.name());
  }

  private static String table(String heading, List<String> rows) {
    return "| " + heading + " | Description |\n| --- | --- |\n" + String.join("\n", rows);
  }

  private static String name(ArgSpec argument) {
    return argument instanceof OptionSpec option
        ? Stream.of(option.names())
            .filter(name -> name.startsWith("--"))
            .findFirst()
            .orElse(option.longestName())
        : argument.paramLabel();
  }

  private static String row(ArgSpec argument) {
    String usage = argument.paramLabel();
    if (argument instanceof OptionSpec option) {
      String value = option.arity().min() == 0 ? "[=" + usage + "]" : "=" + usage;
      usage = String.join(", ", option.names()) + (option.arity().max() == 0 ? "" : value);
    }
    return "| `%s`%s | %s |"
        .formatted(
            usage.replace("|", "\\|"),
            argument.required() ? " (required)" : "",
            markdown(argument.description()));
  }

  private static String markdown(String[] paragraphs) {
    return String.join(" ", paragraphs)
        .strip()
        .replaceAll("[<|*]", "\\\\$0")
        .replaceAll("(?<![\\w-])--[a-z][a-z-]*", "`$0`")
        .replaceAll("docs/([\\w/-]+\\.md(#[\\w-]+)?)", "[$0](../$1)");
  }
}
