package network.wcn.domain.repair;

import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Fetches the shards in which the database has been told of {@link MissedWrites}, within one
 * generation.
 *
 * <p>A session covers the reports that the database had when the session began. Later reports wait
 * for the next session, so a steady stream of them cannot keep a session from finishing. Only the
 * reported shards are read, so these sessions are no evidence for tombstone GC.
 *
 * <p>Not thread-safe.
 */
final class ShardCatchUp {
  private static final Duration RETRY = Duration.ofSeconds(1);

  private final Neighbours neighbours;
  private final Map<Integer, Fetches> fetchesByPeer = new TreeMap<>();

  private static final class Fetches {
    Optional<RepairSession> session = Optional.empty();
    Optional<String> problem = Optional.empty();
    long fetchedMark;
    long notBeforeNanos = Long.MIN_VALUE;
    long spentNanos;
    int incompleteScans;
  }

  ShardCatchUp(Neighbours neighbours) {
    this.neighbours = neighbours;
  }

  private Fetches from(int slot) {
    return fetchesByPeer.computeIfAbsent(slot, unused -> new Fetches());
  }

  void onStatus(RepairReply.Status status) {
    if (status.missed().shards().isEmpty()) {
      fetchesByPeer.clear();
    }
  }

  /**
   * Returns the session that should make a step now. A database that refuses writes gets none: it
   * compares everything once it has recovered.
   */
  Optional<RepairSession> next(RepairReply.Status status, IntPredicate isAvailable, long nowNanos) {
    MissedShards missed = status.missed();
    if (missed.shards().isEmpty() || status.health() != DatabaseGc.Health.OK) {
      return Optional.empty();
    }
    return neighbours.slots().stream()
        .filter(slot -> from(slot).fetchedMark < missed.mark() && isAvailable.test(slot))
        .filter(slot -> from(slot).notBeforeNanos <= nowNanos)
        .min(Comparator.comparingLong(slot -> from(slot).spentNanos))
        .flatMap(slot -> {
          Fetches fetches = from(slot);
          if (fetches.session.filter(RepairSession::hasBegun).isEmpty()) {
            fetches.session =
                Optional.of(
                    new RepairSession(neighbours, slot, missed.shards(), status, status.history()));
          }
          return fetches.session;
        });
  }

  boolean runs(RepairSession session) {
    return from(session.peer()).session.equals(Optional.of(session));
  }

  /** Handles a step of a session that this class {@link #runs}. */
  void onStep(RepairSession session, RepairSession.Step step, Duration took, long nowNanos) {
    Fetches fetches = from(session.peer());
    fetches.spentNanos += took.toNanos();
    fetches.problem = Optional.empty();
    switch (step) {
      case RepairSession.Step.Voting unused -> {}
      case RepairSession.Step.Advanced unused -> {}
      case RepairSession.Step.Unsupported unused ->
          fetches.notBeforeNanos = nowNanos + RETRY.toNanos();
      case RepairSession.Step.Failed(String reason) -> {
        fetches.problem = Optional.of(reason);
        fetches.notBeforeNanos = nowNanos + RETRY.toNanos();
      }
      case RepairSession.Step.Finished result when result.hasFetchedAll() -> {
        fetches.session = Optional.empty();
        fetches.incompleteScans = 0;
        onFetched(session);
      }
      case RepairSession.Step.Finished unused -> {
        fetches.session = Optional.empty();
        fetches.problem = Optional.of(RepairDriver.INCOMPLETE_FETCH);
        fetches.notBeforeNanos =
            nowNanos + RepairDriver.RESCAN_BACKOFF.after(++fetches.incompleteScans).toNanos();
      }
    }
  }

  /** Counts a session that has fetched everything, which may be one of full repair. */
  void onFetched(RepairSession session) {
    Fetches fetches = from(session.peer());
    fetches.fetchedMark = Math.max(fetches.fetchedMark, session.missedMark());
  }

  /** Returns the highest mark whose shards were fetched from enough peers, or 0. */
  long fetchedMark(MissedShards missed, Predicate<IntPredicate> areEnough) {
    if (missed.shards().and(neighbours.shards()).isEmpty()) {
      // This includes a joiner's future shards, which it compares in full when the migration ends.
      return missed.mark();
    }
    return Stream.concat(
            Stream.of(missed.mark()),
            neighbours.slots().stream().map(slot -> from(slot).fetchedMark))
        .distinct()
        .sorted(Comparator.reverseOrder())
        .filter(mark -> areEnough.test(slot -> from(slot).fetchedMark >= mark))
        .findFirst()
        .orElse(0L);
  }

  Optional<String> problem(int slot) {
    return from(slot).problem;
  }
}
