package network.wcn.simulator.workload;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.client.ClientResult;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Condition;
import network.wcn.domain.operation.ListedKey;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.TimeToLive;
import network.wcn.simulator.run.Guarantee;
import network.wcn.simulator.run.SimulationException;
import network.wcn.simulator.run.SimulationReport;
import network.wcn.simulator.world.SimulatedClient;
import network.wcn.simulator.world.SimulatedKeys;
import network.wcn.simulator.world.World;

/**
 * Simulates clients that read a record and replace or delete it, create it if it is absent, and
 * list keys. Of the three records, the second also expires, and the third also gets plain writes.
 */
public final class CompareAndSetWorkload {
  private static final RecordKey FIELD =
      new RecordKey.Field(SimulatedKeys.NAMESPACE, SimulatedKeys.key(0), SimulatedKeys.field(0));
  private static final RecordKey EXPIRING =
      new RecordKey.Single(SimulatedKeys.NAMESPACE, SimulatedKeys.key(1));
  private static final RecordKey WITH_PLAIN_WRITES =
      new RecordKey.Single(SimulatedKeys.NAMESPACE, SimulatedKeys.key(2));

  private final World world;
  private final SplittableRandom random;
  private final List<SimulatedClient> clients = new ArrayList<>();
  private final List<CompareAndSetHistory> records;
  private final boolean usesMilliseconds;
  private long untilNanos;
  private boolean mayFail;
  private long answered;
  private long failed;

  public CompareAndSetWorkload(World world, boolean usesMilliseconds) {
    this.usesMilliseconds = usesMilliseconds;
    this.world = world;
    this.random = world.splitRandom();
    this.records =
        Stream.of(FIELD, EXPIRING, WITH_PLAIN_WRITES)
            .map(key -> new CompareAndSetHistory(key, world.clocks, world.scenario.isMixed()))
            .toList();
    for (int i = 0; i < world.settings.clients(); i++) {
      clients.add(new SimulatedClient(world, world.clocks.newClock()));
    }
  }

  public SimulationReport report() {
    return new SimulationReport(answered, failed, world.directAnswers, world.nowNanos());
  }

  /** Runs all clients for {@code lengthNanos}; all but the first may have wrong clocks. */
  public void workFor(long lengthNanos) {
    mayFail = true;
    untilNanos = world.nowNanos() + lengthNanos;
    clients.stream()
        .skip(1)
        .forEach(client ->
            client.setClockAhead(
                random.nextInt(6) == 0 ? random.nextLong(-500, 100) * World.SECOND : 0));
    for (SimulatedClient client : clients) {
      if (world.takesStep()) {
        runNextOperation(client);
      }
    }
  }

  /** Changes each record and lists the keys, and fails if any of that fails. */
  public void requireProgress() {
    mayFail = false;
    records.forEach(record ->
        update(clients.getFirst(), record, () -> list(clients.getFirst(), record, () -> {})));
  }

  private void runNextOperation(SimulatedClient client) {
    if (world.nowNanos() >= untilNanos) {
      return;
    }
    CompareAndSetHistory record = records.get(random.nextInt(records.size()));
    Runnable then =
        () -> world.after(world.randomNanos(100, 40_000), () -> runNextOperation(client));
    int choice = random.nextInt(10);
    if (choice == 0) {
      list(client, record, then);
    } else if (choice <= 2) {
      write(client, record, Optional.of(Condition.ABSENT), then);
    } else if (choice <= 4 && record.key().equals(WITH_PLAIN_WRITES)) {
      write(client, record, Optional.empty(), then);
    } else {
      update(client, record, then);
    }
  }

  private void update(SimulatedClient client, CompareAndSetHistory record, Runnable then) {
    CompareAndSetHistory.Start start = record.start();
    run(
        client,
        new Operation.Get(record.key()),
        then,
        answer -> {
          Optional<LiveRecord> read = ((Answer.Found) answer).record();
          record.onRead(start, read);
          write(
              client,
              record,
              Optional.of(
                  read.map(live -> new Condition(live.version(), Optional.empty()))
                      .orElse(Condition.ABSENT)),
              then);
        });
  }

  private void write(
      SimulatedClient client,
      CompareAndSetHistory record,
      Optional<Condition> condition,
      Runnable then) {
    RecordKey key = record.key();
    RecordVersion version = client.nextVersion(key);
    long id = random.nextLong();
    Expiration expiration =
        key.equals(EXPIRING)
            ? new Expiration(version.unixSeconds() + random.nextInt(1, 3))
                .withDetail(usesMilliseconds ? Math.floorMod(id, 1_000) : 0)
            : new TimeToLive(world.maxTtl, world.maxTtl).expirationFrom(version.micros());
    boolean deletes = !condition.equals(Optional.of(Condition.ABSENT)) && random.nextInt(3) == 0;
    Operation.Write write =
        deletes
            ? new Operation.Del(key, version)
            : new Operation.Set(key, Bytes.utf8("value " + id), expiration, version);
    Consumer<Answer> check = record.onSent(write, condition);
    run(
        client,
        condition
            .<Operation>map(expected -> new Operation.Conditional(write, expected, id))
            .orElse(write),
        then,
        check.andThen(_ -> then.run()));
  }

  private void list(SimulatedClient client, CompareAndSetHistory record, Runnable then) {
    CompareAndSetHistory.Start start = record.start();
    Bytes prefix = random.nextBoolean() ? record.key().key() : Bytes.empty();
    listPages(
        client,
        new Operation.ListKeys(
            SimulatedKeys.NAMESPACE, prefix, new ShardId(0), random.nextBoolean() ? 1 : 100),
        then,
        keys -> {
          record.onListed(start, keys);
          then.run();
        });
  }

  private void listPages(
      SimulatedClient client,
      Operation.ListKeys list,
      Runnable whenFailed,
      Consumer<List<ListedKey>> whenListed) {
    run(
        client,
        list,
        whenFailed,
        answer -> {
          Answer.Keys page = (Answer.Keys) answer;
          if (page.endShard() == ShardId.COUNT) {
            whenListed.accept(page.keys());
            return;
          }
          listPages(
              client,
              new Operation.ListKeys(
                  list.namespace(), list.prefix(), new ShardId(page.endShard()), list.count()),
              whenFailed,
              rest ->
                  whenListed.accept(Stream.concat(page.keys().stream(), rest.stream()).toList()));
        });
  }

  private void run(
      SimulatedClient client,
      Operation operation,
      Runnable whenFailed,
      Consumer<Answer> whenAnswered) {
    boolean mustSucceed = !mayFail;
    client.run(
        operation,
        result -> {
          if (result instanceof ClientResult.Answered(Answer answer)) {
            answered++;
            whenAnswered.accept(answer);
          } else if (mustSucceed) {
            throw new SimulationException(
                Guarantee.MAJORITY_SERVES, operation + " ends as " + result);
          } else {
            failed++;
            whenFailed.run();
          }
        });
  }
}
