package network.wcn.app.db.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import network.wcn.app.db.formats.FormatFixtures;
import network.wcn.harness.Extended;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A database without other replicas, which is restarted with different clocks. */
@Extended
class LastUseIT {
  private static final long NOON = 1_800_000_000L;

  @TempDir Path directory;
  private long nowSeconds = NOON;

  private RestorableStore start() {
    RestorableStore store =
        new RestorableStore(
            FormatFixtures.engines().getFirst(),
            directory,
            () -> nowSeconds * 1_000_000,
            StoreListener.NONE);
    store.lastUse().awaitClock();
    return store;
  }

  private void serveAt(long unixSeconds) {
    try (RestorableStore store = start()) {
      nowSeconds = unixSeconds;
      store.lastUse().noteRequest();
      store.lastUse().tick();
    }
  }

  @Test
  void aClockBehindTheLastReadIsAwaitedAlsoAfterAnotherRestart() {
    serveAt(NOON + 10);
    nowSeconds = NOON - 3_600;
    serveAt(NOON - 3_600);

    try (RestorableStore store = start()) {
      assertThat(store.lastUse().secondsBehind()).isEqualTo(3_610);
      nowSeconds = NOON + 10;
      assertThat(store.lastUse().secondsBehind()).isZero();
    }
  }

  @Test
  void aClockThatIsCorrectedWhileTheDatabaseRunsIsNotAwaited() {
    nowSeconds = NOON + 86_400;
    serveAt(NOON);

    try (RestorableStore store = start()) {
      assertThat(store.lastUse().secondsBehind()).isZero();
    }
  }

  @Test
  void theOwnerCanConfirmAClockThatWasCorrectedDuringARestart() {
    serveAt(NOON + 86_400);
    nowSeconds = NOON;
    try (RestorableStore store = start()) {
      store.lastUse().confirmClock();
    }

    try (RestorableStore store = start()) {
      assertThat(store.lastUse().secondsBehind()).isZero();
    }
  }
}
