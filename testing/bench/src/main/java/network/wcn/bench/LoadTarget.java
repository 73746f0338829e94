package network.wcn.bench;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import network.wcn.bench.load.Callers;
import network.wcn.bench.load.LoadClient;
import network.wcn.bench.load.LoadStatistics;
import network.wcn.bench.load.OperationKind;
import network.wcn.bench.load.ResourceUse;

/**
 * Measures how fast a network or server answers many callers.
 *
 * @param name of the network or server in the report
 * @param nodes finds the running nodes, whose CPU time is measured
 * @param databases likewise
 */
public record LoadTarget(
    String name,
    LoadClient links,
    Callers callers,
    Supplier<List<ProcessHandle>> nodes,
    Supplier<List<ProcessHandle>> databases) {
  /** Code that has not run yet is slow. */
  private static final Duration WARM_UP = Duration.ofSeconds(2);

  LoadTarget withCallTimeout(Duration timeout) {
    return new LoadTarget(name, links.withCallTimeout(timeout), callers, nodes, databases);
  }

  /** Measures one load, after a short one of which only errors and wrong answers count. */
  LoadRow measure(int count, Optional<OperationKind> only, Duration duration)
      throws InterruptedException {
    LoadStatistics figures = new LoadStatistics();
    callers.runFor(WARM_UP, count, links, figures, only);
    figures.forgetLatencies();
    ResourceUse nodesBefore = ResourceUse.of(nodes.get());
    ResourceUse before = ResourceUse.of(databases.get());
    long began = System.nanoTime();
    callers.runFor(duration, count, links, figures, only);
    double seconds = (System.nanoTime() - began) / 1e9;
    ResourceUse after = ResourceUse.of(databases.get());
    double served = Math.max(1, figures.servedCount());
    return new LoadRow(
        name,
        only.map(OperationKind::toString).orElse("mix"),
        count,
        seconds,
        figures,
        ResourceUse.of(nodes.get()).cpuMicrosSince(nodesBefore) / served,
        after.cpuMicrosSince(before) / served,
        (after.packets() - before.packets()) / served);
  }
}
