package network.wcn.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.wcn.cli.Main;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Checks that every {@code wcn} command and option named in the documentation exists. */
class DocumentedCommandsTest {
  /** A command in a line of code, or between backquotes. */
  private static final Pattern COMMAND =
      Pattern.compile("(?m)(?:`|\\./|^(?:\\$ )?)wcn ([a-z][^`#\n]*)");

  /** Commands of the script {@code wcn}, not of Java. */
  private static final Set<String> OF_THE_SCRIPT = Set.of("test", "mutate", "benchmark", "package");

  private final CommandLine all = Main.commandLine();

  @Test
  void everyCommandAndOptionExists() throws IOException {
    List<String> unknown = new ArrayList<>();
    for (Path page : pages()) {
      COMMAND
          .matcher(Files.readString(page))
          .results()
          .map(found -> found.group(1).strip().replaceFirst(" - \\| .*", "")) // A shell pipe.
          .filter(command -> !exists(command))
          .forEach(command -> unknown.add(page.getFileName() + ": wcn " + command));
    }
    assertEquals(List.of(), unknown);
  }

  /** The pages leave the reader beside the owner's directory, and not inside it. */
  @Test
  void aNetworkCommandWithAnArgumentNamesTheOwnersDirectory() throws IOException {
    List<String> commands = new ArrayList<>();
    for (Path page : pages()) {
      COMMAND
          .matcher(Files.readString(page))
          .results()
          .map(found -> found.group(1).strip())
          .filter(command -> command.matches("network (?:key-space )?+\\S+ [^-].*"))
          .forEach(commands::add);
    }
    assertThat(commands).isNotEmpty().allMatch(command -> command.matches(".* --(dir|out) .*"));
  }

  /** A list of commands shows the first line of each description. */
  @Test
  void everyDescriptionBeginsWithASentence() {
    assertEquals(List.of(), withoutSentence(all).toList());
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

  private static List<Path> pages() throws IOException {
    Path root = Path.of("../..");
    Stream<Path> readmes =
        Pattern.compile("<module>([^<]+)")
            .matcher(Files.readString(root.resolve("pom.xml")))
            .results()
            .map(module -> root.resolve(module.group(1)).resolve("README.md"));
    try (Stream<Path> docs = Files.walk(root.resolve("docs"))) {
      return Stream.concat(docs, readmes)
          .filter(file -> file.toString().endsWith(".md") && Files.exists(file))
          .toList();
    }
  }

  /** Follows the names of commands, of which several may be separated by {@code |}. */
  private boolean exists(String text) {
    List<String> words = List.of(text.replace("\\|", "|").split("[ =\\[\\]]+", -1));
    if (OF_THE_SCRIPT.contains(words.getFirst())) {
      return true;
    }
    CommandLine group = all;
    CommandLine command = group;
    boolean mayBeValue = false;
    for (String word : words) {
      CommandLine next = command.getSubcommands().get(word);
      if (word.equals("|")) {
        command = group;
      } else if (next != null) {
        group = command;
        command = next;
      } else if (word.startsWith("--")
          ? !command.getCommandSpec().optionsMap().containsKey(word)
          : !mayBeValue && !command.getSubcommands().isEmpty() && word.matches("[a-z-]+")) {
        return false;
      }
      mayBeValue = word.startsWith("--");
    }
    return true;
  }
}
