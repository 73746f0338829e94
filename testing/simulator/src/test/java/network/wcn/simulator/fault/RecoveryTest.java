package network.wcn.simulator.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.simulator.run.SimulationSettings;
import network.wcn.simulator.workload.History;
import network.wcn.simulator.workload.Workload;
import network.wcn.simulator.world.Scenario;
import network.wcn.simulator.world.SimulatedDatabase;
import network.wcn.simulator.world.SimulatedKeys;
import network.wcn.simulator.world.SimulatedNode;
import network.wcn.simulator.world.World;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that the end of a run reports no broken promise where the network keeps them all. */
public class RecoveryTest {
  private static final long DAY_SECONDS = 86_400;
  private static final RecordKey KEY =
      new RecordKey.Single(SimulatedKeys.NAMESPACE, SimulatedKeys.key(0));

  /** Five operators, one client, one key, and no lost messages. */
  public static final SimulationSettings CALM =
      new SimulationSettings(5, 1, 1, 1, 0, 0, 0, 4, 1, 0, 0, 0, 0);

  private final World world =
      LongStream.iterate(0, seed -> seed + 1)
          .mapToObj(seed -> new World(seed, CALM))
          .filter(drawn -> !drawn.scenario.isMixed())
          .findFirst()
          .orElseThrow();
  private final History history = new History(world);
  private final Workload workload = new Workload(world, history);
  private final Recovery recovery = new Recovery(world, history, workload, new Faults(world));
  private final RecordVersion version = new RecordVersion(world.clocks.unixNanos() / 1_000);
  private final Operation.Set write =
      new Operation.Set(
          KEY,
          Bytes.utf8("value"),
          new Expiration(world.clocks.unixSeconds() + 10 * DAY_SECONDS),
          version);

  @BeforeEach
  void writeAValue() {
    workload.run(write, _ -> {});
    workload.pass(Recovery.SETTLING_NANOS);
  }

  /** Replica 0, whose disk is full during the last reads, has missed the write. */
  @Test
  void lostDataIsCopiedBeforeTheLastReads() {
    database(0).delete(_ -> true);
    for (int slot : List.of(1, 2)) {
      database(slot).loseData(true);
      for (SimulatedNode node : world.operator(slot).nodes) {
        world.after(World.MILLI, node::crash);
        world.after(4 * Recovery.SETTLING_NANOS, node::restart);
      }
    }

    recovery.healAndVerify(Scenario.ReadKind.RECORDS);

    assertEquals(write.incoming(), stored(1));
    assertEquals(write.incoming(), stored(2));
  }

  private SimulatedDatabase database(int slot) {
    return world.operator(slot).database;
  }

  private Optional<StoredRecord> stored(int slot) {
    return database(slot).store.read(KEY);
  }
}
