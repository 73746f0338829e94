package network.wcn.simulator.workload;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.simulator.run.Guarantee;
import network.wcn.simulator.run.SimulationException;
import network.wcn.simulator.world.SimulatedKeys;
import network.wcn.simulator.world.SimulatedNode;
import network.wcn.simulator.world.World;

/**
 * A client whose coordinator runs the reference. Its reads may fail when replicas differ, but must
 * not be wrong.
 */
final class ReferenceClient {
  /** More than fit into a page of a simulated database of ours. */
  private static final int FIELDS = 8;

  private final World world;
  private final MapKey map = new MapKey(SimulatedKeys.NAMESPACE, SimulatedKeys.key(0));
  private final List<Bytes> constantFields = new ArrayList<>();

  ReferenceClient(World world) {
    this.world = world;
  }

  /** Writes the fields that {@link #scanMap} expects. All replicas must be up. */
  void fillMap(Expiration expiration) {
    RecordVersion version = new RecordVersion(world.clocks.unixNanos() / 1_000);
    for (int i = 0; i < FIELDS; i++) {
      Bytes field = Bytes.utf8("constant " + i);
      RecordKey key = new RecordKey.Field(map.namespace(), map.key(), field);
      run(new Operation.Set(key, field, expiration, version))
          .ifPresent(_ -> constantFields.add(field));
    }
    world.pass(2 * World.SECOND); // Even slow messages reach all five replicas.
  }

  void scanMap() {
    if (run(new Operation.HScan(map, 2 * FIELDS, Optional.empty())).orElse(null)
            instanceof Answer.Page(MapPage page)
        && !page.hasNext()
        && !page.entries().stream().map(MapEntry::field).toList().containsAll(constantFields)) {
      throw new SimulationException(Guarantee.WRITES_ARE_DURABLE, "the map ends early: " + page);
    }
  }

  void read(RecordModel record) {
    if (run(new Operation.Get(record.key)).orElse(null) instanceof Answer.Found(var found)) {
      record.checkRead(found, world.clocks.unixSeconds(), world.nowNanos());
    }
  }

  void write(RecordModel record, RecordModel.State next, Operation write) {
    run(write)
        .ifPresentOrElse(
            _ -> record.onAcknowledged(next, world.clocks.unixSeconds(), world.nowNanos()),
            () -> record.onFailed(next));
  }

  private Optional<Answer> run(Operation operation) {
    List<Optional<Answer>> result = new ArrayList<>();
    world.nodes().stream()
        .filter(SimulatedNode::isUp)
        .findFirst()
        .orElseThrow()
        .coordinateAsReference(operation, result::add);
    while (result.isEmpty()) {
      world.pass(20 * World.MILLI);
    }
    world.trace(() -> "through the reference, " + operation + ": " + result.getFirst());
    return result.getFirst();
  }
}
