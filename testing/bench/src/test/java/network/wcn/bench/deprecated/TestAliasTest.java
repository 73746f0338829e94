package network.wcn.bench.deprecated;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import network.wcn.cli.Main;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class TestAliasTest {
  private static List<String> replacement(String command) {
    String[] words = command.split(" ", -1);
    CommandLine called = Main.commandLine(words).parseArgs(words).asCommandLineList().getLast();
    List<String> all = called.<TestAlias>getCommand().replacement();
    return all.subList(all.indexOf("-Dtest=none") + 1, all.size());
  }

  @Test
  void aCrashTestHandsItsOptionsToTheTestOfItsFault() {
    assertEquals(
        List.of(
            "-Dit.test=DiskFullIT",
            "-Dwcn.callers=8",
            "-Dwcn.engine=lmdb",
            "-Dwcn.flips=30",
            "-Dwcn.kills=30",
            "-Dwcn.seed=5",
            "-Dwcn.test.tmpdir=/mnt/disk"),
        replacement(
            "crash-test --fault disk-full --engine lmdb --clients 8 --seed 5 --dir /mnt/disk"));
  }

  @Test
  void theSizeOfABackupBecomesANumberOfRecords() {
    assertEquals(
        List.of(
            "-Dit.test=BackupBenchIT",
            "-Dwcn.bandwidth=0",
            "-Dwcn.records=9765",
            "-Dwcn.seconds=1"),
        replacement("bench backup --size 10 --rate 0 --duration 1"));
  }

  /** An alias would pass without running anything if its test were renamed. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "crash-test",
        "crash-test --fault disk-full",
        "crash-test --fault corruption",
        "bench storage",
        "bench storage --part server,transfers",
        "bench backup"
      })
  void everyTestThatAnAliasNamesExists(String command) throws IOException {
    String tests = replacement(command).getFirst().substring("-Dit.test=".length());
    for (String test : tests.split(",", -1)) {
      try (Stream<Path> benchmarks = Files.walk(Path.of("src/test/java"));
          Stream<Path> endToEnd = Files.walk(Path.of("../end-to-end/src/test/java"))) {
        Stream<Path> files = Stream.concat(benchmarks, endToEnd);
        assertTrue(files.anyMatch(file -> file.endsWith(test + ".java")), test);
      }
    }
  }

  @Test
  void theHelpShowsNoAlias() {
    CommandLine all = Main.commandLine();
    StringBuilder help = new StringBuilder(all.getUsageMessage());
    all.getSubcommands().values().stream()
        .filter(group -> List.of("bench", "devnet").contains(group.getCommandName()))
        .forEach(group -> help.append(group.getUsageMessage()));

    for (String alias : List.of("crash-test", "Deprecated", "--concurrency", "ledger")) {
      assertFalse(help.toString().contains(alias), alias);
    }
  }
}
