package network.wcn.simulator.workload;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.StoredRecord;
import network.wcn.simulator.run.Guarantee;
import network.wcn.simulator.run.SimulationException;

/** Checks the answer of one operation against what was known when the operation began. */
final class ExpectedAnswer {
  private final History history;
  private final Operation operation;
  private final long beganSeconds;
  private Optional<StoredRecord> knownRecord = Optional.empty();
  private final Map<Bytes, Optional<StoredRecord>> knownFields = new HashMap<>();

  ExpectedAnswer(History history, Operation operation, long beganSeconds) {
    this.history = history;
    this.operation = operation;
    this.beganSeconds = beganSeconds;
    switch (operation) {
      case Operation.RecordRead read -> knownRecord = history.known(read.recordKey());
      case Operation.MapRead read -> {
        for (Bytes field : history.fields(read.mapKey())) {
          knownFields.put(field, history.known(read.mapKey().field(field)));
        }
      }
      case Operation.Write write -> knownRecord = history.known(write.recordKey());
      case Operation.Extension other -> throw new IllegalArgumentException("unexpected: " + other);
    }
  }

  /** Fails if this operation cannot have {@code answer}. */
  void check(Answer answer, long endedSeconds) {
    History.Window window = history.window(beganSeconds, endedSeconds);
    switch (operation) {
      case Operation.Write write -> {
        if (!(answer instanceof Answer.Done)) {
          throw wrongType(answer);
        }
        history.onAcknowledged(write, knownRecord, window);
      }
      case Operation.Get get -> {
        if (answer instanceof Answer.Found(var found)) {
          history.checkRead(get.recordKey(), knownRecord, found, window);
        } else {
          throw wrongType(answer);
        }
      }
      case Operation.GetExp getExp -> {
        if (answer instanceof Answer.Expires(var expiration)) {
          history.checkExpiration(getExp.recordKey(), knownRecord, expiration, window);
        } else {
          throw wrongType(answer);
        }
      }
      case Operation.HCard hcard -> {
        if (answer instanceof Answer.Cardinality(long count)) {
          history.checkCardinality(hcard.mapKey(), knownFields, count, window);
        } else {
          throw wrongType(answer);
        }
      }
      case Operation.HScan scan -> {
        if (answer instanceof Answer.Page(var page)) {
          history.checkPage(scan, knownFields, page, window);
        } else {
          throw wrongType(answer);
        }
      }
      case Operation.Extension other -> throw new IllegalArgumentException("unexpected: " + other);
    }
  }

  private SimulationException wrongType(Answer answer) {
    return new SimulationException(
        Guarantee.ANSWERS_ARE_VALID, operation + " was answered by " + answer);
  }
}
