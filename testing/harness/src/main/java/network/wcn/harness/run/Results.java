package network.wcn.harness.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** The outcomes of tests, read from the XML reports of JUnit or Surefire. */
record Results(List<Result> all) {
  static final Results NONE = new Results(List.of());

  /** The reports have the rest of a long stack trace. */
  private static final int MAX_FAILURE_LINES = 30;

  private static final int TOP_FRAMES = 4;

  enum Outcome {
    PASSED,
    FAILED,
    SKIPPED
  }

  /**
   * One test, with the stack trace of its failure or the reason why it was skipped.
   *
   * @param testClass the qualified name of its top-level class
   */
  record Result(String test, Outcome outcome, String detail, String testClass, double seconds) {}

  static Results failure(String test, String detail) {
    return new Results(List.of(new Result(test, Outcome.FAILED, detail, test, 0)));
  }

  /** Reads all reports in a directory, which need not exist. */
  static Results read(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return NONE;
    }
    Results results = NONE;
    try (var reports = Files.newDirectoryStream(directory, "TEST-*.xml")) {
      for (Path report : reports) {
        results = results.plus(readReport(report));
      }
    }
    return results;
  }

  private static Results readReport(Path report) throws IOException {
    try {
      Element suite =
          DocumentBuilderFactory.newInstance()
              .newDocumentBuilder()
              .parse(report.toFile())
              .getDocumentElement();
      // JUnit reports an engine that found no tests as a test that passed.
      return new Results(
          elements(suite, "testcase")
              .filter(test ->
                  !test.getAttribute("classname").equals("<unrooted>")
                      || failureOf(test).isPresent())
              .map(Results::resultOf)
              .toList());
    } catch (ParserConfigurationException | SAXException e) {
      return failure(report.toString(), "The report cannot be read: " + e.getMessage());
    }
  }

  private static Result resultOf(Element test) {
    String name =
        test.getAttribute("classname").replaceFirst(".*\\.", "") + "." + test.getAttribute("name");
    Optional<String> failure = failureOf(test).map(Element::getTextContent);
    Optional<String> skipped = elements(test, "skipped").findFirst().map(Results::reasonOf);
    Outcome unlessFailed = skipped.isPresent() ? Outcome.SKIPPED : Outcome.PASSED;
    return new Result(
        name,
        failure.isPresent() ? Outcome.FAILED : unlessFailed,
        failure.or(() -> skipped).orElse(""),
        test.getAttribute("classname").replaceFirst("\\$.*", ""),
        Double.parseDouble("0" + test.getAttribute("time").replace(",", "")));
  }

  private static Optional<Element> failureOf(Element test) {
    return Stream.concat(elements(test, "failure"), elements(test, "error")).findFirst();
  }

  private static String reasonOf(Element skipped) {
    String text =
        skipped.hasAttribute("message")
            ? skipped.getAttribute("message")
            : skipped.getTextContent();
    return text.strip()
        .lines()
        .findFirst()
        .orElse("")
        .replaceFirst(".*(Assumption failed|TestAbortedException): ", "");
  }

  private static Stream<Element> elements(Element parent, String name) {
    NodeList nodes = parent.getElementsByTagName(name);
    return IntStream.range(0, nodes.getLength()).mapToObj(index -> (Element) nodes.item(index));
  }

  Results plus(Results other) {
    return new Results(Stream.concat(all.stream(), other.all.stream()).toList());
  }

  private List<Result> with(Outcome outcome) {
    return all.stream().filter(result -> result.outcome() == outcome).toList();
  }

  boolean hasFailures() {
    return !with(Outcome.FAILED).isEmpty();
  }

  String totals() {
    return "%d passed, %d failed, %d skipped"
        .formatted(
            with(Outcome.PASSED).size(), with(Outcome.FAILED).size(), with(Outcome.SKIPPED).size());
  }

  /** Returns the lines that end a run: what was skipped and why, every failure, and the totals. */
  List<String> summary() {
    List<String> lines = new ArrayList<>();
    int longTests = 0;
    for (Result skipped : with(Outcome.SKIPPED)) {
      if (skipped.detail().contains("wcn.long")) {
        longTests++;
      } else {
        lines.add("Skipped: " + skipped.test() + ": " + skipped.detail());
      }
    }
    if (longTests > 0) {
      lines.add("Skipped: " + longTests + " tests that only ./wcn test --long runs");
    }
    for (Result failed : with(Outcome.FAILED)) {
      lines.add("FAILED: " + failed.test());
      shortTrace(failed).stream()
          .limit(MAX_FAILURE_LINES)
          .forEach(line -> lines.add("    " + line));
    }
    lines.add("Total: " + totals());
    return lines;
  }

  /**
   * Keeps each exception's message, its top frames and the frames of the test. If another thread
   * has thrown the failure, the test appears only in a cause or a suppressed exception.
   */
  private static List<String> shortTrace(Result failed) {
    List<String> kept = new ArrayList<>();
    int depth = 0;
    for (String line : failed.detail().strip().lines().toList()) {
      depth = line.strip().startsWith("at ") ? depth + 1 : 0;
      if (depth <= TOP_FRAMES || line.contains(failed.testClass())) {
        kept.add(line);
      }
    }
    return kept;
  }
}
