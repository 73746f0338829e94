package network.wcn.gateway.connection;

import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import network.wcn.domain.Bytes;

/**
 * Runs commands on worker threads, and makes large ones wait for each other. A running command is
 * copied several times, and nodes reject what exceeds their own limits, so waiting here is cheaper.
 * Small commands never wait. Safe for use by many threads.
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

  /** Starts a command without blocking the caller. */
  void execute(List<Bytes> keys, long requestBytes, Runnable command) {
    long expectedBytes = Math.max(requestBytes, largeKeys.expectedBytes(keys));
    int needed = (int) Math.min(expectedBytes / BYTES_PER_PERMIT, maxPermits);
    workers.execute(needed == 0 ? command : () -> runWith(needed, command));
  }

  /** Notes the size of a finished command's request and reply together. */
  void finished(List<Bytes> keys, long sizeBytes) {
    largeKeys.record(keys, sizeBytes);
  }

  private void runWith(int needed, Runnable command) {
    permits.acquireUninterruptibly(needed);
    try {
      command.run();
    } finally {
      permits.release(needed);
    }
  }
}
