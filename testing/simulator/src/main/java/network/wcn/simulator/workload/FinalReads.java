package network.wcn.simulator.workload;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import network.wcn.domain.Bytes;
import network.wcn.domain.client.ClientResult;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.simulator.run.Guarantee;
import network.wcn.simulator.run.SimulationException;
import network.wcn.simulator.run.SimulationSettings;
import network.wcn.simulator.world.Scenario;
import network.wcn.simulator.world.SimulatedKeys;

/**
 * Checks, after the faults have ended, that every key can be read and that reading repairs the
 * replicas.
 */
public record FinalReads(Workload workload, History history, SimulationSettings settings) {
  private static final int PAGE_SIZE = 3;

  public void read(Scenario.ReadKind readKind) {
    read(readKind, /* shards= */ _ -> true, Guarantee.ANSWERS_COME_IN_TIME);
  }

  /** Reads the keys of some shards; a read that fails violates {@code guarantee}. */
  public void read(Scenario.ReadKind readKind, Predicate<ShardId> shards, Guarantee guarantee) {
    for (int k = 0; k < settings.keys(); k++) {
      MapKey map = new MapKey(SimulatedKeys.NAMESPACE, SimulatedKeys.key(k));
      if (!shards.test(ShardId.of(map.key()))) {
        continue;
      }
      switch (readKind) {
        case RECORDS -> records(map).forEach(record -> read(new Operation.Get(record), guarantee));
        case EXPIRATIONS ->
            records(map).forEach(record -> read(new Operation.GetExp(record), guarantee));
        case PAGES -> readPages(map, Optional.empty(), guarantee);
        case SIZES -> read(new Operation.HCard(map), guarantee);
        case NONE -> {}
      }
    }
  }

  /** Returns the single record under the key of {@code map}, and all fields. */
  private List<RecordKey> records(MapKey map) {
    List<RecordKey> records = new ArrayList<>();
    records.add(new RecordKey.Single(map.namespace(), map.key()));
    history.fields(map).forEach(field -> records.add(map.field(field)));
    return records;
  }

  private void read(Operation operation, Guarantee guarantee) {
    workload.run(
        operation,
        result -> {
          if (!lacksMajority(result)) {
            answerOf(operation, result, guarantee);
          }
        });
  }

  private void readPages(MapKey map, Optional<Bytes> cursor, Guarantee guarantee) {
    Operation scan = new Operation.HScan(map, PAGE_SIZE, cursor);
    workload.run(
        scan,
        result -> {
          if (!lacksMajority(result)
              && answerOf(scan, result, guarantee) instanceof Answer.Page(var page)
              && page.hasNext()) {
            readPages(map, Optional.of(page.entries().getLast().field()), guarantee);
          }
        });
  }

  private static Answer answerOf(Operation operation, ClientResult result, Guarantee guarantee) {
    return switch (result) {
      case ClientResult.Answered(Answer answer) -> answer;
      case ClientResult.GivenUp(var failure, int attempts) ->
          throw new SimulationException(
              guarantee, operation + " failed " + attempts + " times without a reason: " + failure);
    };
  }

  private boolean lacksMajority(ClientResult result) {
    return history.isMixed() && reportsNoMajority(result.toString());
  }

  /** Returns whether an error is that of a read which has found no majority of equal copies. */
  public static boolean reportsNoMajority(String error) {
    return error.contains("the replicas differ") || error.contains("the same record");
  }
}
