package network.wcn.app.db.switching;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The running transfers that may write to this database alone. A transfer is routed only when it
 * begins and has no time limit, so the copy of a switch has to wait for the earlier ones.
 * Thread-safe.
 */
public final class LocalTransfers {
  private final Map<Thread, CompletableFuture<Void>> running = new ConcurrentHashMap<>();

  /** Runs a transfer, which must read the switch's route only after it has been started here. */
  public void run(Runnable transfer) {
    CompletableFuture<Void> ended = new CompletableFuture<>();
    running.put(Thread.currentThread(), ended);
    try {
      transfer.run();
    } finally {
      running.remove(Thread.currentThread());
      ended.complete(null);
    }
  }

  /** Waits for the transfers that are running now, but not for later ones. */
  void awaitRunning() {
    List.copyOf(running.values()).forEach(CompletableFuture::join);
  }
}
