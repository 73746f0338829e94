package network.wcn.bench.load;

import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Runs the callers of a load at the same time. */
final class VirtualThreads {
  private VirtualThreads() {}

  /** Runs each caller on a virtual thread, and waits for all. */
  static void runAll(List<Runnable> callers) throws InterruptedException {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<?> running : callers.stream().map(threads::submit).toList()) {
        running.get();
      }
    } catch (ExecutionException e) {
      throw new IllegalStateException("a caller failed", e.getCause());
    }
  }
}
