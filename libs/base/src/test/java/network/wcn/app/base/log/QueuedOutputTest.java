package network.wcn.app.base.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class QueuedOutputTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  private final CompletableFuture<Void> reading = new CompletableFuture<>();
  private final CompletableFuture<Long> reported = new CompletableFuture<>();
  private final AtomicBoolean isFailing = new AtomicBoolean();
  private final ByteArrayOutputStream read = new ByteArrayOutputStream();
  private final AtomicLong dropped = new AtomicLong();

  private final QueuedOutput output =
      new QueuedOutput(
          new FilterOutputStream(read) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
              reading.join();
              if (isFailing.get()) {
                throw new IOException("No space left on device");
              }
              read.write(bytes, offset, length);
            }
          },
          4,
          reported::complete);

  private void write(String... lines) throws IOException {
    for (String line : lines) {
      output.write(line.getBytes(StandardCharsets.UTF_8));
    }
  }

  @Test
  void whileNobodyReadsWholeLinesAreDroppedAndCounted() throws Exception {
    write("a\n", "b\n", "c\n");
    output.countDroppedIn(dropped::addAndGet);
    write("d\n");

    assertEquals(2, dropped.get());
    assertFalse(output.awaitEmpty(Duration.ZERO));

    reading.complete(null);

    assertEquals(2, reported.join());
    assertEquals("a\nb\n", read.toString(StandardCharsets.UTF_8));
  }

  @Test
  void theLogGoesOnAfterItsTargetHasFailed() throws Exception {
    reading.complete(null);
    isFailing.set(true);
    write("a\n");
    assertTrue(output.awaitEmpty(LONG));

    isFailing.set(false);
    write("b\n");

    assertEquals(1, reported.join());
    assertEquals("b\n", read.toString(StandardCharsets.UTF_8));
  }
}
