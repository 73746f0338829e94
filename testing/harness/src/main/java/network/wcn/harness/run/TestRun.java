package network.wcn.harness.run;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

/** Runs the tests of all modules, a few JVMs at a time, and prints every failure and the totals. */
public final class TestRun {
  private static final Path DURATIONS = Path.of("testing/harness/durations");
  private static final String RECORDING = "-Dwcn.test.record";

  private TestRun() {}

  /**
   * Exits with status 1 if a test has failed.
   *
   * @param arguments a tier, or {@code report} to summarize the tests that Maven has run; then the
   *     directories of the modules, and any {@code -Dname=value} for the tests
   */
  public static void main(String[] arguments)
      throws IOException, InterruptedException, ExecutionException {
    List<String> rest = List.of(arguments).subList(1, arguments.length);
    List<String> properties = rest.stream().filter(word -> word.startsWith("-D")).toList();
    List<Path> modules =
        rest.stream().filter(word -> !properties.contains(word)).map(Path::of).toList();
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(
                () -> ProcessHandle.current().descendants().forEach(ProcessHandle::destroy)));

    Results results =
        arguments[0].equals("report")
            ? readMavenReports(modules)
            : run(Tier.valueOf(arguments[0].toUpperCase(Locale.ROOT)), modules, properties);
    results.summary().forEach(System.out::println);
    System.exit(results.hasFailures() ? 1 : 0);
  }

  private static Results readMavenReports(List<Path> modules) throws IOException {
    Results results = Results.NONE;
    for (Path module : modules) {
      results =
          results
              .plus(Results.read(module.resolve("target/surefire-reports")))
              .plus(Results.read(module.resolve("target/failsafe-reports")));
    }
    return results;
  }

  private static Results run(Tier tier, List<Path> modules, List<String> properties)
      throws IOException, InterruptedException, ExecutionException {
    Path record = DURATIONS.resolve(tier + ".txt");
    Durations durations = Durations.read(record);
    List<Fork> together = new ArrayList<>();
    List<Fork> alone = new ArrayList<>();
    for (Path directory : modules) {
      BuiltModule module = new BuiltModule(directory);
      together.addAll(module.forks(tier, properties, durations, /* alone= */ false));
      alone.addAll(module.forks(tier, properties, durations, /* alone= */ true));
    }
    // The longest forks start first, so that no core is idle at the end.
    together.sort(Comparator.comparingDouble(fork -> -durations.secondsOf(fork.classes())));
    Results results = run(together);
    for (Fork fork : alone) {
      results = results.plus(run(List.of(fork)));
    }
    if (properties.contains(RECORDING)) {
      Durations.of(results).write(record);
    }
    return results.all().isEmpty()
        ? Results.failure(tier.toString(), "No tests were found.")
        : results;
  }

  /** Starts the forks in order. */
  static Results run(List<Fork> forks) throws InterruptedException, ExecutionException {
    JobSlots slots = new JobSlots();
    System.out.printf("Test JVMs to run: %d, up to %d at a time%n", forks.size(), slots.max());
    AtomicInteger finished = new AtomicInteger();
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      List<Future<Results>> running = new ArrayList<>();
      for (Fork fork : forks) {
        slots.acquire();
        running.add(
            threads.submit(() -> {
              try {
                return runAndShow(fork, finished, forks.size());
              } finally {
                slots.release();
              }
            }));
      }
      Results results = Results.NONE;
      for (Future<Results> each : running) {
        results = results.plus(each.get());
      }
      return results;
    }
  }

  private static Results runAndShow(Fork fork, AtomicInteger finished, int count)
      throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    Results results = fork.run();
    System.out.printf(
        "[%2d/%d] %-22s %4d s  %s%s%n",
        finished.incrementAndGet(),
        count,
        fork.module(),
        Duration.ofNanos(System.nanoTime() - startNanos).toSeconds(),
        results.totals(),
        results.hasFailures() ? "; see " + fork.output() : "");
    return results;
  }
}
