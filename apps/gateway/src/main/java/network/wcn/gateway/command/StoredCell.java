package network.wcn.gateway.command;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import network.wcn.client.RecordHandle;
import network.wcn.client.Updated;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordVersion;
import network.wcn.wire.encryption.UnreadableValueException;

/** A cell in the network. Its methods block. */
record StoredCell(RecordHandle record, ExactEnds ends) implements Cell {
  @Override
  public Optional<Value> get() {
    return valueOf(record.get());
  }

  private Optional<Value> valueOf(Optional<LiveRecord> read) {
    return read.flatMap(live -> ends.valueOf(record.key(), live));
  }

  /** Returns it as an atomic step would find it now. */
  Draft draft() {
    return draftOf(record.get());
  }

  private Draft draftOf(Optional<LiveRecord> read) {
    Optional<Value> value = valueOf(read);
    return new Draft(
        value, value.flatMap(_ -> read).map(LiveRecord::version), ends.nowUnixMillis());
  }

  @Override
  public Optional<Long> end() {
    return ends.has(record.key())
        ? get().map(Value::endUnixMillis)
        : record.getExp().map(end -> end.unixSeconds() * 1000);
  }

  /** That takes its version, which only a read of the value tells. */
  @Override
  public boolean findsToChange() {
    try {
      return get().isPresent();
    } catch (UnreadableValueException _) {
      return true;
    }
  }

  @Override
  public void set(Value value) {
    write(value.endUnixMillis(), expiration -> record.set(value.bytes(), expiration));
  }

  @Override
  public void expire(long endUnixMillis) {
    write(endUnixMillis, record::setExp);
  }

  private void write(long endUnixMillis, Function<Expiration, RecordVersion> write) {
    if (endUnixMillis <= ends.nowUnixMillis()) {
      delete();
    } else {
      ends.add(record, write.apply(Value.expirationOf(endUnixMillis)), endUnixMillis);
    }
  }

  @Override
  public void delete() {
    record.del();
  }

  @Override
  public <T> T atomically(Function<Draft, T> steps) {
    record Run<R>(Draft draft, R result) {}
    AtomicReference<Optional<Run<T>>> latest = new AtomicReference<>(Optional.empty());
    Updated updated =
        record.update(read -> {
          Draft draft = draftOf(read);
          latest.set(Optional.of(new Run<>(draft, steps.apply(draft))));
          return draft.change();
        });
    Run<T> applied = latest.get().orElseThrow();
    updated
        .after()
        .filter(written -> updated.hasChanged() && !written.version().isNone())
        .ifPresent(
            written -> ends.add(record, written.version(), applied.draft.end().orElseThrow()));
    return applied.result;
  }
}
