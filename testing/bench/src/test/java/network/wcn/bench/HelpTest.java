package network.wcn.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.cli.Main;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/** Checks the help of every command, and the reference page that is generated from it. */
class HelpTest {
  private static final CommandLine WCN = Main.commandLine();
  private static final List<CommandSpec> COMMANDS =
      CommandReference.tree(WCN.getCommandSpec()).toList();

  @Test
  void theReferencePageIsUpToDate() throws IOException {
    Path page = Path.of("../../docs/reference/commands.md");
    String generated = CommandReference.of(WCN);
    if (Boolean.getBoolean("wcn.regenerate")) {
      Files.writeString(page, generated);
    }
    assertTrue(
        generated.equals(Files.readString(page)),
        "docs/reference/commands.md is out of date. Run: " + CommandReference.REGENERATE);
  }

  @Test
  void commandsAreGroupedByTaskWithServerFirst() {
    String help = WCN.getUsageMessage(Ansi.OFF);
    assertTrue(help.substring(help.indexOf(":\n  ")).startsWith(":\n  server "), help);
    assertFalse(help.contains("Other commands"), "Add the new command to a task in TopLevelHelp");
    WCN.getHelp()
        .subcommands()
        .keySet()
        .forEach(name -> assertTrue(help.contains("\n  " + name), name));
  }

  @Test
  void everyExitStatusIsListed() throws IllegalAccessException {
    String help = WCN.getUsageMessage(Ansi.OFF);
    for (Field status : ExitStatus.class.getFields()) {
      assertTrue(help.contains("\n  " + status.getInt(null) + " "), status.getName());
    }
  }

  /** A sentence that is split over two strings would be wrapped twice. */
  @Test
  void everyParagraphEndsWithAWholeSentence() {
    assertEquals(
        List.of(),
        COMMANDS.stream()
            .flatMap(HelpTest::paragraphs)
            .filter(paragraph -> !paragraph.endsWith("."))
            .distinct()
            .toList());
  }

  @Test
  void linesFitTheTerminalAndBreakOnlyAtSpaces() {
    for (CommandSpec command : COMMANDS) {
      String help = command.commandLine().getUsageMessage(Ansi.OFF);
      assertEquals(List.of(), help.lines().filter(line -> line.length() > 80).toList());
      String unwrapped = help.replaceAll("\\s+", " ");
      assertEquals(
          List.of(), paragraphs(command).filter(text -> !unwrapped.contains(text)).toList(), help);
    }
  }

  @Test
  void everyArgumentIsDescribed() {
    assertEquals(List.of(), COMMANDS.stream().flatMap(HelpTest::undescribed).toList());
  }

  @Test
  void noValueHasAGeneratedPlaceholder() {
    assertEquals(
        List.of(), CommandReference.of(WCN).lines().filter(line -> line.contains("<arg")).toList());
  }

  private static Stream<String> undescribed(CommandSpec command) {
    return CommandReference.arguments(command)
        .filter(argument -> String.join("", argument.description()).isBlank())
        .map(argument -> command.qualifiedName() + " " + argument.paramLabel());
  }

  private static Stream<String> paragraphs(CommandSpec command) {
    return Stream.concat(
            Stream.of(command.usageMessage().description(), command.usageMessage().footer()),
            CommandReference.arguments(command).map(ArgSpec::description))
        .flatMap(Stream::of)
        .filter(paragraph -> !paragraph.isEmpty());
  }
}
