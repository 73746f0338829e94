package network.wcn.bench.load;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import network.wcn.domain.identity.Namespace;

/** Puts load on servers for a benchmark: runs many clients at once, each on a virtual thread. */
public final class Callers {
  private final List<Caller> callers;

  public Callers(int count, Namespace namespace, LoadSettings settings) {
    callers =
        IntStream.range(0, count)
            .mapToObj(number -> new Caller(number, namespace, settings))
            .toList();
  }

  /** Lets every caller write its single records, its map, or both, until a write fails. */
  public LoadStatistics fill(LoadClient servers, boolean withRecords, boolean withMap)
      throws InterruptedException {
    LoadStatistics figures = new LoadStatistics();
    fill(servers, figures, withRecords, withMap);
    return figures;
  }

  /** Fills in the same way; {@code figures} shows meanwhile how far that is. */
  public void fill(LoadClient servers, LoadStatistics figures, boolean withRecords, boolean withMap)
      throws InterruptedException {
    each(callers.size(), caller -> caller.fill(servers, figures, withRecords, withMap));
  }

  /**
   * Lets the first {@code count} callers make operations while {@code goesOn}.
   *
   * @param figures receives the result of every operation
   * @param only the kind to make, instead of a mix
   */
  public void run(
      int count,
      LoadClient servers,
      LoadStatistics figures,
      Optional<OperationKind> only,
      BooleanSupplier goesOn)
      throws InterruptedException {
    each(count, caller -> caller.run(servers, figures, only, goesOn));
  }

  /** Like {@link #run}, for a time. */
  public void runFor(
      Duration duration,
      int count,
      LoadClient servers,
      LoadStatistics figures,
      Optional<OperationKind> only)
      throws InterruptedException {
    long deadline = System.nanoTime() + duration.toNanos();
    run(count, servers, figures, only, () -> System.nanoTime() - deadline < 0);
  }

  /** Reads everything that any caller ever wrote. */
  public LoadStatistics verify(LoadClient servers) throws InterruptedException {
    LoadStatistics figures = new LoadStatistics();
    each(callers.size(), caller -> caller.verify(servers, figures));
    return figures;
  }

  private void each(int count, Consumer<Caller> work) throws InterruptedException {
    VirtualThreads.runAll(
        callers.stream().limit(count).<Runnable>map(caller -> () -> work.accept(caller)).toList());
  }
}
