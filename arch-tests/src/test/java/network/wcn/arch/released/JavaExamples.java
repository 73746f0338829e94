package network.wcn.arch.released;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Compiles and runs documented Java code against today's libraries. */
final class JavaExamples {
  private static final Pattern BLOCK = Pattern.compile("(?s)```java\n(.*?)```");
  private static final Pattern IMPORT = Pattern.compile("(?m)^import .*\n");

  /** What the fragments of the client's page take as given. */
  private static final String PARAMETERS =
      "SecretKey key, WcnClient client, Records records,"
          + " io.micrometer.core.instrument.MeterRegistry registry";

  private JavaExamples() {}

  static List<String> blocksOf(String page) {
    return BLOCK.matcher(page).results().map(block -> block.group(1)).toList();
  }

  /** Joins a program and the fragments that follow it. */
  static String asOneFile(List<String> blocks) {
    StringBuilder source = new StringBuilder();
    IMPORT.matcher(String.join("", blocks)).results().forEach(line -> source.append(line.group()));
    for (int i = 0; i < blocks.size(); i++) {
      String code = IMPORT.matcher(blocks.get(i)).replaceAll("");
      source.append(
          i == 0
              ? code
              : "class Fragment%d { void run(%s) {\n%s}}\n".formatted(i, PARAMETERS, code));
    }
    return source.toString();
  }

  static void compile(List<Path> sources, Path classes) throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    StringWriter errors = new StringWriter();
    List<String> options = List.of("-proc:none", "-d", classes.toString());
    try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
      var units = files.getJavaFileObjectsFromPaths(sources);
      boolean isCompiled = compiler.getTask(errors, files, null, options, null, units).call();
      assertThat(isCompiled).as(errors::toString).isTrue();
    }
  }

  static void runTests(Path classes, String... names) throws IOException, ClassNotFoundException {
    try (URLClassLoader loader = new URLClassLoader(new URL[] {classes.toUri().toURL()})) {
      var request = LauncherDiscoveryRequestBuilder.request();
      for (String name : names) {
        request.selectors(DiscoverySelectors.selectClass(loader.loadClass(name)));
      }
      SummaryGeneratingListener listener = new SummaryGeneratingListener();
      LauncherFactory.create().execute(request.build(), listener);
      TestExecutionSummary summary = listener.getSummary();
      assertThat(summary.getFailures()).extracting(failure -> failure.getException()).isEmpty();
      assertThat(summary.getTestsSucceededCount()).isPositive();
    }
  }
}
