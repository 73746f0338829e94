package network.wcn.app.base.command;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/** Shows how far a long command is: on standard error, so that programs can read its answer. */
public final class ProgressLine {
  private static final String ERASE_LINE = "\r\u001b[K";

  private final PrintWriter err;
  private final boolean isTerminal = LiveText.isPossible();

  ProgressLine(PrintWriter err) {
    this.err = err;
  }

  /** Returns the time between two lines: 1 s on a terminal, else 10 s. */
  public Duration interval() {
    return Duration.ofSeconds(isTerminal ? 1 : 10);
  }

  /** Shows {@code text} instead of the previous one. */
  public void show(String text) {
    String shown = Printable.lines(text);
    err.print(isTerminal ? ERASE_LINE + shown : shown + "\n");
    err.flush();
  }

  /** Runs {@code work}; meanwhile shows what {@code text} says of the seconds since it began. */
  public <T> T during(LongFunction<String> text, Supplier<T> work) {
    try (Ticking _ = ticking(text)) {
      return work.get();
    }
  }

  /** Shows what {@code text} says of the seconds from now on, until the result is closed. */
  public Ticking ticking(LongFunction<String> text) {
    long begun = System.nanoTime();
    ScheduledExecutorService line =
        Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("progress").daemon().factory());
    var _ =
        line.scheduleAtFixedRate(
            () -> show(text.apply(TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begun))),
            interval().toSeconds(),
            interval().toSeconds(),
            TimeUnit.SECONDS);
    return () -> {
      line.close();
      if (isTerminal) {
        err.print(ERASE_LINE);
        err.flush();
      }
    };
  }

  /** A progress line that renews itself. */
  public interface Ticking extends AutoCloseable {
    /** Ends it; on a terminal, the next output takes its place. */
    @Override
    void close();
  }
}
