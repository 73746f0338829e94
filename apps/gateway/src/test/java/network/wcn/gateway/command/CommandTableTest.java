package network.wcn.gateway.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Holds the table of commands in the page against the code. */
class CommandTableTest {
  private static final Pattern NAME = Pattern.compile("`([A-Z_]+)`");
  private static final String REFUSED = "**Refused:** ";
  private static final String SERVED = "served";

  @Test
  void thePageHasEachCommandAndTheReasonOfEachRefusal() throws IOException {
    Map<String, String> inCode = new TreeMap<>();
    Commands.SERVED.forEach(command -> inCode.put(command.name(), SERVED));
    for (Unsupported kind : Unsupported.values()) {
      kind.commands().forEach(name -> inCode.put(name, kind.reason()));
    }

    Map<String, String> inPage = new TreeMap<>();
    for (String row : rows()) {
      List<String> cells = List.of(row.split(" \\|", -1));
      String text = cells.get(1).strip();
      String verdict =
          text.startsWith(REFUSED) ? text.substring(REFUSED.length()).split("\\.", -1)[0] : SERVED;
      NAME.matcher(cells.getFirst())
          .results()
          .forEach(name -> inPage.put(name.group(1).toLowerCase(Locale.ROOT), verdict));
    }

    assertEquals(inCode, inPage);
  }

  private static List<String> rows() throws IOException {
    return Files.readAllLines(Path.of("../../docs/reference/redis-commands.md")).stream()
        .dropWhile(line -> !line.startsWith("| command |"))
        .takeWhile(line -> line.startsWith("|"))
        .toList();
  }
}
