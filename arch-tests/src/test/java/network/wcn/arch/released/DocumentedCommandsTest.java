package network.wcn.arch.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Stream;
import network.wcn.cli.Main;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Checks that every {@code wcn} command and option named in today's documentation exists. */
class DocumentedCommandsTest {
  private static Stream<String> shown() {
    return Checkout.TODAY.pages().stream()
        .flatMap(page -> DocumentedCommands.inExamples(Checkout.read(page)).stream());
  }

  @Test
  void everyCommandAndOptionExists() {
    DocumentedCommands commands = new DocumentedCommands();

    assertEquals(List.of(), shown().filter(command -> !commands.exists(command)).toList());
  }

  /** The pages leave the reader beside the owner's directory, and not inside it. */
  @Test
  void aNetworkCommandWithAnArgumentNamesTheOwnersDirectory() {
    assertThat(shown().filter(command -> command.matches("network (?:key-space )?+\\S+ [^-].*")))
        .isNotEmpty()
        .allMatch(command -> command.matches(".* --(dir|out) .*"));
  }

  /** A list of commands shows the first line of each description. */
  @Test
  void everyDescriptionBeginsWithASentence() {
    assertEquals(List.of(), withoutSentence(Main.commandLine()).toList());
  }

  private static Stream<String> withoutSentence(CommandLine command) {
    CommandSpec spec = command.getCommandSpec();
    Stream<String> own =
        Stream.of(spec.usageMessage().description())
            .limit(1)
            .filter(line -> !line.endsWith("."))
            .map(line -> spec.qualifiedName() + ": " + line);
    return Stream.concat(
        own,
        command.getSubcommands().values().stream()
            .flatMap(DocumentedCommandsTest::withoutSentence));
  }
}
