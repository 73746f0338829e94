package network.wcn.arch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.wcn.app.base.environment.Environment;
import network.wcn.app.base.environment.Variable;
import network.wcn.app.db.settings.DatabaseSettings;
import network.wcn.app.node.settings.NodeSettings;
import org.junit.jupiter.api.Test;

/**
 * Checks that the pages of settings and metrics name everything that an operator can set or watch.
 */
class OperatingPageTest {
  private static final Pattern METRIC = Pattern.compile("\"((?:wcn|futures?)_[a-z_]*[a-z])\"");

  private static void assertNamed(Set<String> names, String page, int least) {
    assertTrue(names.size() > least, "the search still finds them: " + names);
    assertEquals(
        List.of(),
        names.stream()
            .filter(name -> !page.contains("`" + name + "`") && !page.contains("`" + name + "{"))
            .toList());
  }

  @Test
  void describesEveryVariableAsTheCodeDoes() throws IOException {
    String page = Documents.below(Path.of("..")).text("docs/reference/settings.md");
    Environment node = new Environment(Map.of());
    NodeSettings.read(node);
    Environment database = new Environment(Map.of());
    DatabaseSettings.read(database);

    assertEquals(
        "",
        Stream.concat(node.variables().stream(), database.variables().stream())
            .map(Variable::row)
            // The example of a storage engine is on the class path of tests only.
            .map(row -> row.replace("lmdb, journal", "lmdb"))
            .filter(row -> !page.contains(row + "\n"))
            .collect(Collectors.joining("\n")));
  }

  @Test
  void namesEveryMetric() throws IOException {
    Documents project = Documents.below(Path.of(".."));
    assertNamed(project.inServerSources(METRIC, ""), project.text("docs/reference/metrics.md"), 20);
  }

  @Test
  void alertsAndDashboardUseMetricsThatExist() throws IOException {
    String page = Documents.below(Path.of("..")).text("docs/reference/metrics.md");
    for (String file : List.of("alerts.yml", "dashboard.json")) {
      Set<String> names =
          Pattern.compile("\\b(?:wcn|futures?)_[a-z_]+")
              .matcher(Files.readString(Path.of("../ops", file)))
              .results()
              .map(MatchResult::group)
              .collect(Collectors.toSet());
      assertNamed(names, page, 10);
    }
  }
}
