package network.wcn.simulator;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import network.wcn.domain.Bytes;
import network.wcn.domain.client.ClientResult;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Condition;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.Retention;
import network.wcn.domain.replication.admission.FutureVersions;
import network.wcn.simulator.command.CommandWorkload;
import network.wcn.simulator.run.Conditions;
import network.wcn.simulator.run.Guarantee;
import network.wcn.simulator.run.SimulationException;
import network.wcn.simulator.run.SimulationReport;
import network.wcn.simulator.run.SimulationSettings;
import network.wcn.simulator.world.SimulatedClient;
import network.wcn.simulator.world.SimulatedDatabase;
import network.wcn.simulator.world.SimulatedKeys;
import network.wcn.simulator.world.SimulatedNode;
import network.wcn.simulator.world.SimulatedOperator;
import network.wcn.simulator.world.World;

/**
 * Simulates networks of one, three or five operators whose clocks all jump ahead, by a minute or by
 * years, and are then corrected. The same seed repeats the same run.
 *
 * <p>Clients take turns, so every read must return exactly the last write. Meanwhile messages are
 * lost, old writes are replayed, one database is down, and the others compact.
 */
public final class ClockSimulation {
  /** The number of operators is a maximum: each seed has 1, 3 or 5. */
  public static final SimulationSettings SETTINGS =
      new SimulationSettings(
          /* operators= */ 5,
          /* clients= */ 3,
          /* keys= */ 3,
          /* fields= */ 1,
          /* equalVersionPercent= */ 0,
          /* lossPercent= */ 3,
          /* duplicatePercent= */ 3,
          /* faultSeconds= */ 1,
          /* maxPauseHours= */ 1,
          /* rarePercent= */ 0,
          /* placedPercent= */ 100,
          /* directPercent= */ 50,
          /* mistakePercent= */ 0);

  private static final long YEAR_SECONDS = 365 * 86_400L;
  private static final List<Long> JUMP_SECONDS =
      List.of(90L, 7_200L, 90 * 86_400L, 10 * YEAR_SECONDS);

  /** The error that is left after the first step of a two-step correction. */
  private static final long REMAINING_ERROR_SECONDS = 170;

  private static final int WRITES_PER_PHASE = 12;
  private static final int MAX_ATTEMPTS = 20;

  /**
   * While the corrected clocks are less than this far behind a record's version from a wrong clock,
   * a write may fail, provided that the error tells the client to write again.
   */
  private static final long REFUSAL_WINDOW_SECONDS = 1_800;

  /** The range around the present in which a version could compete with a write or its retries. */
  private static final long IMMINENT_FROM_MICROS = -200_000;

  private static final long IMMINENT_UNTIL_MICROS = 30_000_000;

  private final World world;
  private final CommandWorkload commands;
  private final SplittableRandom random;
  private final List<SimulatedClient> clients = new ArrayList<>();
  private final List<RecordKey> keys = new ArrayList<>();
  private final Map<RecordKey, Value> expected = new HashMap<>();
  private final Map<RecordKey, Operation> lastWrites = new HashMap<>();

  /** The highest Unix time that the clocks showed while they were wrong. */
  private long wrongUntilSeconds;

  private long answered;
  private long failed;

  private record Value(Bytes bytes, Expiration expiration) {}

  private ClockSimulation(long seed, SimulationSettings settings, Conditions conditions) {
    this.world = new World(seed, settings, World.Kind.WITH_CLOCK_JUMPS, conditions);
    this.commands = new CommandWorkload(world, /* allowsTtls= */ false);
    this.random = world.splitRandom();
    for (int i = 0; i < settings.clients(); i++) {
      clients.add(new SimulatedClient(world, world.clocks.newClock()));
    }
    for (int i = 0; i < settings.keys(); i++) {
      keys.add(new RecordKey.Single(SimulatedKeys.NAMESPACE, SimulatedKeys.key(i)));
      keys.add(
          new RecordKey.Field(
              SimulatedKeys.NAMESPACE, SimulatedKeys.key(i), SimulatedKeys.field(0)));
    }
  }

  /** Runs one seed; throws a {@link SimulationException} if a guarantee is violated. */
  public static SimulationReport run(
      long seed, SimulationSettings settings, Conditions conditions) {
    int operators = Math.min(settings.operators(), 1 + 2 * Math.floorMod(seed, 3));
    return new ClockSimulation(seed, settings.withOperators(operators), conditions).run();
  }

  private SimulationReport run() {
    long jumpSeconds = JUMP_SECONDS.get(random.nextInt(JUMP_SECONDS.size()));
    work();
    repairAllRecords();
    moveClocks(jumpSeconds);
    // A database that is down during a small jump attributes the versions of that time to
    // a client with a fast clock.
    work(jumpSeconds > Retention.LEEWAY_SECONDS);
    if (jumpSeconds > REFUSAL_WINDOW_SECONDS) {
      moveClocks(1_000); // Long enough for decision logs to drop their first requests.
      work();
    }
    wrongUntilSeconds = world.clocks.unixSeconds();
    correctClocks(jumpSeconds);
    world.operators.forEach(operator -> operator.database.compact());
    work();
    work();
    repairAllRecords();
    // Advance the clocks until they almost reach the versions written under the wrong time.
    moveClocks(Math.max(0, wrongUntilSeconds - world.clocks.unixSeconds() - 150));
    work();
    world.network.heal();
    return commands.finish(
        new SimulationReport(answered, failed, world.directAnswers, world.nowNanos()));
  }

  /**
   * Corrects the clocks. A large error is sometimes corrected in two steps, with a write to each
   * record after each step.
   */
  private void correctClocks(long errorSeconds) {
    if (errorSeconds <= REFUSAL_WINDOW_SECONDS || random.nextInt(3) > 0) {
      moveClocks(-errorSeconds);
      return;
    }
    world.network.heal();
    for (long step : List.of(REMAINING_ERROR_SECONDS - errorSeconds, -REMAINING_ERROR_SECONDS)) {
      keys.forEach(this::write);
      wrongUntilSeconds = Math.max(wrongUntilSeconds, world.clocks.unixSeconds());
      world.pass(5 * World.SECOND);
      moveClocks(step);
    }
    keys.forEach(this::write);
    keys.forEach(this::read);
    world.pass(REMAINING_ERROR_SECONDS * World.SECOND);
  }

  private void moveClocks(long seconds) {
    world.clocks.shiftAll(seconds * World.SECOND);
    world.nodes().forEach(SimulatedNode::sampleClocks);
  }

  /**
   * Replicates every record to all replicas, so that any majority can serve it once it is an old
   * value.
   */
  private void repairAllRecords() {
    world.network.heal();
    world.setReadsAskAll(true);
    keys.forEach(this::read);
    world.pass(5 * World.SECOND);
    world.setReadsAskAll(false);
  }

  private void work() {
    work(/* mayStayDown= */ true);
  }

  /**
   * Crashes one database, and then makes writes and checks them with reads.
   *
   * @param mayStayDown whether that database may stay down until the writes have ended
   */
  private void work(boolean mayStayDown) {
    SimulatedDatabase crashed = world.operator(random.nextInt(world.operators.size())).database;
    crashed.crash();
    if (world.operators.size() == 1 || random.nextBoolean() || !mayStayDown) {
      crashed.restart();
    }
    world.network.setLossPercent(world.settings.lossPercent());
    List<Operation> sent = new ArrayList<>();
    for (int i = 0; i < WRITES_PER_PHASE; i++) {
      RecordKey key = keys.get(random.nextInt(keys.size()));
      sent.add(write(key));
      if (random.nextInt(3) == 0) {
        replay(sent.get(random.nextInt(sent.size())));
      }
      var _ = read(key);
    }
    keys.forEach(this::read);
    commands.runFor(2 * World.SECOND);
    crashed.restart();
    world.pass(10 * World.SECOND);
  }

  /**
   * Sends an acknowledged write again, which must change nothing. Of two plain writes the higher
   * version wins, so that does not hold for a TTL change after a plain set with a lower version.
   */
  private void replay(Operation write) {
    boolean outranksLaterSet =
        write instanceof Operation.SetExp change
            && lastWrites.get(change.recordKey()) instanceof Operation.Set later
            && change.version().isAfter(later.version())
            && FutureVersions.isAhead(later.version(), world.clocks.unixSeconds());
    if (!outranksLaterSet) {
      var _ = runOnce(write);
    }
  }

  /** Makes a random write, and returns it once it is acknowledged. */
  @CanIgnoreReturnValue
  private Operation write(RecordKey key) {
    world.pass(World.SECOND / 2); // Longer than the skew between the clients' clocks.
    Optional<LiveRecord> before = read(key);
    waitUntilPastImminentVersion(key);
    RecordVersion version = anyClient().nextVersion(key);
    if (before.map(LiveRecord::version).equals(Optional.of(version))) {
      // Simulated clocks are coarse, so two clients can draw one version. That is a tie.
      version = version.next();
    }
    Expiration expiration =
        random.nextBoolean()
            ? Expiration.NEVER
            : new Expiration(world.clocks.unixSeconds() + 20 * YEAR_SECONDS);
    Operation.Write write =
        switch (random.nextInt(5)) {
          case 0 -> new Operation.Del(key, version);
          case 1 ->
              before.isPresent()
                  ? new Operation.SetExp(key, expiration, version)
                  : new Operation.Del(key, version);
          default -> new Operation.Set(key, Bytes.utf8("value " + answered), expiration, version);
        };
    Condition unchanged =
        new Condition(before.map(LiveRecord::version).orElse(RecordVersion.NONE), Optional.empty());
    Operation operation =
        write instanceof Operation.Set && random.nextBoolean()
            ? new Operation.Conditional(write, unchanged, random.nextLong())
            : write;
    if (!tryWrite(operation)) {
      world.pass((Retention.LEEWAY_SECONDS + 5) * World.SECOND);
      write = new Operation.Del(key, anyClient().nextVersion(key));
      operation = write;
      if (!tryWrite(write)) {
        throw new SimulationException(Guarantee.MAJORITY_SERVES, write + " is still refused");
      }
    }
    lastWrites.put(key, operation);
    switch (write) {
      case Operation.Set set -> expected.put(key, new Value(set.value(), expiration));
      case Operation.SetExp _ ->
          expected.put(key, new Value(before.orElseThrow().value(), expiration));
      case Operation.Del _ -> expected.remove(key);
    }
    return operation;
  }

  /** Waits if real time could reach the record's version while a write is being retried. */
  private void waitUntilPastImminentVersion(RecordKey key) {
    for (SimulatedOperator operator : world.operators) {
      long aheadMicros =
          operator
              .database
              .store
              .readHeader(key)
              .map(header -> header.version().micros() - world.clocks.unixNanos() / 1_000)
              .orElse(Long.MIN_VALUE);
      if (aheadMicros > IMMINENT_FROM_MICROS && aheadMicros < IMMINENT_UNTIL_MICROS) {
        world.pass(aheadMicros * 1_000 + World.SECOND);
      }
    }
  }

  private boolean tryWrite(Operation write) {
    Optional<Answer> answer = runWithRetries(write);
    if (answer.orElse(null) instanceof Answer.Decided decided
        && decided.outcome() != Answer.Decided.Outcome.APPLIED) {
      throw new SimulationException(Guarantee.CONDITIONS_HOLD, write + " ended with " + decided);
    }
    return answer.isPresent();
  }

  private Optional<LiveRecord> read(RecordKey key) {
    Optional<LiveRecord> found =
        ((Answer.Found) runWithRetries(new Operation.Get(key)).orElseThrow()).record();
    Optional<Value> value = found.map(record -> new Value(record.value(), record.expiration()));
    if (!value.equals(Optional.ofNullable(expected.get(key)))) {
      throw new SimulationException(
          Guarantee.WRITES_ARE_DURABLE, key + " is " + found + ", not " + expected.get(key));
    }
    return found;
  }

  /**
   * Retries until there is an answer. Returns empty if the client is told to write again later,
   * which is allowed only within {@link #REFUSAL_WINDOW_SECONDS}.
   */
  private Optional<Answer> runWithRetries(Operation operation) {
    for (int attempts = 1; ; attempts++) {
      ClientResult result = runOnce(operation);
      if (result instanceof ClientResult.Answered(Answer answer)) {
        answered++;
        return Optional.of(answer);
      }
      failed++;
      if (result.toString().contains("write it again")
          && operation instanceof Operation.Write write
          && isWithinRefusalWindow(write.recordKey())) {
        return Optional.empty();
      }
      if (attempts == MAX_ATTEMPTS) {
        throw new SimulationException(Guarantee.MAJORITY_SERVES, operation + " failed: " + result);
      }
      world.pass(World.SECOND);
    }
  }

  private boolean isWithinRefusalWindow(RecordKey key) {
    return world.operators.stream()
        .flatMap(operator -> operator.database.store.read(key).stream())
        .mapToLong(record -> record.header().version().unixSeconds() - world.clocks.unixSeconds())
        .anyMatch(aheadSeconds -> aheadSeconds > 0 && aheadSeconds < REFUSAL_WINDOW_SECONDS);
  }

  private ClientResult runOnce(Operation operation) {
    List<ClientResult> result = new ArrayList<>();
    anyClient().run(operation, result::add);
    while (result.isEmpty()) {
      world.pass(10 * World.MILLI);
    }
    return result.getFirst();
  }

  private SimulatedClient anyClient() {
    return clients.get(random.nextInt(clients.size()));
  }
}
