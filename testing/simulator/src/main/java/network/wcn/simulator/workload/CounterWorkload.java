package network.wcn.simulator.workload;

import static network.wcn.simulator.run.SimulationException.require;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import network.wcn.domain.Bytes;
import network.wcn.domain.client.ClientResult;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Condition;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Turn;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.TimeToLive;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.simulator.run.Guarantee;
import network.wcn.simulator.world.SimulatedClient;
import network.wcn.simulator.world.SimulatedKeys;
import network.wcn.simulator.world.World;

/**
 * Simulates a rate limiter's counter. Near and distant clients increment it with compare-and-set,
 * change its TTL, and reset or delete it with plain writes. The value includes the version of the
 * last reset, so a read shows whether a reset or an increment was lost.
 */
public final class CounterWorkload {
  private static final RecordKey KEY =
      new RecordKey.Single(SimulatedKeys.NAMESPACE, SimulatedKeys.key(0));
  private static final long DISTANT_CLIENT_DELAY_NANOS = 150 * World.MILLI;

  /**
   * Each increment raises the version by one, so increments may hide a plain write that is this
   * close to the reset.
   */
  private static final long TIE_MICROS = 1_000;

  private static final int MAX_ATTEMPTS = 12;

  /**
   * The counter's value. {@code resetVersion} is the version of its last reset, or 0 if it was
   * absent before.
   */
  private record Count(long resetVersion, long increments) {
    static Count of(Optional<LiveRecord> read) {
      return read.map(live -> ByteBuffer.wrap(live.value().toArray()))
          .map(in -> new Count(in.getLong(), in.getLong()))
          .orElse(new Count(0, 0));
    }

    Bytes bytes() {
      return Bytes.wrap(
          ByteBuffer.allocate(2 * Long.BYTES).putLong(resetVersion).putLong(increments).array());
    }
  }

  private final World world;
  private final SplittableRandom random;
  private final List<Client> clients;
  private final Set<Count> applied = new HashSet<>();
  private final Map<Long, Long> incrementsByReset = new HashMap<>();
  private long latestAcknowledgedPlainWrite;
  private long latestDeleteSent;
  private long untilNanos;
  private boolean checksFairness;

  public CounterWorkload(World world) {
    this.world = world;
    this.random = world.splitRandom();
    this.clients =
        List.of(
            new Client(0),
            new Client(0),
            new Client(DISTANT_CLIENT_DELAY_NANOS),
            new Client(DISTANT_CLIENT_DELAY_NANOS));
  }

  public void workFor(long lengthNanos) {
    untilNanos = world.nowNanos() + lengthNanos;
    clients.forEach(Client::runNextOperation);
  }

  /**
   * Lets a TTL change and an increment overtake a reset, which random clients rarely do, and then
   * checks fairness.
   */
  public void runRaces() {
    checksFairness = true;
    untilNanos = Long.MAX_VALUE;
    Client near = clients.getFirst();
    near.write(
        near.reset(),
        () -> {
          Operation.Write delayed = near.reset();
          near.changeTtl(() -> near.increment(() -> near.write(delayed, this::requireFairness)));
        });
  }

  /** Lets a near client increment without a pause until a distant one has succeeded. */
  private void requireFairness() {
    clients.getFirst().runNextOperation();
    new Client(4 * DISTANT_CLIENT_DELAY_NANOS).increment(() -> untilNanos = 0);
  }

  /** Returns a callback that checks the result of a read that begins now. */
  private Consumer<Count> newReadCheck() {
    long plainWrite = latestAcknowledgedPlainWrite;
    Map<Long, Long> known = Map.copyOf(incrementsByReset);
    return found -> {
      long resetVersion = found.resetVersion == 0 ? latestDeleteSent : found.resetVersion;
      // Skip this check if the maximum TTL is 30 days, because a plain write is then sure to win
      // only while all replicas respond.
      require(
          resetVersion + TIE_MICROS >= plainWrite || world.maxTtl.equals(TimeToLive.MAX),
          Guarantee.WRITES_ARE_DURABLE,
          "a plain write was lost to an increment: " + found);
      require(
          found.resetVersion == 0 || found.increments >= known.getOrDefault(found.resetVersion, 0L),
          Guarantee.READS_ARE_MONOTONIC,
          "an increment was lost: " + found);
    };
  }

  private final class Client {
    private final SimulatedClient client = new SimulatedClient(world, world.clocks.newClock());
    private final long delayNanos;
    private long acknowledgedId;

    Client(long delayNanos) {
      this.delayNanos = delayNanos;
    }

    void runNextOperation() {
      if (world.nowNanos() >= untilNanos) {
        return;
      }
      Runnable then = () -> world.after(world.randomNanos(100, 20_000), this::runNextOperation);

      // Near clients only increment and change the TTL. Distant ones also reset and delete.
      int choice = checksFairness ? 0 : random.nextInt(delayNanos == 0 ? 5 : 10);
      // No TTL changes in mixed networks: a reference replica that has missed a write
      // would give its stale value the version of the TTL change.
      if (choice < (world.scenario.isMixed() ? 5 : 3)) {
        increment(then);
      } else if (choice < 5) {
        changeTtl(then);
      } else if (choice < 9) {
        write(reset(), then);
      } else {
        RecordVersion version = client.nextVersion(KEY);
        latestDeleteSent = Math.max(latestDeleteSent, version.micros());
        write(new Operation.Del(KEY, version), then);
      }
    }

    Operation.Write reset() {
      RecordVersion version = client.nextVersion(KEY);
      return new Operation.Set(KEY, new Count(version.micros(), 0).bytes(), expiration(), version);
    }

    void changeTtl(Runnable then) {
      run(new Operation.SetExp(KEY, expiration(), client.nextVersion(KEY)), then, _ -> then.run());
    }

    private Expiration expiration() {
      return Expiration.ofUnixMillis(client.unixMicros() / 1_000 + Duration.ofDays(20).toMillis());
    }

    private void write(Operation.Write write, Runnable then) {
      run(
          write,
          then,
          _ -> {
            latestAcknowledgedPlainWrite =
                Math.max(latestAcknowledgedPlainWrite, write.version().micros());
            then.run();
          });
    }

    void increment(Runnable then) {
      attempt(new Turn(client.nextVersion(KEY), /* holdMillis= */ 0), 1, then);
    }

    private void attempt(Turn turn, int number, Runnable then) {
      require(
          !checksFairness || number <= MAX_ATTEMPTS,
          Guarantee.NOBODY_STARVES,
          "an increment keeps losing");
      long startNanos = world.nowNanos();
      Consumer<Count> check = newReadCheck();
      Runnable retry =
          () -> attempt(turn.afterLoss(world.nowNanos() - startNanos), number + 1, then);
      run(
          new Operation.Get(KEY),
          then,
          answer -> {
            Optional<LiveRecord> read = ((Answer.Found) answer).record();
            check.accept(Count.of(read));
            replace(read, turn, then, world.nowNanos() < untilNanos ? retry : then);
          });
    }

    private void replace(Optional<LiveRecord> read, Turn turn, Runnable then, Runnable whenLost) {
      Count next = new Count(Count.of(read).resetVersion, Count.of(read).increments + 1);
      Condition condition =
          read.map(live ->
                  new Condition(live.version(), Optional.of(ReplicaMetadata.hash(live.value()))))
              .orElse(turn.holdMillis() == 0 ? Condition.UNUSED : Condition.ABSENT);
      long id = random.nextLong();
      Operation.Write write =
          new Operation.Set(KEY, next.bytes(), expiration(), client.nextVersion(KEY));
      run(
          new Operation.Update(write, condition, id, turn, acknowledgedId),
          then,
          answer -> {
            if (((Answer.Decided) answer).outcome() != Answer.Decided.Outcome.APPLIED) {
              whenLost.run();
              return;
            }
            require(
                next.resetVersion == 0 || applied.add(next),
                Guarantee.CONDITIONS_HOLD,
                "two increments gave " + next);
            incrementsByReset.merge(next.resetVersion, next.increments, Math::max);
            acknowledgedId = condition.holdsOnlyOnce() ? id : 0;
            then.run();
          });
    }

    private void run(Operation operation, Runnable whenFailed, Consumer<Answer> whenAnswered) {
      world.after(
          operation instanceof Operation.Read ? 0 : delayNanos,
          () ->
              client.run(
                  operation,
                  result -> {
                    if (result instanceof ClientResult.Answered(Answer answer)) {
                      whenAnswered.accept(answer);
                    } else {
                      whenFailed.run();
                    }
                  }));
    }
  }
}
