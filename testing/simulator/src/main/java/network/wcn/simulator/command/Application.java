package network.wcn.simulator.command;

import java.lang.reflect.Constructor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import network.wcn.client.Records;
import network.wcn.client.internal.Failures;
import network.wcn.client.internal.operation.NamespaceOperations;
import network.wcn.client.internal.operation.OperationRunner;
import network.wcn.client.internal.operation.UpdateQueues;
import network.wcn.client.internal.time.NetworkTime;
import network.wcn.client.internal.time.WriteClock;
import network.wcn.domain.client.AttemptFailure;
import network.wcn.domain.client.ClientResult;
import network.wcn.domain.draft.DraftLimits;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.KeyChange;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.routing.NearestRead;
import network.wcn.simulator.run.Guarantee;
import network.wcn.simulator.run.SimulationException;
import network.wcn.simulator.run.Thresholds;
import network.wcn.simulator.world.Clocks;
import network.wcn.simulator.world.SimulatedClient;
import network.wcn.simulator.world.World;

/**
 * One process with the shipped Java client, such as a gateway. Only the client's connections and
 * its samples of the nodes' time are simulated.
 */
final class Application implements NetworkTime {
  private static final int MAX_WAITING_UPDATES = 1_000;

  /** How often a busy client asks the nodes whether the release has been finalized. */
  private static final long REFRESH_NANOS = 60 * World.SECOND;

  /** Real clients do not correct a smaller error, and take their time for that of the nodes. */
  private static final long TOLERATED_ERROR_NANOS = World.SECOND / 2;

  final String name;
  private final World world;
  private final SimulatedThreads threads;
  private final Clocks.Clock clock;
  private final long clockErrorNanos;
  private final SimulatedClient connections;
  private final WriteClock writeClock;
  private final UpdateQueues updates;
  private final Duration defaultTtl;
  private boolean hasAtomicKeys;
  private long nextRefreshNanos;

  Application(
      String name,
      World world,
      SimulatedThreads threads,
      long clockErrorNanos,
      SplittableRandom random) {
    this.name = name;
    this.world = world;
    this.threads = threads;
    this.clockErrorNanos = clockErrorNanos;
    this.clock = world.clocks.newClockAhead(clockErrorNanos);
    this.connections = new SimulatedClient(world, clock);
    this.hasAtomicKeys = world.chain.isFinalized();
    this.nextRefreshNanos = random.nextLong(REFRESH_NANOS);
    this.defaultTtl =
        world.hasDefaultTtls() ? world.maxTtl.minusDays(random.nextInt(10)) : world.maxTtl;
    this.writeClock = new WriteClock(this, random);
    Thresholds thresholds = world.conditions.thresholds();
    this.updates =
        new UpdateQueues(
            MAX_WAITING_UPDATES,
            SimulatedClient.POLICY.operationTimeout(),
            thresholds.cacheSlots(),
            new DraftLimits(thresholds.stepFields()),
            world::nowNanos,
            this::onTimeout,
            random);
  }

  private void onTimeout(CompletableFuture<?> future, Duration timeout, Runnable action) {
    world.after(
        timeout.toNanos(),
        () -> {
          if (!future.isDone()) {
            threads.start(action);
          }
        });
  }

  /**
   * The times that the commands on a key have used, in milliseconds.
   *
   * @param readings each Unix time from which a TTL may count
   * @param ttls each TTL that the replicas may have counted, from a time that no answer has told
   */
  record TimeLog(List<Long> readings, List<Long> ttls) {
    TimeLog() {
      this(new ArrayList<>(), new ArrayList<>());
    }

    /** An update that leaves the counting to the replicas must not depend on its own time. */
    void add(Operation.UpdateKey update, Optional<Answer> answer) {
      KeyChange sent = update.change();
      KeyChange counted = sent.countedFrom(0);
      if (counted.named().equals(sent.named()) && counted.header().equals(sent.header())) {
        readings.add(update.condition().unixMillis());
      } else if (answer.orElse(null) instanceof Answer.Decided(_, _, long from) && from != 0) {
        readings.add(from);
      } else if (!answer.equals(Optional.of(Answer.Decided.CONFLICT))) {
        ttls.addAll(sent.ttls().millisByEnd().values());
      }
    }
  }

  /**
   * Opens a namespace of the network.
   *
   * @param times takes the times that commands use
   */
  Gateway open(Namespace namespace, TimeLog times) {
    return open(
        namespace,
        times,
        operation -> send(operation, /* isGuess= */ false),
        operation -> send(operation, /* isGuess= */ NearestRead.appliesTo(operation)));
  }

  /** Like the other overload, but {@code network} answers the operations. */
  Gateway open(
      Namespace namespace, TimeLog times, Function<Operation, CompletableFuture<Answer>> network) {
    return open(namespace, times, network, network);
  }

  private Gateway open(
      Namespace namespace,
      TimeLog times,
      Function<Operation, CompletableFuture<Answer>> network,
      Function<Operation, CompletableFuture<Answer>> nearest) {
    OperationRunner runner =
        new OperationRunner(
            observed(network, times),
            observed(nearest, times),
            world.conditions.thresholds().callsInFlight(),
            Optional.of(updates),
            /* takesBatches= */ false);
    return new Gateway(
        recordsOf(
            new NamespaceOperations(
                runner, writeClock, namespace, Optional.empty(), Optional.empty())),
        () -> {
          times.readings().add(unixMillis());
          return unixMillis();
        },
        defaultTtl);
  }

  private static Function<Operation, CompletableFuture<Answer>> observed(
      Function<Operation, CompletableFuture<Answer>> network, TimeLog times) {
    return operation ->
        network
            .apply(operation)
            .whenComplete((answer, _) -> {
              if (operation instanceof Operation.UpdateKey update) {
                times.add(update, Optional.ofNullable(answer));
              } else if (answer instanceof Answer.Snapshot(var snapshot)) {
                times.readings().add(snapshot.unixMillis());
              }
            });
  }

  /** The constructor is not public, because it must not become part of the released API. */
  private static Records recordsOf(NamespaceOperations operations) {
    try {
      Constructor<Records> constructor =
          Records.class.getDeclaredConstructor(NamespaceOperations.class);
      constructor.setAccessible(true);
      return constructor.newInstance(operations);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("the client's Records cannot be created", e);
    }
  }

  private CompletableFuture<Answer> send(Operation operation, boolean isGuess) {
    CompletableFuture<Answer> outcome = new CompletableFuture<>();
    long sentUnixNanos = world.clocks.unixNanos();
    connections.runWithOutcome(
        operation,
        isGuess,
        (result, hasUnknownOutcome) ->
            threads.start(() -> {
              switch (result) {
                case ClientResult.Answered(Answer answer) -> {
                  if (!isGuess && answer instanceof Answer.Snapshot(var snapshot)) {
                    checkTime(snapshot.unixMillis(), sentUnixNanos);
                  }
                  writeClock.observe(operation, answer);
                  outcome.complete(answer);
                }
                case ClientResult.GivenUp(var last, int attempts) -> {
                  if (last instanceof AttemptFailure.Refused(var refusal)) {
                    writeClock.onRefused(operation, refusal);
                  }
                  outcome.completeExceptionally(
                      operation.isConditional() && hasUnknownOutcome
                          ? Failures.unknownOutcome(last, attempts)
                          : Failures.of(last, attempts));
                }
              }
            }));
    return outcome;
  }

  /** The model lets TTLs count from the time of any read, so that time must be right. */
  private void checkTime(long readUnixMillis, long sentUnixNanos) {
    long earlyMillis = (sentUnixNanos - world.clocks.maxSkewNanos()) / World.MILLI - readUnixMillis;
    if (world.kind == World.Kind.KEYS && earlyMillis > 0) {
      throw new SimulationException(
          Guarantee.COMMANDS_MATCH_THE_MODEL,
          "the time of a read is " + earlyMillis + " ms too early");
    }
  }

  long unixMillis() {
    return clock.unixMicros() / 1_000;
  }

  /** Learns at once whether the release has been finalized. */
  void refresh() {
    if (world.chain.isFinalized()) {
      onNativeMode();
    }
  }

  @Override
  public void onNativeMode() {
    hasAtomicKeys = true;
  }

  boolean knowsOfAtomicKeys() {
    return hasAtomicKeys;
  }

  /** As in the real client, a use starts a refresh that is due, and gets the old answer. */
  @Override
  public boolean hasAtomicKeys() {
    if (!hasAtomicKeys && world.nowNanos() >= nextRefreshNanos) {
      nextRefreshNanos = world.nowNanos() + REFRESH_NANOS;
      world.after(10 * World.MILLI, this::refresh);
    }
    return hasAtomicKeys;
  }

  @Override
  public long unixMicros() {
    return clock.unixMicros();
  }

  @Override
  public long unixMicrosForWrite() {
    return clock.unixMicros();
  }

  @Override
  public boolean agreesWithNodes() {
    return Math.abs(clockErrorNanos) < TOLERATED_ERROR_NANOS;
  }

  @Override
  public void requestResync() {}

  @Override
  public Duration maxTtl() {
    return world.maxTtl;
  }
}
