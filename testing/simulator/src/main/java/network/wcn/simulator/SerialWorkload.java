package network.wcn.simulator;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import network.wcn.domain.Bytes;
import network.wcn.domain.client.ClientResult;
import network.wcn.domain.keyspace.ReplicaSet;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Condition;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.Retention;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.admission.FutureVersions;
import network.wcn.simulator.fault.FaultPool;
import network.wcn.simulator.run.Guarantee;
import network.wcn.simulator.run.SimulationException;
import network.wcn.simulator.run.SimulationReport;
import network.wcn.simulator.workload.RecordModel;
import network.wcn.simulator.workload.RecordModel.State;
import network.wcn.simulator.workload.SerialClient;
import network.wcn.simulator.world.World;

/**
 * The clients of a {@link CombinedSimulation}, which take turns. They read rarely, because read
 * repair would hide what background repair fails to do.
 */
final class SerialWorkload {
  private static final long DAY_SECONDS = 86_400;
  private static final int LARGE_VALUE_BYTES = 1_500;

  /** Longer than an operation with all its retries. */
  private static final long RETRY_SECONDS = 30;

  private final World world;
  private final SplittableRandom random;
  private final FaultPool faults;
  private final SerialClient client;

  SerialWorkload(World world, FaultPool faults) {
    this.world = world;
    this.random = world.splitRandom();
    this.faults = faults;
    this.client = new SerialClient(world);
  }

  List<RecordModel> records() {
    return client.records();
  }

  SimulationReport report() {
    return client.report();
  }

  /** Stores a value in every record. */
  void writeAll() {
    records().forEach(record -> write(record, newValue(), Optional.empty()));
  }

  /**
   * Returns whether a record can be read. Beside the reference, a failed write can leave it without
   * a majority of equal copies. The error then says to write it again, and that has to help.
   */
  boolean isReadable(RecordModel record) {
    // A slow message may fail one read.
    if (read(record).or(() -> read(record)).isPresent()) {
      return true;
    }
    if (!world.scenario.isMixed() || record.certainState().isPresent()) {
      return false;
    }
    write(record, newValue(), Optional.empty());
    return read(record).isPresent();
  }

  /**
   * Runs operations on a few records or on most of them, or deletes most. Stops at the second
   * failure.
   */
  void work() {
    long failedBefore = report().failed();
    boolean deletesMost = random.nextInt(faults.isAnyDiskFull() ? 4 : 8) == 0;
    int usedPercent = random.nextBoolean() ? 20 : 70;
    for (RecordModel record : records()) {
      if (report().failed() - failedBefore >= 2) {
        return;
      }
      if (!world.takesStep()) {
        continue;
      }
      if (deletesMost && random.nextInt(4) > 0) {
        write(record, RecordModel.ABSENT, Optional.empty());
      } else if (random.nextInt(100) < usedPercent) {
        runRandomOperation(record);
      }
    }
  }

  private void runRandomOperation(RecordModel record) {
    switch (random.nextInt(8)) {
      case 0, 1, 2 -> write(record, newValue(), Optional.empty());
      case 3, 4 -> write(record, RecordModel.ABSENT, Optional.empty());
      case 5 -> {
        var _ = read(record);
      }
      default ->
          read(record)
              .flatMap(Answer.Found::record)
              .filter(_ -> isCertainlyLive(record))
              .ifPresent(found -> modify(record, found));
    }
  }

  private boolean isCertainlyLive(RecordModel record) {
    long soon = world.clocks.unixSeconds() + Retention.LEEWAY_SECONDS;
    return record.certainState().filter(state -> state.isSurelyLive(soon)).isPresent();
  }

  /** Changes a TTL, or makes a compare-and-set that renews, deletes or replaces the value. */
  private void modify(RecordModel record, LiveRecord found) {
    State renewed = new State(found.value(), newExpiration());
    // Replicas of the reference give weaker guarantees for these operations.
    if (world.scenario.isMixed()) {
      return;
    }
    Optional<Condition> unchanged =
        Optional.of(
            new Condition(found.version(), Optional.of(ReplicaMetadata.hash(found.value()))));
    switch (random.nextInt(4)) {
      case 0 -> write(record, newValue(), unchanged);
      case 1 -> write(record, RecordModel.ABSENT, unchanged);
      case 2 -> requireQuotaIsIgnored(write(record, renewed, unchanged));
      default -> {
        RecordVersion version = beginWrite(record);
        requireQuotaIsIgnored(
            send(record, renewed, new Operation.SetExp(record.key, renewed.expiration(), version)));
      }
    }
  }

  private State newValue() {
    String padding = random.nextBoolean() ? "" : " ".repeat(LARGE_VALUE_BYTES);
    return new State(
        Bytes.utf8("value " + (report().answered() + report().failed()) + padding),
        newExpiration());
  }

  /**
   * Draws an expiration. Runs with clock steps use no TTLs, because expiry under wrong clocks is
   * not specified.
   */
  private Expiration newExpiration() {
    boolean expires =
        world.scenario.isMixed() || (!faults.hasClockSteps() && random.nextInt(4) == 0);
    return expires
        ? new Expiration(world.clocks.unixSeconds() + random.nextLong(1, 29) * DAY_SECONDS)
        : Expiration.NEVER;
  }

  @CanIgnoreReturnValue
  private ClientResult write(RecordModel record, State next, Optional<Condition> condition) {
    RecordVersion version = beginWrite(record);
    boolean isDelete = next.equals(RecordModel.ABSENT);
    Operation.Write write = SerialClient.writeOf(record, next, version);
    ClientResult result =
        send(
            record,
            next,
            condition.isPresent()
                ? new Operation.Conditional(write, condition.get(), random.nextLong())
                : write);
    if (isDelete) {
      requireQuotaIsIgnored(result);
    }
    return result;
  }

  /**
   * Returns the version for a new write. If the clocks were set back, and are about to reach the
   * time of an earlier write to this record, first waits until they have passed it.
   */
  private RecordVersion beginWrite(RecordModel record) {
    world.pass(World.SECOND / 2); // Longer than the skew between clocks.
    while (world.clocks.wereSetBack()
        && record.wasWrittenBetween(nowUnixSeconds() - 1, nowUnixSeconds() + RETRY_SECONDS)) {
      world.pass(RETRY_SECONDS * World.SECOND);
    }
    return client.nextVersion(record);
  }

  private ClientResult send(RecordModel record, State next, Operation write) {
    if (mayLoseToFutureVersion(record)) {
      record.allowCurrentToWin();
    }
    return client.write(record, next, write);
  }

  /**
   * Returns whether a write falls under the limits that docs/operate/repair.md states for writes
   * after a clock correction.
   */
  private boolean mayLoseToFutureVersion(RecordModel record) {
    long soon = nowUnixSeconds() + Retention.LEEWAY_SECONDS + RETRY_SECONDS;
    return isFutureVersionOnMinority(record.key)
        || (faults.mayHaveMissedClockStep()
            && record.wasWrittenBetween(nowUnixSeconds() + 1, soon));
  }

  private boolean isFutureVersionOnMinority(RecordKey key) {
    ReplicaSet replicas = world.chain.keyspacesInUse().getFirst().replicas(ShardId.of(key.key()));
    long holders =
        replicas.slots().stream()
            .flatMap(slot -> world.operator(slot).database.store.readHeader(key).stream())
            .filter(header -> FutureVersions.isAhead(header.version(), nowUnixSeconds()))
            .count();
    return holders > 0 && holders < replicas.majority();
  }

  private static void requireQuotaIsIgnored(ClientResult result) {
    if (result.toString().contains("quota exceeded")) {
      throw new SimulationException(Guarantee.QUOTAS_ADMIT_BY_EFFECT, result.toString());
    }
  }

  /** Returns the checked answer, or empty if the read has failed. */
  Optional<Answer.Found> read(RecordModel record) {
    return client.read(record);
  }

  private long nowUnixSeconds() {
    return world.clocks.unixSeconds();
  }
}
