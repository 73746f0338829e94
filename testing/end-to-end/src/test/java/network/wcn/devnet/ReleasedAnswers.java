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
 * Runs the commands and calls the routes that releases have had, and fails when a status has
 * changed or a JSON member is gone. With {@code -Dwcn.release=true} it records today's answers.
 *
 * @see "docs/reference/compatibility.md"
 */
final class ReleasedAnswers {
  static final Duration SETTLING_TIME = Duration.ofMinutes(1);
  private static final Path RECORDS = Path.of("src/test/resources/released");
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private ReleasedAnswers() {}

  static void check(RecordedCalls calls, String name) throws IOException, InterruptedException {
    List<String> answers = new ArrayList<>();
    List<String> broken = new ArrayList<>();
    for (String line : Files.readAllLines(RECORDS.resolve(name))) {
      ReleasedCall released = ReleasedCall.parse(line);
      ReleasedCall today = settledAnswer(calls, released);
      answers.add(today.toString());
      if (!released.isKeptBy(today) && (released.isRecorded() || !isRecording())) {
        broken.add(difference(released, today));
      }
    }
    assertEquals("", String.join("\n", broken), "released, and changed");
    if (isRecording()) {
      Files.write(RECORDS.resolve(name), answers);
    }
  }

  private static ReleasedCall settledAnswer(RecordedCalls calls, ReleasedCall released)
      throws IOException, InterruptedException {
    long deadline = System.nanoTime() + SETTLING_TIME.toNanos();
    ReleasedCall today = calls.make(released.call());
    while (released.isRecorded()
        && released.isRepeatable()
        && !released.isKeptBy(today)
        && System.nanoTime() < deadline) {
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
      today = calls.make(released.call());
    }
    return today;
  }

  private static boolean isRecording() {
    return Boolean.getBoolean("wcn.release");
  }

  private static String difference(ReleasedCall released, ReleasedCall today) {
    TreeSet<String> gone = new TreeSet<>(released.members());
    gone.removeAll(today.members());
    return "%s: status %d, was %d; gone: %s"
        .formatted(released.call(), today.status(), released.status(), gone);
  }
}
