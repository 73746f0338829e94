package network.wcn.adapter.evm;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.wcn.harness.Extended;
import network.wcn.harness.IfChanged;
import network.wcn.tck.chain.ContractPackages;
import network.wcn.tck.process.ChildProcess;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Checks our Solidity with solhint and Slither, as {@code contracts/lint} pins and sets them. */
@Extended
class ContractLintIT {
  private static final Path ROOT = TestChain.ROOT.toAbsolutePath().normalize();
  private static final Path CONTRACTS = ROOT.resolve("adapters-evm/contracts");
  private static final Path LINT = CONTRACTS.resolve("lint");

  @Test
  @IfChanged("adapters-evm/contracts")
  void solhintHasNoWarning() throws Exception {
    assertPasses(
        new ProcessBuilder(
                "node",
                ContractPackages.install(ROOT, LINT).resolve("solhint/solhint.js").toString(),
                "--disc", // Do not look for updates.
                "--noPoster",
                "--max-warnings=0",
                "--config=lint/solhint.json",
                "src/**/*.sol")
            .directory(CONTRACTS.toFile()));
  }

  @Test
  @EnabledIfSystemProperty(named = "wcn.long", matches = "true")
  void slitherHasNoFinding(@TempDir Path project) throws Exception {
    Path modules = ContractPackages.install(ROOT);
    Files.createSymbolicLink(project.resolve("src"), CONTRACTS.resolve("src"));
    Files.createSymbolicLink(project.resolve("@openzeppelin"), modules.resolve("@openzeppelin"));
    new ObjectMapper().writeValue(project.resolve("input.json").toFile(), compilerInput());
    ProcessBuilder slither =
        new ProcessBuilder(
                installSlither().toString(),
                "input.json",
                "--config-file=" + LINT.resolve("slither.config.json"),
                "--solc=" + LINT.resolve("solc.mjs"))
            .directory(project.toFile());
    slither.environment().put("WCN_CONTRACTS_MODULES", modules.toString());

    assertPasses(slither);
  }

  private static void assertPasses(ProcessBuilder command)
      throws IOException, InterruptedException {
    try (ChildProcess tool = ChildProcess.start(command)) {
      int status = tool.awaitExit();
      assertThat(status).as("%s", String.join("\n", tool.lines())).isZero();
    }
  }

  private static Map<String, Object> compilerInput() throws IOException {
    try (Stream<Path> files = Files.walk(CONTRACTS.resolve("src"))) {
      var sources =
          files
              .map(file -> CONTRACTS.relativize(file).toString())
              .filter(name -> name.endsWith(".sol"))
              .collect(Collectors.toMap(name -> name, name -> Map.of("urls", List.of(name))));
      return Map.of(
          "language",
          "Solidity",
          "sources",
          sources,
          "settings",
          Map.of(
              "evmVersion",
              "cancun",
              "optimizer",
              Map.of("enabled", true),
              "metadata",
              Map.of("appendCBOR", false)));
    }
  }

  /** Returns the program, from a virtual environment of Python below {@code .build}. */
  private static Path installSlither() throws IOException, InterruptedException {
    Path environment = ROOT.resolve(".build/slither");
    if (!Files.exists(environment.resolve("bin/pip"))) {
      ChildProcess.run(new ProcessBuilder("python3", "-m", "venv", environment.toString()));
    }
    ChildProcess.run(
        new ProcessBuilder(
            environment.resolve("bin/pip").toString(),
            "install",
            "--quiet",
            "--no-compile",
            "--disable-pip-version-check",
            "--requirement=" + LINT.resolve("requirements.txt")));
    return environment.resolve("bin/slither");
  }
}
