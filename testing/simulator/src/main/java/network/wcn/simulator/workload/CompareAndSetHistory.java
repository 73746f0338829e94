package network.wcn.simulator.workload;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Condition;
import network.wcn.domain.operation.ListedKey;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.admission.RequestLimits;
import network.wcn.simulator.run.Guarantee;
import network.wcn.simulator.run.SimulationException;
import network.wcn.simulator.world.Clocks;

/**
 * Checks the answers about one record that is updated by compare-and-set. Every value is unique to
 * one request, so a read shows that this request was applied, and under which version.
 */
final class CompareAndSetHistory {
  /** How far ahead the clock of a coordinator may be. */
  private static final long TOLERANCE_SECONDS = 62;

  /** The latest write that was known when an operation began. */
  record Start(Optional<Request> latest) {
    RecordVersion version() {
      return latest.map(request -> request.appliedVersion).orElse(RecordVersion.NONE);
    }
  }

  /** A write, and what is known of its outcome. */
  static final class Request {
    private final Operation.Write write;
    private final Optional<Condition> condition;
    private final Start start;
    private final long sentSeconds;
    private RecordVersion appliedVersion = RecordVersion.NONE;
    private boolean isRefused;

    Request(Operation.Write write, Optional<Condition> condition, Start start, long sentSeconds) {
      this.write = write;
      this.condition = condition;
      this.start = start;
      this.sentSeconds = sentSeconds;
    }

    /**
     * Returns whether this write may have taken effect at or after {@code version}. A plain write
     * may tie with another, so {@code version} itself counts. A tie with a compare-and-set is
     * reported as a violation, even in the rare case that the writer had not read the record.
     */
    private boolean mayBeAtOrAfter(RecordVersion version) {
      RecordVersion lowestVersion =
          appliedVersion.isNone()
              ? condition.map(Condition::version).orElse(write.version())
              : appliedVersion;
      return !isRefused && (lowestVersion.isNone() || !version.isAfter(lowestVersion));
    }

    private long repeatableSeconds() {
      return condition.isPresent() ? RequestLimits.MAX_COMPARE_AND_SET_AGE_SECONDS : 0;
    }

    /**
     * Returns whether this is an unanswered compare-and-set, which may have a higher version than a
     * later plain write from a slow clock.
     */
    private boolean mayHide(RecordVersion plainWrite) {
      return condition.isPresent()
          && !isRefused
          && appliedVersion.isNone()
          && plainWrite.unixSeconds() < sentSeconds;
    }
  }

  private final RecordKey key;
  private final Clocks clocks;
  private final boolean isMixed;
  private final List<Request> requests = new ArrayList<>();

  /** The applied compare-and-sets, by version. */
  private final NavigableMap<RecordVersion, Request> appliedByVersion = new TreeMap<>();

  private Start current = new Start(Optional.empty());

  CompareAndSetHistory(RecordKey key, Clocks clocks, boolean isMixed) {
    this.isMixed = isMixed;
    this.key = key;
    this.clocks = clocks;
  }

  RecordKey key() {
    return key;
  }

  Start start() {
    return current;
  }

  /** Records a write, and returns a callback that checks its answer. */
  Consumer<Answer> onSent(Operation.Write write, Optional<Condition> condition) {
    Request request = new Request(write, condition, current, clocks.unixSeconds());
    requests.add(request);
    return answer -> {
      if (!(answer instanceof Answer.Decided(var outcome, RecordVersion version, _))) {
        onApplied(request, write.version());
      } else if (outcome == Answer.Decided.Outcome.APPLIED) {
        onApplied(request, version);
      } else if (outcome == Answer.Decided.Outcome.CONFLICT) {
        onConflict(request);
      }
    };
  }

  private void onConflict(Request request) {
    require(
        request.appliedVersion.isNone(),
        Guarantee.CONDITIONS_HOLD,
        "a write that was read is reported as refused");
    request.isRefused = true;
    RecordVersion expected = request.condition.orElseThrow().version();
    boolean mayDiffer =
        expected.isNone()
            ? mayBeLive(request.start.version())
            : mayBeAbsent(expected)
                || anyRequestSince(expected, other -> !other.appliedVersion.equals(expected));
    require(
        mayDiffer, Guarantee.CONDITIONS_HOLD, "a write is refused although nothing has changed");
  }

  void onRead(Start start, Optional<LiveRecord> read) {
    requireCurrent(start, read.map(LiveRecord::version).orElse(RecordVersion.NONE));
    read.ifPresent(live ->
        onApplied(
            requests.stream()
                .filter(request ->
                    request.write instanceof Operation.Set set && set.value().equals(live.value()))
                .findAny()
                .orElseThrow(),
            live.version()));
  }

  void onListed(Start start, List<ListedKey> page) {
    Optional<ListedKey> listed =
        page.stream()
            .filter(each ->
                each.key().equals(key.key()) && each.isMap() == (key instanceof RecordKey.Field))
            .findAny();
    require(
        listed.isPresent() || mayBeAbsent(start.version()),
        Guarantee.WRITES_ARE_DURABLE,
        "a live key is not listed");
    require(
        listed.filter(ListedKey::isSure).isEmpty() || mayBeLive(start.version()),
        Guarantee.DELETED_STAYS_DELETED,
        "a deleted key is listed");
  }

  private void onApplied(Request request, RecordVersion version) {
    require(!request.isRefused, Guarantee.CONDITIONS_HOLD, "a refused write took effect");
    if (!request.appliedVersion.isNone()) {
      require(
          request.appliedVersion.equals(version) || mayBeRestored(request, version),
          Guarantee.CONDITIONS_HOLD,
          "a write was applied twice");
      return;
    }
    request.appliedVersion = version;
    if (version.isAfter(current.version())) {
      current = new Start(Optional.of(request));
    }
    if (request.condition.isPresent()) {
      requireCurrent(request.start, request.condition.get().version());
      require(
          version.isAfter(request.start.version()),
          Guarantee.WRITES_ARE_DURABLE,
          "a write is hidden by an earlier one");
      require(
          appliedByVersion.put(version, request) == null,
          Guarantee.CONDITIONS_HOLD,
          "two writes have one version");
      // Check this write and its successor, whose predecessor has just changed.
      appliedByVersion.tailMap(version).values().stream()
          .limit(2)
          .forEach(this::requireNoWriteInBetween);
    }
  }

  /**
   * Returns whether a full repair in compatible mode can have undone a later write, which gives the
   * value of {@code request} a higher {@code version}. Nobody may have seen that write, or still be
   * able to repeat it.
   */
  private boolean mayBeRestored(Request request, RecordVersion version) {
    return isMixed
        && version.isAfter(request.appliedVersion)
        && requests.stream()
            .anyMatch(later ->
                later.appliedVersion.isNone()
                    && later.mayBeAtOrAfter(request.appliedVersion)
                    && later.sentSeconds + later.repeatableSeconds() < clocks.unixSeconds());
  }

  /**
   * Checks that no other compare-and-set lies between {@code request} and the record that it
   * expected.
   */
  private void requireNoWriteInBetween(Request request) {
    RecordVersion previousVersion = appliedByVersion.lowerKey(request.appliedVersion);
    RecordVersion expected = request.condition.orElseThrow().version();
    boolean isLinked =
        previousVersion == null
            || (expected.isNone()
                ? anyRequestSince(
                    previousVersion,
                    other ->
                        mayBeDead(other) && !other.appliedVersion.isAfter(request.appliedVersion))
                : !previousVersion.isAfter(expected));
    require(isLinked, Guarantee.CONDITIONS_HOLD, "two writes have replaced one record");
  }

  /**
   * Fails if {@code found} is older than what was known at {@code start}. It is {@link
   * RecordVersion#NONE} if the record was absent.
   */
  private void requireCurrent(Start start, RecordVersion found) {
    require(
        found.isNone() ? mayBeAbsent(start.version()) : !start.version().isAfter(found),
        Guarantee.READS_ARE_MONOTONIC,
        "found " + found + " after " + start.version());
  }

  private boolean mayBeAbsent(RecordVersion since) {
    return since.isNone() || anyRequestSince(since, this::mayBeDead);
  }

  private boolean mayBeDead(Request request) {
    return !(request.write instanceof Operation.Set set)
        || set.expiration().isPast(clocks.unixSeconds() + TOLERANCE_SECONDS);
  }

  private boolean mayBeLive(RecordVersion since) {
    return anyRequestSince(since, request -> request.write instanceof Operation.Set);
  }

  /** Returns whether a matching request may have taken effect at or after {@code version}. */
  private boolean anyRequestSince(RecordVersion version, Predicate<Request> matches) {
    boolean isPlain = !appliedByVersion.containsKey(version);
    return requests.reversed().stream()
        .anyMatch(request ->
            (request.mayBeAtOrAfter(version) || (isPlain && request.mayHide(version)))
                && matches.test(request));
  }

  private void require(boolean holds, Guarantee guarantee, String details) {
    if (!holds) {
      throw new SimulationException(guarantee, details + ": " + key);
    }
  }
}
