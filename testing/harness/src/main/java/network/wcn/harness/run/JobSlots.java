package network.wcn.harness.run;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;

/**
 * Decides when the next test JVM starts. Some tests compute and others mostly wait, so any fixed
 * number would either leave cores idle or overload them. Beyond a minimum, a JVM starts only while
 * CPU time is left over.
 */
final class JobSlots {
  private static final Duration SAMPLE_TIME = Duration.ofSeconds(3);
  private static final double BUSY_LOAD = 0.85;

  /** Each test JVM and its servers may take this much. */
  private static final long BYTES_PER_JOB = 2L << 30;

  private final OperatingSystemMXBean system =
      ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
  private final int min =
      Integer.getInteger("wcn.test.jobs", Math.min(system.getAvailableProcessors() + 1, 4));
  private final int max =
      Integer.getInteger(
          "wcn.test.jobs", Math.clamp(system.getTotalMemorySize() / BYTES_PER_JOB, min, min + 2));
  private int running;

  int max() {
    return max;
  }

  synchronized void acquire() throws InterruptedException {
    while (running >= min) {
      int before = running;
      double _ = system.getCpuLoad(); // Starts a sample.
      wait(SAMPLE_TIME.toMillis());
      double load = system.getCpuLoad(); // Negative if unknown.
      if (running == before && running < max && load >= 0 && load < BUSY_LOAD) {
        break;
      }
    }
    running++;
  }

  synchronized void release() {
    running--;
    notifyAll();
  }
}
