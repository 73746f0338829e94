package network.wcn.simulator.workload;

import static network.wcn.simulator.run.SimulationException.require;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;
import network.wcn.domain.Bytes;
import network.wcn.domain.client.ClientResult;
import network.wcn.domain.draft.KeyDraft;
import network.wcn.domain.draft.KeyVersion;
import network.wcn.domain.draft.RecordDraft;
import network.wcn.domain.draft.Wanted;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Condition;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.simulator.run.Guarantee;
import network.wcn.simulator.run.SimulationReport;
import network.wcn.simulator.workload.DescribedMap.Description;
import network.wcn.simulator.workload.UpdateChain.Link;
import network.wcn.simulator.world.SimulatedClient;
import network.wcn.simulator.world.SimulatedKeyClient;
import network.wcn.simulator.world.SimulatedKeys;
import network.wcn.simulator.world.World;

/**
 * Lets clients race for three keys. Two are {@link DescribedMap}s, one of which has very short
 * TTLs. The third has a counter in a field, which some clients increment by atomic updates and
 * others by compare-and-set. Every written value is a {@link Link} of an {@link UpdateChain}, which
 * checks the order of the updates.
 */
public final class KeyWorkload {
  private static final Bytes COUNTER = SimulatedKeys.field(0);
  private static final Wanted EVERYTHING = Wanted.WHOLE_MAP.and(Wanted.VALUES);

  /** Both this key and that of its legacy TTL are in the few shards that are simulated. */
  private static final MapKey LEGACY_KEY =
      new MapKey(SimulatedKeys.NAMESPACE, Bytes.utf8("legacy 711030640"));

  private final World world;
  private final SplittableRandom random;
  private final List<SimulatedKeyClient> clients = new ArrayList<>();
  private final List<DescribedMap> maps = new ArrayList<>();
  private final Map<KeyVersion, Link> counterByVersion = new HashMap<>();
  private MapKey counterKey;
  private UpdateChain counterHistory = new UpdateChain();
  private int keyCount;
  private long untilNanos;
  private boolean mayFail;
  private long answered;
  private long failed;

  public KeyWorkload(World world) {
    this.world = world;
    this.random = world.splitRandom();
    this.counterKey = newKey();
    maps.add(new DescribedMap(newKey(), /* isShortLived= */ false));
    maps.add(new DescribedMap(newKey(), /* isShortLived= */ true));
    for (int i = 0; i < world.settings.clients(); i++) {
      clients.add(new SimulatedKeyClient(world, random.nextLong()));
    }
  }

  /** Returns an unused key in one of the few shards that are simulated. */
  private MapKey newKey() {
    ShardId shard = ShardId.of(SimulatedKeys.key(random.nextInt(3)));
    Bytes key;
    do {
      key = Bytes.utf8("map " + keyCount++);
    } while (!ShardId.of(key).equals(shard));
    return new MapKey(SimulatedKeys.NAMESPACE, key);
  }

  /** Replaces the long-lived map by one that an earlier release has stored. */
  public void storeLegacyMap() {
    DescribedMap map = new DescribedMap(LEGACY_KEY, /* isShortLived= */ false);
    maps.set(0, map);
    clients.getFirst().write(map.legacyWrites(world.clocks.unixNanos() / World.MILLI));
  }

  public SimulationReport report() {
    return new SimulationReport(answered, failed, world.directAnswers, world.nowNanos());
  }

  /**
   * Replaces the keys that have an undecided update with new ones. As the manual states, an update
   * is completed only if its key is used within the hour.
   */
  public void abandonUndecidedKeys() {
    for (int i = 0; i < maps.size(); i++) {
      if (maps.get(i).chain.hasUndecided()) {
        maps.set(i, new DescribedMap(newKey(), /* isShortLived= */ i > 0));
      }
    }
    if (counterHistory.hasUndecided()) {
      counterKey = newKey();
      counterHistory = new UpdateChain();
    }
  }

  /** Runs all clients for {@code lengthNanos}; all but the first may have wrong clocks. */
  public void workFor(long lengthNanos) {
    mayFail = true;
    untilNanos = world.nowNanos() + lengthNanos;
    for (SimulatedKeyClient each : clients.subList(1, clients.size())) {
      each.client.setClockAhead(
          random.nextInt(4) == 0 ? random.nextLong(-500, 100) * World.SECOND : 0);
    }
    clients.forEach(this::runNextOperation);
  }

  /** Reads and changes each key, and fails if any of that fails. */
  public void requireProgress() {
    mayFail = false;
    SimulatedKeyClient client = clients.getFirst();
    maps.forEach(
        map -> update(client, map, () -> read(client, map, () -> scan(client, map, () -> {}))));
    increment(client, () -> compareAndSet(client, () -> {}));
  }

  private void runNextOperation(SimulatedKeyClient client) {
    if (world.nowNanos() >= untilNanos) {
      return;
    }
    Runnable then =
        () -> world.after(world.randomNanos(100, 400_000), () -> runNextOperation(client));
    DescribedMap map = maps.get(random.nextInt(maps.size()));
    switch (random.nextInt(9)) {
      case 0, 1, 2 -> update(client, map, then);
      case 3, 4, 5 -> read(client, map, then);
      case 6 -> scan(client, map, then);
      case 7 -> increment(client, then);
      default -> compareAndSet(client, then);
    }
  }

  private void recordOutcome(boolean isAnswered, String description) {
    require(
        isAnswered || mayFail,
        Guarantee.MAJORITY_SERVES,
        description + " has failed without faults");
    answered += isAnswered ? 1 : 0;
    failed += isAnswered ? 0 : 1;
  }

  private void read(SimulatedKeyClient client, DescribedMap map, Runnable then) {
    long minGeneration = map.chain.latest();
    client.load(
        map.key,
        EVERYTHING,
        draft -> {
          Description seen = map.check(draft);
          map.chain.onRead(seen.link(), minGeneration);
          map.onApplied(seen);
        },
        draft -> {
          recordOutcome(draft.isPresent(), "a read");
          then.run();
        });
  }

  /** A plain scan is not atomic, but must not return fields that were replaced or deleted. */
  private void scan(SimulatedKeyClient client, DescribedMap map, Runnable then) {
    long minGeneration = map.minContentGeneration();
    client.client.run(
        new Operation.HScan(map.key, 3, Optional.of(Bytes.utf8("f" + random.nextInt(12)))),
        result -> {
          recordOutcome(result instanceof ClientResult.Answered, "a scan");
          if (result instanceof ClientResult.Answered(Answer.Page(MapPage page))) {
            for (MapEntry entry : page.entries()) {
              Link seen = Link.of(Optional.of(entry.record().value()));
              require(
                  seen.generation() >= minGeneration,
                  Guarantee.DELETED_STAYS_DELETED,
                  "a scan shows " + seen + " after " + minGeneration);
            }
          }
          then.run();
        });
  }

  private void update(SimulatedKeyClient client, DescribedMap map, Runnable then) {
    long changeSeed = random.nextLong();
    List<Description> written = new ArrayList<>();
    Consumer<KeyDraft> change =
        draft -> written.add(map.change(draft, new SplittableRandom(changeSeed)));
    Consumer<Optional<KeyDraft>> send =
        draft ->
            store(
                client,
                draft,
                map.chain,
                () -> written.getLast().link(),
                outcome -> {
                  if (outcome == Answer.Decided.Outcome.APPLIED) {
                    map.onApplied(written.getLast());
                  }
                  then.run();
                });
    Optional<KeyDraft> guessed =
        mayFail && random.nextBoolean()
            ? client.guess(map.key, random.nextLong(-300, 300), change)
            : Optional.empty();
    if (guessed.isPresent()) {
      send.accept(guessed);
    } else {
      client.load(map.key, Wanted.VALUES, change, send);
    }
  }

  private void increment(SimulatedKeyClient client, Runnable then) {
    UpdateChain chain = counterHistory;
    long minGeneration = chain.latest();
    List<Link> written = new ArrayList<>();
    client.load(
        counterKey,
        EVERYTHING.and(Wanted.fields(List.of(COUNTER))),
        draft -> {
          RecordDraft field = draft.map().field(COUNTER);
          Link seen = Link.of(field.value());
          chain.onRead(seen, minGeneration);
          KeyVersion.of(draft).ifPresent(version -> checkVersion(version, seen));
          written.add(chain.newSuccessorOf(seen));
          field.set(written.getLast().bytes(), Expiration.NEVER);
        },
        draft -> store(client, draft, chain, written::getLast, _ -> then.run()));
  }

  /** Checks that a key's version determines its content. {@code WATCH} relies on this. */
  private void checkVersion(KeyVersion version, Link seen) {
    Link first = counterByVersion.computeIfAbsent(version, _ -> seen);
    require(
        first.equals(seen), Guarantee.CONDITIONS_HOLD, first + " and " + seen + " have " + version);
  }

  private void store(
      SimulatedKeyClient client,
      Optional<KeyDraft> draft,
      UpdateChain chain,
      Supplier<Link> written,
      Consumer<Answer.Decided.Outcome> then) {
    if (draft.isEmpty()) {
      recordOutcome(/* isAnswered= */ false, "the read of an update");
      then.accept(Answer.Decided.Outcome.CONFLICT);
      return;
    }
    chain.onSent(written.get());
    client.store(
        draft.get(),
        outcome -> {
          recordOutcome(outcome != Answer.Decided.Outcome.UNKNOWN, "an update");
          chain.onOutcome(written.get(), outcome);
          then.accept(outcome);
        });
  }

  private void compareAndSet(SimulatedKeyClient owner, Runnable then) {
    SimulatedClient client = owner.client;
    UpdateChain chain = counterHistory;
    RecordKey key = counterKey.field(COUNTER);
    long minGeneration = chain.latest();
    client.run(
        new Operation.Get(key),
        read -> {
          if (!(read instanceof ClientResult.Answered(Answer.Found(var found)))) {
            recordOutcome(/* isAnswered= */ false, "a plain read");
            then.run();
            return;
          }
          Link seen = Link.of(found.map(LiveRecord::value));
          chain.onRead(seen, minGeneration);
          Link next = chain.newSuccessorOf(seen);
          chain.onSent(next);
          client.run(
              new Operation.Conditional(
                  new Operation.Set(key, next.bytes(), Expiration.NEVER, client.nextVersion(key)),
                  found
                      .map(current -> new Condition(current.version(), Optional.empty()))
                      .orElse(Condition.ABSENT),
                  random.nextLong()),
              result -> {
                recordOutcome(result instanceof ClientResult.Answered, "a compare-and-set");
                chain.onOutcome(next, SimulatedKeyClient.outcomeOf(result));
                then.run();
              });
        });
  }
}
