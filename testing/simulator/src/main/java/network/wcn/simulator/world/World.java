package network.wcn.simulator.world;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import network.wcn.domain.keyspace.Keyspace;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.record.TimeToLive;
import network.wcn.domain.repair.CatchUp;
import network.wcn.simulator.run.Conditions;
import network.wcn.simulator.run.Hazard;
import network.wcn.simulator.run.SimulationSettings;

/** The simulated network of one run: its processes, links, clocks and contract. */
public final class World {
  public static final long MILLI = 1_000_000L;
  public static final long SECOND = 1_000 * MILLI;

  /** How long it takes until others notice that a process is gone. */
  static final long DETECTION_NANOS = SECOND / 4;

  public final SimulationSettings settings;
  public final Kind kind;
  public final Conditions conditions;
  private final SplittableRandom random;
  public final EventQueue queue = new EventQueue();
  public final Clocks clocks;
  public final Links network;
  public final OutdatedMachine outdated = new OutdatedMachine(this);
  public final Scenario scenario;
  public final List<SimulatedOperator> operators = new ArrayList<>();
  public final SimulatedChain chain;
  public final SimulatedQuota quota = new SimulatedQuota();
  public final StoredExpirations expirations = new StoredExpirations();
  public final UntoldWrites untoldWrites = new UntoldWrites(this);

  /**
   * Whether some clients call replicas directly, routes are partitioned, and calls are forwarded.
   */
  public final boolean hasDirectCalls;

  /** Present in a network with verified namespaces. */
  public final Optional<LyingOperator> liar;

  /**
   * The network's maximum TTL. If it is unlimited, the coordinator of a compare-and-set knows that
   * no replica runs the reference.
   */
  public final Duration maxTtl;

  /** Whether the run ends with one of the operator {@code Mistakes}. */
  public final boolean endsWithMistake;

  /**
   * Separate from {@link #random}, so that a seed gives the same network with and without direct
   * calls.
   */
  private final SplittableRandom routeRandom;

  /** For what {@link #conditions} add, so that a seed gives the same network without them. */
  private final SplittableRandom conditionRandom;

  /** How many operations clients have completed without a coordinator. */
  public long directAnswers;

  /** The full repair of each operator. */
  private final List<SimulatedFullRepair> repairs = new ArrayList<>();

  private long lastRunId;
  private long idleUntilNanos;
  private boolean readsAskAll;
  private long lastWakeNanos;
  private int stepCount;

  /** The kinds of simulation, each of which configures its networks differently. */
  public enum Kind {
    PLAIN,
    WITH_LIAR,
    WITH_OUTAGES,
    WITH_ABSENCES,
    WITH_CLOCK_JUMPS,
    COMPARE_AND_SET,
    COMBINED,
    MIXED,
    KEYS;

    /** Returns whether clients take turns, and most of the time nothing happens. */
    boolean isSerial() {
      return this == COMBINED || this == MIXED;
    }
  }

  public World(long seed, SimulationSettings settings) {
    this(seed, settings, Kind.PLAIN);
  }

  public World(long seed, SimulationSettings settings, Kind kind) {
    this(seed, settings, kind, Conditions.NONE);
  }

  public World(long seed, SimulationSettings settings, Kind kind, Conditions conditions) {
    this.conditions = conditions;
    this.conditionRandom = new SplittableRandom(Long.reverse(seed) + 1);
    this.settings = settings;
    this.kind = kind;
    this.random = new SplittableRandom(seed);
    this.routeRandom = new SplittableRandom(~seed);
    this.hasDirectCalls = routeRandom.nextInt(100) < settings.directPercent();
    Scenario drawn = Scenario.draw(random.split(), settings);
    this.scenario =
        switch (kind) {
          case PLAIN -> drawn;
          case COMPARE_AND_SET ->
              settings.operators() == 1
                  ? drawn.withOneReplica(Geography.draw(random.split(), 1))
                  : drawn;
          case COMBINED ->
              settings.operators() < Keyspace.MIN_OPERATORS
                  ? drawn.withOurReplicas(
                      Optional.of(Geography.draw(random.split(), settings.operators())))
                  : conditions.runsCommands() ? drawn.withOurReplicas(drawn.geography()) : drawn;
          case MIXED -> drawn.withMostlyReferenceReplicas(random.split(), settings.operators());
          case KEYS ->
              drawn.withOurReplicas(
                  settings.operators() < Keyspace.MIN_OPERATORS
                      ? Optional.of(Geography.draw(random.split(), settings.operators()))
                      : drawn.geography());
          case WITH_LIAR -> drawn.withOurReplicas(Optional.empty());
          case WITH_CLOCK_JUMPS ->
              drawn.withOurReplicas(
                  Optional.of(Geography.draw(random.split(), settings.operators())));
          case WITH_OUTAGES, WITH_ABSENCES -> drawn.withOurReplicas(drawn.geography());
        };
    this.liar =
        kind == Kind.WITH_LIAR
            ? Optional.of(new LyingOperator(this, random.split()))
            : Optional.empty();
    boolean limitsTtl =
        kind == Kind.MIXED
            || hasDefaultTtls()
            || (kind == Kind.COMPARE_AND_SET && (scenario.isMixed() || seed % 4 == 3));
    this.maxTtl = limitsTtl ? TimeToLive.MAX : TimeToLive.UNLIMITED;
    this.endsWithMistake =
        Math.floorMod(seed, 100) < settings.mistakePercent() && !scenario.isMixed();
    this.clocks =
        new Clocks(
            queue,
            random.split(),
            !conditions.runsCommands() || conditions.has(Hazard.SERVER_CLOCK_SKEW));
    this.network = new Links(queue, random.split(), settings, outdated::isRefusedBetween);
    this.chain = new SimulatedChain(this, random.split());
    for (int slot = 0; slot < settings.operators(); slot++) {
      operators.add(new SimulatedOperator(this, slot));
    }
    nodes().forEach(SimulatedNode::sampleClocks);
    for (int slot = 0; slot < settings.operators(); slot++) {
      repairs.add(new SimulatedFullRepair(this, slot));
    }
  }

  /** Other kinds of run last longer than a default TTL, which the model of a key does not know. */
  public boolean hasDefaultTtls() {
    return kind == Kind.KEYS && conditions.has(Hazard.DEFAULT_TTLS);
  }

  /** Returns what an operator's status says about missed writes. */
  public CatchUp catchUpOf(int slot) {
    return repairs.get(slot).catchUp();
  }

  /** Tells the nodes that run full repair that something may have changed. */
  public void wakeRepairs() {
    repairs.forEach(SimulatedFullRepair::wake);
  }

  /** Lets the background work of all nodes react to a fault at once. */
  public void wake() {
    lastWakeNanos = nowNanos();
    wakeRepairs();
    nodes().forEach(SimulatedNode::wakeMigrations);
  }

  /**
   * Returns how long a node may wait before it polls for work again. Weeks would take too long to
   * simulate if the pauses did not grow while nothing happens.
   */
  long stretchPause(long pauseNanos) {
    return kind.isSerial()
        ? Math.max(Math.min(pauseNanos, 10 * SECOND) / 2, (nowNanos() - lastWakeNanos) / 2)
        : pauseNanos;
  }

  /** Describes an event, if somebody is listening. */
  public void trace(Supplier<String> event) {
    if (!conditions.log().equals(Conditions.Log.NONE)) {
      conditions.log().lines().accept(clocks.unixNanos() / MILLI + " " + event.get());
    }
  }

  /** Numbers a command or a fault, and returns false if shrinking has removed it. */
  public boolean takesStep() {
    int step = stepCount++;
    conditions.log().steps().accept(step);
    return !conditions.skippedSteps().contains(step);
  }

  /** Returns whether any database lacks shards. */
  public boolean isRebuilding() {
    return operators.stream().anyMatch(operator -> operator.database.lacksAnyOf(ShardSet.ALL));
  }

  /** Partitions an operator from the others, in one direction if the run has that hazard. */
  public void partition(int slot) {
    if (conditions.has(Hazard.ONE_WAY_PARTITIONS)) {
      trace(() -> "nobody can call operator " + slot);
      network.cutInbound(slot);
    } else {
      trace(() -> "operator " + slot + " is cut off");
      network.cutOff(slot);
    }
  }

  /** Advances the virtual time by {@code nanos}, and runs all events that are due. */
  public void pass(long nanos) {
    queue.runUntil(nowNanos() + nanos, () -> {});
  }

  public SimulatedOperator operator(int slot) {
    return operators.get(slot);
  }

  public List<SimulatedNode> nodes() {
    return operators.stream().flatMap(operator -> operator.nodes.stream()).toList();
  }

  public SplittableRandom splitRandom() {
    return random.split();
  }

  public SplittableRandom splitConditionRandom() {
    return conditionRandom.split();
  }

  public SplittableRandom splitRouteRandom() {
    return routeRandom.split();
  }

  public long nowNanos() {
    return queue.nowNanos();
  }

  long nowMillis() {
    return nowNanos() / MILLI;
  }

  /** Returns a unique ID for a run of a database. */
  long nextRunId() {
    return ++lastRunId;
  }

  /**
   * Declares that there are no client operations or faults for {@code nanos}. Does not advance the
   * time.
   */
  public void markIdleFor(long nanos) {
    idleUntilNanos = nowNanos() + nanos;
  }

  /** Sets whether every read asks all replicas at once. In a real network, only some reads do. */
  public void setReadsAskAll(boolean all) {
    readsAskAll = all;
  }

  boolean readsAskAll() {
    return readsAskAll;
  }

  /** Returns how long the network stays idle; 0 or less while clients work. */
  long remainingIdleNanos() {
    return idleUntilNanos - nowNanos();
  }

  /**
   * Sends a message to another operator or to the clients. It may be lost, delayed or duplicated.
   */
  public void send(int from, int to, Runnable delivery) {
    network.send(from, to, delivery);
  }

  public void after(long delayNanos, Runnable action) {
    queue.after(delayNanos, action);
  }

  /** Returns a random duration in nanoseconds between two bounds given in microseconds. */
  public long randomNanos(int fromMicros, int toMicros) {
    return random.nextLong(fromMicros, toMicros) * 1_000L;
  }
}
