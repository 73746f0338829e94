package network.wcn.arch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.wcn.harness.Extended;
import network.wcn.tck.chain.ContractPackages;
import network.wcn.tck.process.ChildProcess;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Checks the code that is not Java or Solidity: shell, JavaScript, Go and the formal models. */
@Extended
class LintIT {
  private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
  private static final Set<String> NOT_SOURCES = Set.of("target", "node_modules", ".build", ".git");
  private static final Pattern SHELL = Pattern.compile("#!.*\\b(ba)?sh|# shellcheck shell=.*");

  @Test
  void shellCheckHasNoFinding() throws Exception {
    assumeTrue(ChildProcess.isOnPath("shellcheck"), "needs ShellCheck");

    ChildProcess.run(command(LintIT::isShell, "shellcheck", "--external-sources"));
  }

  @Test
  void esLintHasNoFinding() throws Exception {
    Path modules = ContractPackages.install(ROOT, ROOT.resolve("arch-tests/lint"));
    ProcessBuilder eslint =
        command(
            file -> file.endsWith(".html") || file.endsWith(".mjs"),
            "node",
            modules.resolve("eslint/bin/eslint.js").toString(),
            "--max-warnings=0",
            "--config=arch-tests/lint/eslint.config.mjs");
    eslint.environment().put("WCN_LINT_MODULES", modules.toString());

    ChildProcess.run(eslint);
  }

  @Test
  @EnabledIfSystemProperty(named = "wcn.long", matches = "true")
  void goVetHasNoFinding() throws Exception {
    ChildProcess.run(
        new ProcessBuilder("go", "vet", ".")
            .directory(ROOT.resolve("testing/end-to-end/src/test/go/checker").toFile()));
  }

  @Test
  @EnabledIfSystemProperty(named = "wcn.long", matches = "true")
  void theFormalModelsHoldAndNeedEachOfTheirRules() throws Exception {
    ChildProcess.run(new ProcessBuilder(ROOT.resolve("testing/simulator/model/check").toString()));
  }

  private static boolean isShell(String file) {
    try (Stream<String> lines = Files.lines(ROOT.resolve(file), StandardCharsets.ISO_8859_1)) {
      return lines.findFirst().filter(SHELL.asMatchPredicate()).isPresent();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns a command that ends with the project's files of one kind. */
  private static ProcessBuilder command(Predicate<String> kind, String... words)
      throws IOException {
    List<String> files = sources(ROOT).stream().filter(kind).toList();
    assertThat(files).isNotEmpty();
    return new ProcessBuilder(Stream.concat(Stream.of(words), files.stream()).toList())
        .directory(ROOT.toFile());
  }

  /** Does not enter the directories of builds, which other modules change meanwhile. */
  private static List<String> sources(Path directory) throws IOException {
    List<String> files = new ArrayList<>();
    try (Stream<Path> entries = Files.list(directory)) {
      for (Path entry :
          entries.filter(each -> !NOT_SOURCES.contains(each.getFileName().toString())).toList()) {
        files.addAll(
            Files.isDirectory(entry) ? sources(entry) : List.of(ROOT.relativize(entry).toString()));
      }
    }
    return files;
  }
}
