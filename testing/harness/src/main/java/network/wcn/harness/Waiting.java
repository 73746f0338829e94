package network.wcn.harness;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/**
 * Awaitility with this project's defaults: {@code await().until(link::isOpen)}.
 *
 * <p>The condition runs on the test's thread, and an exception from it fails the test at once. It
 * is checked immediately, and then less and less often, so that a long wait leaves the CPU to the
 * servers under test.
 */
public final class Waiting {
  /** Generous, because it only has to end a failing test, even on a busy machine. */
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private static final long MAX_POLL_INTERVAL_MILLIS = 200;

  private Waiting() {}

  /** Starts a wait that fails after two minutes. */
  public static ConditionFactory await() {
    return Awaitility.await()
        .atMost(TIMEOUT)
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .pollInterval(
            (count, _) -> Duration.ofMillis(Math.min(2L * count, MAX_POLL_INTERVAL_MILLIS)))
        // Otherwise an exception on any thread, which many tests provoke, would end the wait.
        .dontCatchUncaughtExceptions();
  }

  /** Starts a wait whose failure includes {@code message}. */
  public static ConditionFactory await(String message) {
    return await().alias(message);
  }
}
