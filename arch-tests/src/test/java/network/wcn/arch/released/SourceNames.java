package network.wcn.arch.released;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the public names that exist only as string literals in the sources. */
final class SourceNames {
  private static final Path ROOT = Path.of("..");
  private static final String SERVERS = "(?:app-|libs/|apps/(?!cli)|adapters-).+|ports|client";
  private static final String PROGRAMS = "app.+|libs/.+|testing/devnet";
  private static final String WITH_VARIABLES =
      "app.+|libs/.+|adapters-(?:evm|quic)|client|testing/(?:anvil|devnet|bench)";

  private static final Pattern MODULE = Pattern.compile("<module>(.+)</module>");
  private static final Pattern METRIC =
      Pattern.compile("\"((?:wcn_|futures?_|rocksdb_|wcn\\.client\\.)[a-z0-9_.]*[a-z0-9])\"");
  private static final Pattern JSON_MEMBER =
      Pattern.compile("\\.put(?:Array|Object|Null|POJO)?\\(\\s*\"([a-z]\\w*)\"");
  private static final Pattern ROUTE =
      Pattern.compile(
          "(?:\\.put\\(\\s*\"|\"(?=/(?:status|health|metrics|storage|samples|log|\\w+_dump)\\b))(/[\\w/.-]+)\"");
  private static final Pattern JAVA_VARIABLE =
      Pattern.compile("(?:\"|\\$\\{(?:env:)?)([A-Z][A-Z0-9]*(?:_[A-Z0-9]+)+)(?=[\"}]|:-)");
  private static final Pattern SHELL_VARIABLE = Pattern.compile("\\b(WCN_[A-Z0-9_]+|JAVA_OPTS)");

  private SourceNames() {}

  static Set<String> metrics() throws IOException {
    return find(METRIC, sources(SERVERS));
  }

  static Set<String> jsonMembers() throws IOException {
    return find(JSON_MEMBER, sources(PROGRAMS));
  }

  static Set<String> routes() throws IOException {
    return find(ROUTE, sources(SERVERS));
  }

  /** Returns the variables of programs and launchers, and other constants that look like one. */
  static Set<String> variables() throws IOException {
    Set<String> names = find(JAVA_VARIABLE, sources(WITH_VARIABLES));
    names.addAll(
        find(
            SHELL_VARIABLE,
            Stream.of("wcn", "packaging/bin/launcher", "packaging/tools")
                .map(ROOT::resolve)
                .toList()));
    return names;
  }

  private static List<Path> sources(String modulePattern) throws IOException {
    List<Path> sources = new ArrayList<>();
    for (String module : find(MODULE, List.of(ROOT.resolve("pom.xml")))) {
      if (module.matches(modulePattern)) {
        try (Stream<Path> files = Files.walk(ROOT.resolve(module).resolve("src/main/java"))) {
          files.filter(Files::isRegularFile).forEach(sources::add);
        }
      }
    }
    return sources;
  }

  private static Set<String> find(Pattern pattern, List<Path> files) throws IOException {
    Set<String> names = new TreeSet<>();
    for (Path file : files) {
      pattern.matcher(Files.readString(file)).results().forEach(hit -> names.add(hit.group(1)));
    }
    return names;
  }
}
