package network.wcn.app.db.formats;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import network.wcn.app.db.backup.BackupManifest;
import network.wcn.app.db.backup.DatabaseBackupReader;
import network.wcn.domain.release.Release;
import network.wcn.port.backup.CopyableStore;
import network.wcn.tck.storage.StoreAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Opens a database backup of format 2, from a single machine that was finalized at 0.8.0. */
class MarkedBackupTest {
  private static final Path BACKUP = Path.of("src/test/resources/formats/finalized-2.dump");
  private static final Release FINALIZED = new Release(0, 8, 0);

  @Test
  void itKeepsItsRecordsAndItsMark(@TempDir Path directory) throws IOException {
    BackupManifest _ = new DatabaseBackupReader(List.of()).extract(BACKUP, directory);

    try (CopyableStore store = FormatFixtures.engines().getFirst().open(directory)) {
      assertThat(StoreAssertions.recordsOf(store))
          .map(row -> row.record().payload().toUtf8())
          .contains("hello");
    }
    assertThat(directory.resolve("FORMAT")).content().contains("needs release " + FINALIZED);
  }
}
