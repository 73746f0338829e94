package network.wcn.harness.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.abort;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import network.wcn.harness.Extended;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the nested sample classes in real JVMs. */
class TestRunTest {
  @TempDir Path directory;

  static class Mixed {
    @Test
    void passes() {}

    @Test
    void fails() {
      fail("the first failure");
    }

    @Test
    void isSkipped() {
      abort("needs a tool");
    }

    @Test
    @Extended
    void needsMore() {}
  }

  static class BrokenCleanup {
    @Test
    void passes() {}

    @AfterAll
    static void cleanUp() {
      fail("the second failure");
    }
  }

  static class FailureFromElsewhere {
    @Test
    void fails() {
      StackTraceElement[] frames = new StackTraceElement[100];
      Arrays.fill(frames, new StackTraceElement("Transport", "read", "Transport.java", 1));
      RuntimeException failure = new IllegalStateException("refused");
      failure.setStackTrace(frames);
      failure.addSuppressed(new IllegalStateException("called from here"));
      throw failure;
    }
  }

  static class Exiting {
    @Test
    void exits() {
      Runtime.getRuntime().halt(0);
    }
  }

  static class Hanging {
    @Test
    void hangs() {
      new Semaphore(0).acquireUninterruptibly();
    }
  }

  private Fork fork(Tier tier, Class<?> sample, Duration timeout) {
    return new Fork(
        directory,
        List.of("-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path")),
        tier,
        List.of(sample.getName()),
        directory.resolve(sample.getSimpleName()),
        timeout);
  }

  private String summary(Tier tier, Class<?>... samples) throws Exception {
    List<Fork> forks = Stream.of(samples).map(sample -> fork(tier, sample, Duration.ZERO)).toList();
    return String.join("\n", TestRun.run(forks).summary());
  }

  @Test
  void everyFailureIsReportedBeforeTheTotals() throws Exception {
    assertThat(summary(Tier.DEFAULT, Mixed.class, BrokenCleanup.class))
        .contains("the first failure", "the second failure", "isSkipped(): needs a tool")
        .endsWith("\nTotal: 1 passed, 2 failed, 1 skipped");
  }

  @Test
  void aFailureOfAnotherThreadShowsTheLineOfTheTest() throws Exception {
    assertThat(summary(Tier.DEFAULT, FailureFromElsewhere.class))
        .contains("refused", "Transport.read", "FailureFromElsewhere.fails(TestRunTest.java:");
  }

  @Test
  void theExtendedTierRunsOnlyWhatTheDefaultTierLeavesOut() throws Exception {
    assertThat(summary(Tier.EXTENDED, Mixed.class, BrokenCleanup.class))
        .isEqualTo("Total: 1 passed, 0 failed, 0 skipped");
  }

  @Test
  void aJvmThatExitsDuringATestFailsEvenWithStatusZero() throws Exception {
    assertThat(summary(Tier.DEFAULT, Exiting.class))
        .contains("ended unexpectedly with status 0")
        .endsWith("0 passed, 1 failed, 0 skipped");
  }

  @Test
  void aTestThatIgnoresInterruptsIsKilled() throws Exception {
    Results results = fork(Tier.DEFAULT, Hanging.class, Duration.ofSeconds(1)).run();

    assertThat(results.hasFailures()).isTrue();
    assertThat(results.summary()).anyMatch(line -> line.contains("was killed after 1 s"));
  }
}
