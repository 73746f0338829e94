package network.wcn.domain.instance;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.wcn.domain.identity.OperatorId;

/**
 * The last heartbeat of each of the latest {@value HeartbeatWitness#MAX_RUNS} runs, by operator.
 * Not thread-safe. Times come from a monotonic clock.
 */
final class HeartbeatMemory {
  private final Map<OperatorId, Map<Long, Entry>> byOperator = new LinkedHashMap<>();

  private record Entry(long run, long count, long madeAtMillis) {
    Entry later(Entry other) {
      return other.count > count ? other : this;
    }

    Heartbeat at(long nowMillis) {
      return new Heartbeat(run, count, Math.max(0, nowMillis - madeAtMillis));
    }
  }

  /** Adds heartbeats whose ages refer to the time {@code atMillis}. */
  void add(OperatorId operator, List<Heartbeat> heartbeats, long atMillis) {
    Map<Long, Entry> byRun = byOperator.computeIfAbsent(operator, unused -> new LinkedHashMap<>());
    for (Heartbeat heartbeat : heartbeats) {
      Entry entry = new Entry(heartbeat.run(), heartbeat.count(), atMillis - heartbeat.ageMillis());
      byRun.merge(entry.run(), entry, Entry::later);
      if (byRun.size() > HeartbeatWitness.MAX_RUNS) {
        byRun.values().stream()
            .min(Comparator.comparingLong(Entry::madeAtMillis))
            .ifPresent(oldest -> byRun.remove(oldest.run()));
      }
    }
  }

  /** Returns whether this heartbeat is known, or a later one of its run. */
  boolean covers(OperatorId operator, Heartbeat heartbeat) {
    Entry known = byOperator.getOrDefault(operator, Map.of()).get(heartbeat.run());
    return known != null && known.count >= heartbeat.count();
  }

  void addAll(Collection<Announcement> announcements, long atMillis) {
    announcements.forEach(each -> add(each.operator(), each.heartbeats(), atMillis));
  }

  /** Removes all operators except the given ones. */
  void retain(Set<OperatorId> operators) {
    byOperator.keySet().retainAll(operators);
  }

  Announcement announcementOf(OperatorId operator, long nowMillis) {
    Collection<Entry> runs = byOperator.getOrDefault(operator, Map.of()).values();
    return new Announcement(operator, runs.stream().map(entry -> entry.at(nowMillis)).toList());
  }

  /** Returns the heartbeats of all operators that have any. */
  List<Announcement> all(long nowMillis) {
    return byOperator.keySet().stream()
        .map(operator -> announcementOf(operator, nowMillis))
        .filter(known -> !known.heartbeats().isEmpty())
        .toList();
  }
}
