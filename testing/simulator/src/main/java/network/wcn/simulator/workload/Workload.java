package network.wcn.simulator.workload;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import network.wcn.domain.Bytes;
import network.wcn.domain.client.ClientResult;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.simulator.run.Guarantee;
import network.wcn.simulator.run.SimulationException;
import network.wcn.simulator.run.SimulationSettings;
import network.wcn.simulator.world.SimulatedClient;
import network.wcn.simulator.world.SimulatedKeys;
import network.wcn.simulator.world.World;

/** Simulates clients that make random operations, one at a time each, and checks every answer. */
public final class Workload {

  private static final int READ_KINDS = 6;

  private static final List<WriteKind> WRITE_KINDS = List.of(WriteKind.values());

  /** The reads, then the writes to a single record, then the writes to a field. */
  private static final int OPERATION_KINDS = READ_KINDS + 2 * WRITE_KINDS.size();

  private static final long MICROS_PER_SECOND = 1_000_000;
  private static final long LEEWAY_NANOS = World.MILLI;

  private static final long MAX_BEHIND_NANOS = 600 * World.SECOND;

  /** Longer TTLs become unlimited, unless there are replicas of the reference. */
  private static final long MAX_FINITE_TTL_SECONDS = 18 * 86_400;

  /** The furthest that a client's clock can be ahead and still be accepted by every node. */
  private static final long MAX_AHEAD_NANOS = 119 * World.SECOND + 500 * World.MILLI;

  private final World world;
  private final SimulationSettings settings;
  private final SplittableRandom random;
  private final History history;
  private final List<SimulatedClient> clients = new ArrayList<>();
  private final Set<PendingOperation> running = new LinkedHashSet<>();
  private final Set<RecordVersion> versionsInMixedNetwork = new HashSet<>();
  private long untilNanos;
  private long lastMicros;
  private int valueCount;
  private long answered;
  private long failed;

  private enum WriteKind {
    SET,
    DELETE,
    CHANGE_TTL
  }

  /** One operation that a client waits for. Compared by identity. */
  private record PendingOperation(long startedNanos, Operation operation) {
    @Override
    public boolean equals(Object other) {
      return this == other;
    }

    @Override
    public int hashCode() {
      return Long.hashCode(startedNanos);
    }
  }

  public Workload(World world, History history) {
    this.world = world;
    this.settings = world.settings;
    this.random = world.splitRandom();
    this.history = history;
    for (int i = 0; i < settings.clients(); i++) {
      boolean hasFastClock = i == 0 && world.scenario.hasClientWithFastClock();
      clients.add(
          new SimulatedClient(
              world,
              hasFastClock
                  ? world.clocks.newClockAhead(MAX_AHEAD_NANOS)
                  : world.clocks.newClock()));
    }
  }

  public long answered() {
    return answered;
  }

  public long failed() {
    return failed;
  }

  /** Runs all clients for {@code lengthNanos}. */
  public void workFor(long lengthNanos) {
    untilNanos = world.nowNanos() + lengthNanos;
    world.wakeRepairs();
    for (SimulatedClient client : clients) {
      long delayNanos = random.nextLong(World.MILLI);
      if (world.takesStep()) {
        world.after(delayNanos, () -> runNextOperation(client));
      }
      if (random.nextInt(10) == 0) {
        long ahead = random.nextLong(-MAX_BEHIND_NANOS, MAX_AHEAD_NANOS);
        world.after(random.nextLong(lengthNanos), () -> client.setClockAhead(ahead));
      }
    }
  }

  /** Stops clients from starting new operations. */
  public void stop() {
    untilNanos = world.nowNanos();
  }

  private void runNextOperation(SimulatedClient client) {
    if (world.nowNanos() < untilNanos) {
      run(
          client,
          randomOperation(client),
          _ -> world.after(world.randomNanos(100, 40_000), () -> runNextOperation(client)));
    }
  }

  private Operation randomOperation(SimulatedClient client) {
    int keyNumber = random.nextInt(settings.keys());
    Bytes key = SimulatedKeys.key(keyNumber);
    Bytes field = SimulatedKeys.field(random.nextInt(settings.fields()));
    int choice = random.nextInt(OPERATION_KINDS);
    if (choice < READ_KINDS) {
      return randomRead(choice, key, field);
    }
    int writeChoice = choice - READ_KINDS;
    boolean isSingleRecord = writeChoice < WRITE_KINDS.size();
    WriteKind kind = WRITE_KINDS.get(writeChoice % WRITE_KINDS.size());
    boolean onlyValues = history.isStrictInMixedNetwork(key);
    if (onlyValues) {
      kind = WriteKind.SET;
    }
    boolean noTtlChanges = history.isDeletedInMixedNetwork(key);
    if (noTtlChanges && kind == WriteKind.CHANGE_TTL) {
      kind = WriteKind.DELETE;
    }
    RecordKey record =
        isSingleRecord
            ? new RecordKey.Single(SimulatedKeys.NAMESPACE, key)
            : new RecordKey.Field(SimulatedKeys.NAMESPACE, key, field);
    RecordVersion version = client.nextVersion(record);
    // Two clients that read the same record may choose the same version. In such a tie, a replica
    // of the reference keeps the value that arrived first, so mixed networks avoid ties. Other
    // networks must handle ties, which are created on purpose below.
    while (onlyValues && !versionsInMixedNetwork.add(version)) {
      version = client.nextVersion(record);
    }
    if (noTtlChanges) {
      // The reference purges tombstones at once, so no older write may follow a delete.
      lastMicros = Math.max(lastMicros + 1, world.clocks.unixNanos() / 1_000);
      version = new RecordVersion(lastMicros);
    }
    if (!history.isMixed() && random.nextInt(100) < settings.equalVersionPercent()) {
      version = new RecordVersion(client.unixMicros() / MICROS_PER_SECOND * MICROS_PER_SECOND);
    }
    long ttlSeconds = randomTtlSeconds(onlyValues || noTtlChanges);
    Expiration expiration =
        ttlSeconds > MAX_FINITE_TTL_SECONDS && !history.isMixed()
            ? Expiration.NEVER
            : new Expiration(client.unixMicros() / MICROS_PER_SECOND + ttlSeconds);
    Bytes value = Bytes.utf8("value " + valueCount++);
    return switch (kind) {
      case SET -> new Operation.Set(record, value, expiration, version);
      case DELETE -> new Operation.Del(record, version);
      case CHANGE_TTL -> new Operation.SetExp(record, expiration, version);
    };
  }

  private long randomTtlSeconds(boolean longOnly) {
    return longOnly
        ? randomLongTtlSeconds()
        : switch (random.nextInt(4)) {
          case 0 -> random.nextInt(1, 4);
          case 1 -> random.nextInt(60, 40_000);
          default -> randomLongTtlSeconds();
        };
  }

  private long randomLongTtlSeconds() {
    return random.nextInt(10, 29) * 86_400L;
  }

  private Operation randomRead(int choice, Bytes key, Bytes field) {
    MapKey map = new MapKey(SimulatedKeys.NAMESPACE, key);
    return switch (choice) {
      case 0 -> new Operation.Get(new RecordKey.Single(SimulatedKeys.NAMESPACE, key));
      case 1 -> new Operation.GetExp(new RecordKey.Single(SimulatedKeys.NAMESPACE, key));
      case 2 -> new Operation.Get(map.field(field));
      case 3 -> new Operation.GetExp(map.field(field));
      case 4 -> new Operation.HCard(map);
      default ->
          new Operation.HScan(
              map, random.nextInt(4), random.nextBoolean() ? Optional.empty() : Optional.of(field));
    };
  }

  public void run(Operation operation, Consumer<ClientResult> then) {
    run(clients.get(random.nextInt(clients.size())), operation, then);
  }

  private void run(SimulatedClient client, Operation operation, Consumer<ClientResult> then) {
    PendingOperation run = new PendingOperation(world.nowNanos(), operation);
    running.add(run);
    ExpectedAnswer expectation = history.begin(operation, world.clocks.unixSeconds());
    client.run(
        operation,
        result -> {
          if (!running.remove(run)) {
            throw new SimulationException(
                Guarantee.ANSWERS_COME_IN_TIME, operation + " was answered twice");
          }
          switch (result) {
            case ClientResult.GivenUp _ -> failed++;
            case ClientResult.Answered(var answer) -> {
              answered++;
              history.checkReadable(operation);
              expectation.check(answer, world.clocks.unixSeconds());
            }
          }
          then.accept(result);
        });
  }

  /** Lets time pass, and checks the clients' deadlines after every event. */
  public void pass(long nanos) {
    world.queue.runUntil(world.nowNanos() + nanos, this::checkDeadlines);
  }

  /** Fails if a client waits past its deadline. */
  private void checkDeadlines() {
    if (running.isEmpty()) {
      return;
    }
    PendingOperation oldest = running.iterator().next();
    long limit = SimulatedClient.POLICY.operationTimeout().toNanos() + LEEWAY_NANOS;
    if (world.nowNanos() - oldest.startedNanos() > limit) {
      throw new SimulationException(
          Guarantee.ANSWERS_COME_IN_TIME, oldest.operation() + " waits past its deadline");
    }
  }
}
