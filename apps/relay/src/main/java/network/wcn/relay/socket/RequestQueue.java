package network.wcn.relay.socket;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import network.wcn.relay.delivery.Request;
import network.wcn.relay.protocol.Inbound;
import network.wcn.relay.rules.Topic;

/**
 * The unanswered requests of one connection. Requests that share a topic run in the order of their
 * arrival; others run concurrently.
 */
final class RequestQueue {
  static final int MAX_RUNNING = 32;

  private final Set<Entry> entries = new LinkedHashSet<>(2);
  private int runningCount;
  private long sizeBytes;

  /** A request, with its size and the time of its arrival. */
  static final class Entry {
    final Inbound.Call call;
    final int sizeBytes;
    final long arrivedAtNanos;
    private final List<Topic> topics;
    private boolean isRunning;

    Entry(Inbound.Call call, int sizeBytes, long arrivedAtNanos) {
      this.call = call;
      this.sizeBytes = sizeBytes;
      this.arrivedAtNanos = arrivedAtNanos;
      this.topics = call.request().topics();
    }
  }

  void add(Entry entry) {
    entries.add(entry);
    sizeBytes += entry.sizeBytes;
  }

  /** Returns the requests that may start now, and marks them as running. */
  List<Entry> beginNext() {
    List<Entry> begun = new ArrayList<>();
    Set<Topic> busy = new HashSet<>();
    boolean isBehindFetch = false;
    for (Entry entry : entries) {
      if (runningCount == Math.min(MAX_RUNNING, entries.size())) {
        break;
      }
      // Fetches run one at a time, because each reply can be a megabyte.
      boolean isFetch = entry.call.request() instanceof Request.Fetch;
      if (!entry.isRunning
          && !(isFetch && isBehindFetch)
          && Collections.disjoint(busy, entry.topics)) {
        entry.isRunning = true;
        runningCount++;
        begun.add(entry);
      }
      busy.addAll(entry.topics);
      isBehindFetch |= isFetch;
    }
    return begun;
  }

  void finish(Entry running) {
    entries.remove(running);
    runningCount--;
    sizeBytes -= running.sizeBytes;
  }

  boolean isEmpty() {
    return entries.isEmpty();
  }

  boolean isRunning() {
    return runningCount > 0;
  }

  long sizeBytes() {
    return sizeBytes;
  }
}
