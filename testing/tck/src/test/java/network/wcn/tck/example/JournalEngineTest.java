package network.wcn.tck.example;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.wcn.port.storage.RecordStore;
import network.wcn.tck.storage.StoreAssertions;
import network.wcn.tck.storage.StoreEngineSuite;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that databases of the example engine can be opened, copied and examined. */
final class JournalEngineTest extends StoreEngineSuite {
  JournalEngineTest() {
    super(new JournalEngine(() -> 1_760_000_000L * 1_000_000));
  }

  /** Release 0.5.0 wrote this file: a value, an older value of the same key, and a field. */
  @Test
  void aJournalOfFormat1IsMergedAndUpgraded(@TempDir Path old) throws IOException {
    Files.writeString(old.resolve("FORMAT"), "wcn-example-journal 1\n");
    Files.copy(
        Path.of("src/test/resources/journal-format-1"),
        Files.createDirectory(old.resolve("db")).resolve("journal"));

    for (int opening = 0; opening < 2; opening++) {
      try (RecordStore store = new JournalEngine(() -> 0).open(old)) {
        assertThat(StoreAssertions.recordsOf(store))
            .map(row -> row.record().payload().toUtf8())
            .containsExactly("newer", "field");
      }
    }
  }

  /**
   * Release 0.6.0 wrote this file: a record that it then removed, and a row of each of the engine
   * kit's two formats.
   */
  @Test
  void aJournalOfFormat2KeepsItsDeletesAndMilliseconds(@TempDir Path old) throws IOException {
    Files.writeString(old.resolve("FORMAT"), "wcn-example-journal 2\n");
    Files.copy(
        Path.of("src/test/resources/journal-format-2"),
        Files.createDirectory(old.resolve("db")).resolve("journal"));

    for (int opening = 0; opening < 2; opening++) {
      try (RecordStore store = new JournalEngine(() -> 0).open(old)) {
        assertThat(StoreAssertions.recordsOf(store))
            .map(row ->
                row.record().payload().toUtf8()
                    + " "
                    + row.record().header().expiration().unixMillis())
            .containsExactlyInAnyOrder("second 1800000060000", "millisecond 1800000060250");
      }
    }
  }
}
