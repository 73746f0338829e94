package network.wcn.simulator;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.client.ClientResult;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;

/** Simulates clients that make random operations, one at a time each, and checks every answer. */
final class Workload {
  static final Namespace NAMESPACE = new Namespace(OperatorId.ZERO, 0);

  private static final int OPERATIONS = 12;
  private static final long MICROS = 1_000_000;
  private static final long LEEWAY_NANOS = World.MILLI;

  private static final long LATE_NANOS = 600 * World.SECOND;

  /** Longer TTLs become unlimited, unless there are replicas of the reference. */
  private static final long MAX_FINITE_TTL_SECONDS = 18 * 86_400;

  /** As far ahead as nodes surely take it, whatever their clocks. */
  private static final long EARLY_NANOS = 119 * World.SECOND + 500 * World.MILLI;

  private final World world;
  private final SimulationSettings settings;
  private final SplittableRandom random;
  private final History history;
  private final List<SimulatedClient> clients = new ArrayList<>();
  private final Set<Running> running = new LinkedHashSet<>();
  private final Set<RecordVersion> versionsInMixedNetwork = new HashSet<>();
  private long untilNanos;
  private long lastMicros;
  private int values;
  private long answered;
  private long failed;

  /** One operation that a client waits for. */
  private record Running(long startedNanos, Operation operation) {
    @Override
    public boolean equals(Object other) {
      return this == other;
    }

    @Override
    public int hashCode() {
      return Long.hashCode(startedNanos);
    }
  }

  Workload(World world, History history) {
    this.world = world;
    this.settings = world.settings;
    this.random = world.splitRandom();
    this.history = history;
    for (int i = 0; i < settings.clients(); i++) {
      boolean early = i == 0 && world.traits.hasEarlyClient();
      clients.add(
          new SimulatedClient(
              world, early ? world.clocks.ahead(EARLY_NANOS) : world.clocks.ofProcess()));
    }
  }

  static Bytes key(int number) {
    return Bytes.of((byte) 'k', (byte) number);
  }

  static Bytes field(int number) {
    return Bytes.of((byte) 'f', (byte) number);
  }

  /** Returns the shards of all keys, as a set. */
  static ShardSet scope(SimulationSettings settings) {
    return ShardSet.EMPTY.with(
        shards(settings).stream().map(shard -> new ShardSet.Range(shard, shard)).toList());
  }

  /** Returns the shards of all keys. */
  static List<ShardId> shards(SimulationSettings settings) {
    return IntStream.range(0, settings.keys())
        .mapToObj(k -> ShardId.of(key(k)))
        .distinct()
        .toList();
  }

  long answered() {
    return answered;
  }

  long failed() {
    return failed;
  }

  /** Lets all clients work for so long. */
  void workFor(long lengthNanos) {
    untilNanos = world.nowNanos() + lengthNanos;
    world.wakeRepairs();
    for (SimulatedClient client : clients) {
      world.after(random.nextLong(World.MILLI), () -> next(client));
      if (random.nextInt(10) == 0) {
        long ahead = random.nextLong(-LATE_NANOS, EARLY_NANOS);
        world.after(random.nextLong(lengthNanos), () -> client.jump(ahead));
      }
    }
  }

  /** Lets clients begin no more operations. */
  void stop() {
    untilNanos = world.nowNanos();
  }

  private void next(SimulatedClient client) {
    if (world.nowNanos() < untilNanos) {
      run(
          client,
          randomOperation(client),
          _ -> world.after(world.micros(100, 40_000), () -> next(client)));
    }
  }

  private Operation randomOperation(SimulatedClient client) {
    int keyNumber = random.nextInt(settings.keys());
    Bytes key = key(keyNumber);
    Bytes field = field(random.nextInt(settings.fields()));
    int choice = random.nextInt(OPERATIONS);
    if (choice < 6) {
      return randomRead(choice, key, field);
    }
    boolean onlyValues = history.isStrictInMixedNetwork(key);
    if (onlyValues) {
      choice = choice < 9 ? 6 : 9;
    }
    boolean noChanges = history.isDeletedInMixedNetwork(key);
    if (noChanges && choice % 3 == 2) {
      choice--; // A delete in place of a change of the expiration.
    }
    RecordKey record =
        choice < 9
            ? new RecordKey.Single(NAMESPACE, key)
            : new RecordKey.Field(NAMESPACE, key, field);
    RecordVersion version = client.nextVersion(record);
    // Two clients that read one record may come to one version. Of two values of one version a
    // replica of the reference keeps the one that came first, whatever it is sent afterwards, so
    // beside it there is no newer one to promise. Networks of our own have to cope: see below.
    while (onlyValues && !versionsInMixedNetwork.add(version)) {
      version = client.nextVersion(record);
    }
    if (noChanges) {
      // The reference forgets deletions at once, so beside it no older write may follow one.
      lastMicros = Math.max(lastMicros + 1, world.clocks.unixNanos() / 1_000);
      version = new RecordVersion(lastMicros);
    }
    if (!world.traits.isMixed() && random.nextInt(100) < settings.equalVersionPercent()) {
      version = new RecordVersion(client.unixMicros() / MICROS * MICROS);
    }
    long ttlSeconds = randomTtlSeconds(onlyValues || noChanges);
    Expiration expiration =
        ttlSeconds > MAX_FINITE_TTL_SECONDS && !world.traits.isMixed()
            ? Expiration.NEVER
            : new Expiration(client.unixMicros() / MICROS + ttlSeconds);
    Bytes value = Bytes.utf8("value " + values++);
    return switch (choice % 3) {
      case 0 -> new Operation.Set(record, value, expiration, version);
      case 1 -> new Operation.Del(record, version);
      default -> new Operation.SetExp(record, expiration, version);
    };
  }

  private long randomTtlSeconds(boolean longOnly) {
    return switch (longOnly ? 3 : random.nextInt(4)) {
      case 0 -> random.nextInt(1, 4);
      case 1 -> random.nextInt(60, 40_000);
      default -> random.nextInt(10, 29) * 86_400L;
    };
  }

  private Operation randomRead(int choice, Bytes key, Bytes field) {
    MapKey map = new MapKey(NAMESPACE, key);
    return switch (choice) {
      case 0 -> new Operation.Get(new RecordKey.Single(NAMESPACE, key));
      case 1 -> new Operation.GetExp(new RecordKey.Single(NAMESPACE, key));
      case 2 -> new Operation.Get(map.field(field));
      case 3 -> new Operation.GetExp(map.field(field));
      case 4 -> new Operation.HCard(map);
      default ->
          new Operation.HScan(
              map, random.nextInt(4), random.nextBoolean() ? Optional.empty() : Optional.of(field));
    };
  }

  void run(Operation operation, Consumer<ClientResult> then) {
    run(clients.get(random.nextInt(clients.size())), operation, then);
  }

  private void run(SimulatedClient client, Operation operation, Consumer<ClientResult> then) {
    Running run = new Running(world.nowNanos(), operation);
    running.add(run);
    ExpectedAnswer expectation = history.begin(operation, world.clocks.unixSeconds());
    client.run(
        operation,
        result -> {
          if (!running.remove(run)) {
            throw new SimulationException(
                Promise.ANSWERS_COME_IN_TIME, operation + " was answered twice");
          }
          switch (result) {
            case ClientResult.GivenUp _ -> failed++;
            case ClientResult.Answered(var answer) -> {
              answered++;
              expectation.check(answer, world.clocks.unixSeconds());
            }
          }
          then.accept(result);
        });
  }

  /** Lets time pass, and checks the clients' deadlines after every event. */
  void pass(long nanos) {
    world.queue.runUntil(world.nowNanos() + nanos, this::checkDeadlines);
  }

  /** Fails if a client waits past its deadline. */
  private void checkDeadlines() {
    if (running.isEmpty()) {
      return;
    }
    Running oldest = running.iterator().next();
    long limit = SimulatedClient.POLICY.operationTimeout().toNanos() + LEEWAY_NANOS;
    if (world.nowNanos() - oldest.startedNanos() > limit) {
      throw new SimulationException(
          Promise.ANSWERS_COME_IN_TIME, oldest.operation() + " waits past its deadline");
    }
  }

  /** Fails if clients still repair although nobody has read anything for a while. */
  void checkIdle() {
    clients.forEach(SimulatedClient::checkIdle);
  }
}
