package network.wcn.arch.changed;

import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A Java file of a module, reduced to the names that it mentions outside of comments.
 *
 * @param path from the project's directory
 * @param module the module's directory
 * @param className qualified name of its top-level class
 * @param mentions qualified names of classes that it may use; most of them do not exist
 * @param fileNames the last segment of each of its strings, which may name a file that it reads
 */
record Source(
    String path, String module, String className, Set<String> mentions, Set<String> fileNames) {
  /** Matches literals too, so that a {@code //} within one starts no comment. */
  private static final Pattern LITERAL_OR_COMMENT =
      Pattern.compile(
          "(?s)\"\"\".*?\"\"\"|\"(?<string>(?:[^\"\\\\]++|\\\\.)*+)\"|'\\\\?.'"
              + "|(?<comment>//[^\n]*|/\\*.*?\\*/)");

  private static final Pattern CLASS_NAME =
      Pattern.compile("\\b(?<prefix>(?:[a-z]\\w*+\\.)*+)[A-Z]\\w*+");

  /** Reads the text of a file below {@code src/main/java} or {@code src/test/java}. */
  static Source of(String path, String module, String text) {
    String className = path.replaceFirst(".*?/src/\\w+/java/(.*)\\.java", "$1").replace('/', '.');
    String ownPackage = className.substring(0, className.lastIndexOf('.') + 1);

    Set<String> fileNames = new HashSet<>();
    StringBuilder code = new StringBuilder();
    Matcher part = LITERAL_OR_COMMENT.matcher(text);
    while (part.find()) {
      String string = part.group("string");
      if (string != null) {
        fileNames.add(string.substring(string.lastIndexOf('/') + 1));
      }
      part.appendReplacement(code, part.group("comment") == null ? "$0" : " ");
    }
    part.appendTail(code);

    Set<String> mentions = new HashSet<>();
    Matcher name = CLASS_NAME.matcher(code);
    while (name.find()) {
      mentions.add(name.group("prefix").isEmpty() ? ownPackage + name.group() : name.group());
    }
    return new Source(path, module, className, mentions, fileNames);
  }

  boolean isTestCode() {
    return path.startsWith(module + "/src/test/");
  }

  boolean isUnitTest() {
    return isTestCode() && className.endsWith("Test");
  }

  /** Benchmarks do not count: no tier runs them. */
  boolean isIntegrationTest() {
    return isTestCode() && className.endsWith("IT") && !className.endsWith("BenchIT");
  }
}
