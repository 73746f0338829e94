package network.wcn.app.base.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class WorkProgressTest {
  private final AtomicLong seconds = new AtomicLong();
  private final WorkProgress progress = new WorkProgress(() -> seconds.get() * 1_000_000_000);

  @Test
  void eachStageHasItsOwnPercentageAndTimeLeft() throws IOException {
    progress.begin("Copying", 10);
    progress.advance(10);
    seconds.set(100);

    byte[] _ =
        progress.reading("Verifying", new ByteArrayInputStream(new byte[400]), 400).readNBytes(100);
    seconds.set(130);

    assertEquals(Optional.of("Verifying: 25 %, 1 min 30 s left"), progress.text());
  }

  @Test
  void aStageOfUnknownSizeShowsOnlyItsName() {
    progress.begin("Copying", 0);
    progress.advance(10);

    assertEquals(Optional.of("Copying"), progress.text());
  }
}
