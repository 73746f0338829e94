package network.wcn.devnet;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;

/**
 * Runs the documented commands and calls the documented routes. It fails when a status has changed,
 * or a JSON member is gone that the docs name or the reference's admin port has.
 *
 * @see "docs/reference/compatibility.md"
 */
final class ReleasedAnswers {
  static final Duration SETTLING_TIME = Duration.ofMinutes(1);
  private static final Path RECORDS = Path.of("src/test/resources/released");
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private ReleasedAnswers() {}

  static void check(RecordedCalls calls, String name) throws IOException, InterruptedException {
    List<String> broken = new ArrayList<>();
    for (String line : Files.readAllLines(RECORDS.resolve(name))) {
      ReleasedCall released = ReleasedCall.parse(line);
      ReleasedCall today = settledAnswer(calls, released);
      if (!released.isKeptBy(today)) {
        broken.add(difference(released, today));
      }
    }
    assertEquals("", String.join("\n", broken), "released, and changed");
  }

  private static ReleasedCall settledAnswer(RecordedCalls calls, ReleasedCall released)
      throws IOException, InterruptedException {
    long deadline = System.nanoTime() + SETTLING_TIME.toNanos();
    ReleasedCall today = calls.make(released.call());
    while (released.isRepeatable() && !released.isKeptBy(today) && System.nanoTime() < deadline) {
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
      today = calls.make(released.call());
    }
    return today;
  }

  private static String difference(ReleasedCall released, ReleasedCall today) {
    TreeSet<String> gone = new TreeSet<>(released.members());
    gone.removeAll(today.members());
    return "%s: status %d, was %d; gone: %s"
        .formatted(released.call(), today.status(), released.status(), gone);
  }
}
