package network.wcn.gateway.scheduler;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import network.wcn.domain.Bytes;

/**
 * A semaphore that serves users round-robin, and each user's connections round-robin too. A
 * caller's wait therefore does not depend on how many requests others have queued. Thread-safe.
 */
final class FairSemaphore {
  private final int total;
  private final int maxPerUser;

  /** A request for {@code count} permits, which are granted together. */
  private record Request(int count, CompletableFuture<Caller> permit) {}

  /**
   * The waiting requests, by user and then by connection. In both maps, the first entry is served
   * next.
   */
  @GuardedBy("this")
  private final SequencedMap<Bytes, SequencedMap<Long, Queue<Request>>> waiting =
      new LinkedHashMap<>();

  @GuardedBy("this")
  private final Map<Bytes, Integer> heldByUser = new HashMap<>();

  @GuardedBy("this")
  private int free;

  @GuardedBy("this")
  private int waitingCount;

  FairSemaphore(int count, int maxPerUser) {
    this.total = count;
    this.free = count;
    this.maxPerUser = maxPerUser;
  }

  /**
   * Returns a future that completes when the caller has a permit. The caller must later {@link
   * #release} the permit.
   */
  CompletableFuture<Caller> request(Caller caller) {
    return request(caller, 1);
  }

  synchronized CompletableFuture<Caller> request(Caller caller, int count) {
    CompletableFuture<Caller> permit = new CompletableFuture<>();
    waiting
        .computeIfAbsent(caller.user(), _ -> new LinkedHashMap<>())
        .computeIfAbsent(caller.connection(), _ -> new ArrayDeque<>())
        .add(new Request(count, permit));
    waitingCount++;
    grantAll();
    return permit;
  }

  /** Waits for a permit. Returns false, without a permit, if {@code giveUp} completes first. */
  boolean tryAcquire(Caller caller, CompletableFuture<?> giveUp) {
    CompletableFuture<Caller> permit = request(caller);
    Object _ = CompletableFuture.anyOf(permit, giveUp).join();
    return !withdraw(caller, permit);
  }

  /** Cancels a request for a permit. Returns false if the permit has already been granted. */
  private synchronized boolean withdraw(Caller caller, CompletableFuture<Caller> permit) {
    if (permit.isDone()) {
      return false;
    }
    var connections = Objects.requireNonNull(waiting.get(caller.user()));
    var queue = Objects.requireNonNull(connections.get(caller.connection()));
    queue.remove(new Request(1, permit));
    waitingCount--;
    if (queue.isEmpty()) {
      connections.remove(caller.connection());
    }
    if (connections.isEmpty()) {
      waiting.remove(caller.user());
    }
    return true;
  }

  void acquire(Caller caller) {
    Caller _ = request(caller).join();
  }

  void release(Caller caller) {
    release(caller, 1);
  }

  synchronized void release(Caller caller, int count) {
    free += count;
    heldByUser.compute(caller.user(), (_, held) -> held == null || held == 1 ? null : held - 1);
    // Callers that began to wait while this permit was held go first.
    moveToBack(caller);
    grantAll();
  }

  synchronized boolean isIdle() {
    return free == total && waitingCount == 0;
  }

  synchronized int waitingCount() {
    return waitingCount;
  }

  @GuardedBy("this")
  private boolean hasPermitFor(Bytes user) {
    return free > 0 && heldByUser.getOrDefault(user, 0) < maxPerUser;
  }

  @GuardedBy("this")
  private void grantAll() {
    while (tryGrantNext()) {
      // A large release can admit several small requests.
    }
  }

  /** A large request is not overtaken while it waits for enough permits. */
  @GuardedBy("this")
  private boolean tryGrantNext() {
    for (var userEntry : waiting.entrySet()) {
      if (hasPermitFor(userEntry.getKey())) {
        var connectionEntry = userEntry.getValue().firstEntry();
        Caller caller = new Caller(userEntry.getKey(), connectionEntry.getKey());
        if (connectionEntry.getValue().element().count > free) {
          return false;
        }
        Request next = connectionEntry.getValue().remove();
        waitingCount--;
        free -= next.count;
        heldByUser.merge(caller.user(), 1, Integer::sum);
        moveToBack(caller);
        next.permit.complete(caller);
        return true;
      }
    }
    return false;
  }

  /**
   * Moves the caller's user and connection to the end of the round-robin order. Drops the caller's
   * queue if it is empty.
   */
  @GuardedBy("this")
  private void moveToBack(Caller caller) {
    var connections = waiting.remove(caller.user());
    if (connections == null) {
      return;
    }
    var queue = connections.remove(caller.connection());
    if (queue != null && !queue.isEmpty()) {
      connections.put(caller.connection(), queue);
    }
    if (!connections.isEmpty()) {
      waiting.put(caller.user(), connections);
    }
  }
}
