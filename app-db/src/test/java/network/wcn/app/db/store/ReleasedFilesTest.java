package network.wcn.app.db.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Path;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Reads the files beside a database's records, as release 0.4.0 wrote them. */
class ReleasedFilesTest {
  private static final Path DIRECTORY = Path.of("src/test/resources/formats/files-218232fd");

  @Test
  void theCommitPositionIsRead() throws IOException {
    assertEquals(OptionalLong.of(171_798_699_041L), CommitFile.read(DIRECTORY));
  }

  @Test
  void theLatestLossIsRead() throws IOException {
    LatestLoss loss = LatestLoss.in(DIRECTORY).orElseThrow();

    assertEquals(1_758_196_800_000_000L, loss.since());
    assertFalse(loss.isNew());
  }
}
