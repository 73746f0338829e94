package network.wcn.simulator.workload;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.client.ClientResult;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.simulator.run.SimulationReport;
import network.wcn.simulator.workload.RecordModel.State;
import network.wcn.simulator.world.SimulatedClient;
import network.wcn.simulator.world.SimulatedKeys;
import network.wcn.simulator.world.World;

/** Makes one request at a time, and checks each response against a {@link RecordModel}. */
public final class SerialClient {
  private final World world;
  private final SimulatedClient client;
  private final List<RecordModel> records = new ArrayList<>();
  private long answered;
  private long failed;

  public SerialClient(World world) {
    this.world = world;
    this.client = new SimulatedClient(world, world.clocks.newClock());
    for (int i = 0; i < world.settings.keys(); i++) {
      records.add(
          new RecordModel(new RecordKey.Single(SimulatedKeys.NAMESPACE, SimulatedKeys.key(i))));
      for (int field = 0; field < world.settings.fields(); field++) {
        records.add(
            new RecordModel(
                new RecordKey.Field(
                    SimulatedKeys.NAMESPACE, SimulatedKeys.key(i), SimulatedKeys.field(field))));
      }
    }
  }

  public List<RecordModel> records() {
    return records;
  }

  public SimulationReport report() {
    return new SimulationReport(answered, failed, world.directAnswers, world.nowNanos());
  }

  /** Returns the version for a write that begins now. */
  public RecordVersion nextVersion(RecordModel record) {
    record.beginWrite(world.clocks.unixSeconds());
    return client.nextVersion(record.key);
  }

  /** Returns the plain write that leads to {@code next}. */
  public static Operation.Write writeOf(RecordModel record, State next, RecordVersion version) {
    return next.equals(RecordModel.ABSENT)
        ? new Operation.Del(record.key, version)
        : new Operation.Set(record.key, next.value(), next.expiration(), version);
  }

  /** Sends a write that leads to {@code next} if it is applied. */
  public ClientResult write(RecordModel record, State next, Operation write) {
    ClientResult result = run(write);
    boolean isApplied =
        result instanceof ClientResult.Answered(Answer answer)
            && !(answer instanceof Answer.Decided(var outcome, _, _)
                && outcome != Answer.Decided.Outcome.APPLIED);
    if (isApplied) {
      record.onAcknowledged(next, world.clocks.unixSeconds(), world.nowNanos());
    } else {
      record.onFailed(next);
    }
    return result;
  }

  /** Returns the checked answer, or empty if the read has failed. */
  public Optional<Answer.Found> read(RecordModel record) {
    if (run(new Operation.Get(record.key)) instanceof ClientResult.Answered(Answer.Found found)) {
      record.checkRead(found.record(), world.clocks.unixSeconds(), world.nowNanos());
      return Optional.of(found);
    }
    return Optional.empty();
  }

  private ClientResult run(Operation operation) {
    List<ClientResult> result = new ArrayList<>();
    client.run(operation, result::add);
    while (result.isEmpty()) {
      world.pass(20 * World.MILLI);
    }
    if (result.getFirst() instanceof ClientResult.Answered) {
      answered++;
    } else {
      failed++;
    }
    world.trace(() -> operation + ": " + result.getFirst());
    return result.getFirst();
  }
}
