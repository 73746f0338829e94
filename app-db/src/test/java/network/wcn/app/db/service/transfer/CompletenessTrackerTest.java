package network.wcn.app.db.service.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import network.wcn.app.base.http.Readiness;
import network.wcn.app.base.http.Unready;
import network.wcn.app.db.backup.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompletenessTrackerTest {
  private final Readiness readiness = new Readiness();
  private long nanos;
  private TestDatabase database;
  private CompletenessTracker tracker;

  @BeforeEach
  void openAnEmptyDatabase(@TempDir Path directory) throws IOException {
    database = new TestDatabase(directory);
    tracker = new CompletenessTracker(database.store.missing(), readiness, () -> nanos);
    readiness.set(Unready.STARTING, false);
  }

  @AfterEach
  void closeDatabase() {
    database.close();
  }

  @Test
  void aRebuildIsStalledAMinuteAfterTheFirstRequest() {
    assertThat(reasonsAfter(Duration.ofHours(1))).isEmpty();

    tracker.requested(OptionalLong.empty());

    assertThat(reasonsAfter(Duration.ofSeconds(59))).containsExactly(Unready.REFILLING);
    assertThat(reasonsAfter(Duration.ofSeconds(2))).containsExactly(Unready.UNFILLED);
  }

  @Test
  void arrivingDataEndsAStall() {
    tracker.requested(OptionalLong.empty());
    assertThat(reasonsAfter(Duration.ofMinutes(2))).containsExactly(Unready.UNFILLED);

    tracker.imported();

    assertThat(reasonsAfter(Duration.ofSeconds(59))).containsExactly(Unready.REFILLING);
  }

  private List<Unready> reasonsAfter(Duration time) {
    nanos += time.toNanos();
    tracker.updateReadiness();
    return readiness.reasons();
  }
}
