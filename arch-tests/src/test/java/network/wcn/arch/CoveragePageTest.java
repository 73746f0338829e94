package network.wcn.arch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks that {@code docs/develop/coverage.md} names the tests that show each requirement. */
class CoveragePageTest {
  private static final Pattern ROW =
      Pattern.compile("(?m)^(\\|[^|\n]*\\| `([a-z-]+)` \\|)[^|\n]*\\|$");

  /** Corrects the page and fails, if it does not name the tests that have a row's tag. */
  @Test
  void everyRequirementIsShownByTheTestsThatHaveItsTag() throws IOException {
    Path file = Path.of("../docs/develop/coverage.md");
    String page = Files.readString(file);
    Map<String, Set<String>> tests = Documents.below(Path.of("..")).testsByTag();
    Set<String> tags = new TreeSet<>();

    String generated =
        ROW.matcher(page)
            .replaceAll(row -> {
              tags.add(row.group(2));
              String names = String.join("`, `", tests.getOrDefault(row.group(2), Set.of()));
              return Matcher.quoteReplacement(row.group(1) + " `" + names + "` |");
            });
    Files.writeString(file, generated);

    assertEquals(tags, tests.keySet(), "the page has a row for each tag, and each row a test");
    assertEquals(page, generated, "the page was old and is corrected now: commit it");
  }
}
