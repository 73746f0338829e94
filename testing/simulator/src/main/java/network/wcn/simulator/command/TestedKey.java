package network.wcn.simulator.command;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.replication.ReplicaClocks;
import network.wcn.simulator.run.Guarantee;
import network.wcn.simulator.run.SimulationException;
import network.wcn.simulator.spec.Call;
import network.wcn.simulator.spec.HistoryCheck;
import network.wcn.simulator.workload.FinalReads;
import network.wcn.simulator.world.World;

/**
 * One key, alone in its namespace, and the history of the steps on it.
 *
 * <p>Where the manual guarantees less than the model, this class keeps steps apart, or <em>retires
 * </em> the key: its history is checked up to that point, and it is not used again.
 */
final class TestedKey {
  /** These two limits keep the check fast. */
  private static final int MAX_RUNNING = 3;

  private static final int MAX_UNKNOWN = 4;

  private static final int MAX_ABANDONED = 2;

  /** An update with an unknown outcome stays atomic only if its key is used within the hour. */
  private static final long MAX_UNKNOWN_NANOS = 1_800 * World.SECOND;

  /** How long after a client has given up a coordinator may still decide its update. */
  private static final long LATE_DECISION_MILLIS = 15_000;

  /** Plain reads count in seconds beside the reference, and if a replica's clock is far off. */
  private static final long PLAIN_EXPIRY_MILLIS = 1_000;

  final String name;
  final Namespace namespace;
  final KeyUse use;
  private final World world;
  private final Map<Application, Gateway> gateways = new HashMap<>();
  private final Application.TimeLog times = new Application.TimeLog();
  private final List<Attempt> history = new ArrayList<>();
  private final List<Attempt> unknown = new ArrayList<>();

  /** An upper bound on the versions that each application has written, in Unix milliseconds. */
  private final Map<Application, Long> versionBounds = new HashMap<>();

  private int position;
  private int running;
  private boolean isPlainWriteRunning;
  private boolean isRetired;

  /** A step that has begun. */
  private final class Attempt {
    final Application application;
    final Step step;
    final Guarantee guarantee;
    final int begin = position++;
    final long beginNanos = world.nowNanos();
    final int firstReading = times.readings().size();
    final int firstTtl = times.ttls().size();
    final long earliestMillis;
    final boolean mayCapFieldTtls;
    Optional<List<String>> replies = Optional.empty();
    List<Long> readings = List.of();
    List<Long> ttls = List.of();
    int end = Integer.MAX_VALUE;
    int failedAt;
    long latestMillis;

    Attempt(Application application, Step step, Guarantee guarantee) {
      this.application = application;
      this.step = step;
      this.guarantee = guarantee;
      this.mayCapFieldTtls = !application.knowsOfAtomicKeys();
      this.earliestMillis =
          isAtomic()
              ? unixMillis() - skewMillis()
              : Math.min(unixMillis() - skewMillis(), application.unixMillis())
                  - PLAIN_EXPIRY_MILLIS;
    }

    boolean isAtomic() {
      return step.kind() == Step.Kind.ATOMIC_READ || step.kind() == Step.Kind.ATOMIC_WRITE;
    }

    void stopClock(long extraMillis) {
      latestMillis =
          Math.max(unixMillis() + skewMillis(), isAtomic() ? 0 : application.unixMillis())
              + extraMillis;
      readings = times.readings().stream().skip(firstReading).distinct().toList();
      ttls = times.ttls().stream().skip(firstTtl).distinct().toList();
    }

    /** Returns the times during this call from which the replicas may have counted its TTLs. */
    Stream<Long> timesOfReplicas() {
      long lastMillis = latestMillis + ReplicaClocks.SKEW_MILLIS;
      return ttls.stream()
          .flatMap(ttl -> world.expirations.startsOf(namespace, ttl, earliestMillis, lastMillis));
    }

    List<Long> possibleTimes() {
      return Stream.concat(readings.stream(), timesOfReplicas()).distinct().toList();
    }

    /** Each retry reads another time. A stored TTL usually tells which of them was used. */
    List<Long> likelyTimes() {
      List<Long> stored =
          possibleTimes().stream()
              .filter(time ->
                  step.ttlsMillis().anyMatch(ttl -> world.expirations.has(namespace, time + ttl)))
              .toList();
      return stored.isEmpty() ? possibleTimes() : stored;
    }

    Call call(Function<Attempt, List<Long>> timesOf) {
      List<Long> times = timesOf.apply(this);
      return new Call(
          step.commands(),
          replies,
          step.kind().order,
          begin,
          end,
          earliestMillis,
          latestMillis,
          times.isEmpty() ? List.of(earliestMillis) : times,
          mayCapFieldTtls);
    }
  }

  TestedKey(World world, Namespace namespace, KeyUse use) {
    this.world = world;
    this.name = "key " + namespace.index();
    this.namespace = namespace;
    this.use = use;
  }

  Gateway gatewayOf(Application application) {
    return gateways.computeIfAbsent(application, _ -> application.open(namespace, times));
  }

  /** Returns a gateway whose operations {@code copy} answers instead of the network. */
  Gateway gatewayOn(Application application, Function<Operation, CompletableFuture<Answer>> copy) {
    return application.open(namespace, times, copy);
  }

  boolean isUsed() {
    return !history.isEmpty();
  }

  boolean isRetired() {
    isRetired |=
        unknown.size() > MAX_UNKNOWN
            || unknown.stream()
                .anyMatch(open -> world.nowNanos() - open.beginNanos > MAX_UNKNOWN_NANOS);
    return isRetired;
  }

  void retire() {
    isRetired = true;
  }

  /**
   * Returns whether a step may begin now. A plain write runs alone, and only if its writer's clock
   * is past the versions of all other writers.
   */
  boolean mayBegin(Application application, Step step) {
    if (isRetired() || isPlainWriteRunning || running >= MAX_RUNNING) {
      return false;
    }
    if (step.kind() == Step.Kind.ABANDONED_WRITE) {
      return unknown.size() < MAX_ABANDONED;
    }
    return step.kind() != Step.Kind.PLAIN_WRITE
        || (running == 0
            && unknown.isEmpty()
            && versionBounds.entrySet().stream()
                .filter(bound -> bound.getKey() != application || world.clocks.wereSetBack())
                .allMatch(bound -> bound.getValue() < application.unixMillis()));
  }

  /**
   * Runs a step, and returns whether it was answered. Blocks.
   *
   * @param guarantee what is broken if the model cannot explain the reply
   */
  boolean run(Application application, Gateway gateway, Step step, Guarantee guarantee) {
    Attempt attempt = new Attempt(application, step, guarantee);
    running++;
    isPlainWriteRunning = step.kind() == Step.Kind.PLAIN_WRITE;
    try {
      onAnswered(attempt, step.action().apply(gateway));
      return true;
    } catch (StepFailedException failure) {
      onFailed(attempt, failure);
      return false;
    } catch (RuntimeException bug) {
      throw new SimulationException(guarantee, name + ": " + step + " throws " + bug, bug);
    } finally {
      running--;
      isPlainWriteRunning = false;
    }
  }

  private void onAnswered(Attempt attempt, List<String> replies) {
    trace(attempt, replies.toString());
    attempt.stopClock(0);
    noteVersions(attempt);
    if (isRetired) {
      // Faults may have undone writes by now. Calls that ended earlier may have seen this one.
      if (attempt.step.kind().writes()) {
        history.add(attempt);
      }
      return;
    }
    attempt.replies = Optional.of(replies);
    attempt.end = position++;
    history.add(attempt);
    // The client settles its earlier updates before it uses the key again, unless disks are full.
    for (Attempt open : List.copyOf(unknown)) {
      if (attempt.step.kind() == Step.Kind.ATOMIC_WRITE
          && open.isAtomic()
          && open.application == attempt.application
          && open.failedAt < attempt.begin
          && world.operators.stream().allMatch(operator -> operator.database.hasRoom())) {
        open.end = position++;
        unknown.remove(open);
      }
    }
  }

  private void onFailed(Attempt attempt, StepFailedException failure) {
    trace(attempt, String.valueOf(failure.getMessage()));
    attempt.stopClock(LATE_DECISION_MILLIS);
    // In compatible mode, failed writes can leave a record without a majority of equal copies.
    boolean lacksMajority =
        !world.chain.isFinalized()
            && FinalReads.reportsNoMajority(String.valueOf(failure.getMessage()));
    if (attempt.step.kind() == Step.Kind.PLAIN_WRITE || lacksMajority) {
      retire();
    }
    if (attempt.step.kind() != Step.Kind.PLAIN_WRITE
        && attempt.step.kind().writes()
        && failure.isUnknownOutcome()) {
      attempt.failedAt = position++;
      noteVersions(attempt);
      history.add(attempt);
      unknown.add(attempt);
    }
  }

  private void noteVersions(Attempt attempt) {
    if (attempt.step.kind().writes()) {
      long bound = Math.max(attempt.latestMillis, attempt.application.unixMillis()) + 1;
      versionBounds.merge(attempt.application, bound, Math::max);
    }
  }

  private void trace(Attempt attempt, String result) {
    long tookMillis = (world.nowNanos() - attempt.beginNanos) / World.MILLI;
    world.trace(() ->
        "%s, %s: %s -> %s after %d ms"
            .formatted(name, attempt.application.name, attempt.step, result, tookMillis));
  }

  /** Throws a {@link SimulationException} if the model cannot explain the history. */
  void check() {
    // The search with all times can need gigabytes.
    violationWith(Attempt::likelyTimes)
        .flatMap(_ -> violationWith(Attempt::possibleTimes))
        .ifPresent(violation -> {
          Attempt wrong = history.get(violation.callIndex());
          throw new SimulationException(
              wrong.guarantee,
              "%s: %s returned %s, but the key was %s"
                  .formatted(
                      name,
                      wrong.step,
                      wrong.replies.orElseThrow(),
                      String.join(
                          " or ",
                          violation.states().stream().limit(4).map(Object::toString).toList())));
        });
  }

  private Optional<HistoryCheck.Violation> violationWith(Function<Attempt, List<Long>> timesOf) {
    return HistoryCheck.of(
        history.stream().map(attempt -> attempt.call(timesOf)).toList(), 2 * skewMillis());
  }

  private long unixMillis() {
    return world.clocks.unixNanos() / World.MILLI;
  }

  /** Returns how far a server's clock can be from the true time. */
  private long skewMillis() {
    return world.clocks.maxSkewNanos() / 2 / World.MILLI;
  }
}
