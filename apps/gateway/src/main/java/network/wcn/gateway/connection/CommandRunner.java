package network.wcn.gateway.connection;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import network.wcn.domain.Bytes;
import network.wcn.gateway.command.Action;
import network.wcn.gateway.command.SingleCall;

/**
 * Runs commands on worker threads, and limits the total size of the large ones that run at once. A
 * running command is copied several times, and nodes reject requests beyond their own limits, so
 * waiting here is cheaper. Small commands never wait. Thread-safe.
 */
final class CommandRunner {
  /** Sizes are rounded down to this unit. */
  private static final int BYTES_PER_PERMIT = 16 << 10;

  private final Executor workers;

  private final int maxPermits;
  private final Semaphore permits;

  private final LargeKeys largeKeys = new LargeKeys();

  /** A command of more than {@code maxRunningBytes} runs when no other large one does. */
  CommandRunner(Executor workers, long maxRunningBytes) {
    this.workers = workers;

    this.maxPermits = Math.toIntExact(maxRunningBytes / BYTES_PER_PERMIT);
    this.permits = new Semaphore(maxPermits, true);
  }

  /**
   * Starts a command without blocking the caller.
   *
   * @param loop starts non-blocking commands. Its tasks run after all sockets have been read, and
   *     doing one stage for many requests at a time uses less CPU.
   * @param run runs the given steps; called on a worker if they may block
   */
  void start(
      Action.Work work,
      long requestBytes,
      BufferBudget.Share memory,
      Executor loop,
      Consumer<Action.Work> run) {
    if (work.scripts().isPresent()) {
      // A script can run for seconds, so it is limited by its lane and takes none of these permits.
      long expectedBytes = expectedBytes(work.keys(), requestBytes);
      workers.execute(() ->
          work.scripts()
              .get()
              .execute(expectedBytes, memory::beforeLongWait, () -> run.accept(work)));
      return;
    }
    Optional<SingleCall> single =
        isSmall(work.keys(), requestBytes) ? work.singleCall().get() : Optional.empty();
    if (single.isPresent()) {
      loop.execute(() ->
          single
              .get()
              .start(
                  remaining -> run.accept(work.withSteps(remaining)),
                  remaining -> workers.execute(() -> run.accept(work.withSteps(remaining)))));
    } else {
      execute(work.keys(), requestBytes, () -> run.accept(work));
    }
  }

  /** Runs a command on a worker. */
  void execute(List<Bytes> keys, long requestBytes, Runnable command) {
    int needed = permitsFor(keys, requestBytes);
    workers.execute(() -> runWith(needed, command));
  }

  boolean isSmall(List<Bytes> keys, long requestBytes) {
    return permitsFor(keys, requestBytes) == 0;
  }

  private int permitsFor(List<Bytes> keys, long requestBytes) {
    return (int) Math.min(expectedBytes(keys, requestBytes) / BYTES_PER_PERMIT, maxPermits);
  }

  private long expectedBytes(List<Bytes> keys, long requestBytes) {
    return Math.max(requestBytes, largeKeys.expectedBytes(keys));
  }

  /** Records the combined size of a finished command's request and reply. */
  void recordSize(List<Bytes> keys, long sizeBytes) {
    largeKeys.record(keys, sizeBytes);
  }

  private void runWith(int needed, Runnable command) {
    if (needed == 0) {
      // On a fair semaphore, even acquiring zero permits would queue.
      command.run();
      return;
    }
    permits.acquireUninterruptibly(needed);
    try {
      command.run();
    } finally {
      permits.release(needed);
    }
  }
}
