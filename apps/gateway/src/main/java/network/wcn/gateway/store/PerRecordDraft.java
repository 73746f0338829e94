package network.wcn.gateway.store;

import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import network.wcn.client.Change;
import network.wcn.domain.draft.KeyVersion;
import network.wcn.domain.draft.StepTime;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;

/**
 * A cell in memory, between the read and the compare-and-set of one record. It is used in networks
 * without atomic keys.
 */
public final class PerRecordDraft implements Cell {
  private final Optional<RecordKey> key;
  private final Optional<LiveRecord> read;
  private final boolean isHash;
  private final long nowUnixMillis;
  private Optional<Value> value;
  private boolean isWritten;

  /** {@code key} is empty for a step that may use no record. */
  PerRecordDraft(
      Optional<RecordKey> key, Optional<LiveRecord> read, boolean isHash, long nowUnixMillis) {
    this.key = key;
    this.read = read;
    this.isHash = isHash;
    this.value = read.map(Value::of);
    this.nowUnixMillis = nowUnixMillis;
  }

  long nowUnixMillis() {
    return nowUnixMillis;
  }

  long unixMicrosOf(StepTime script, LongSupplier clock) {
    return key.isPresent() ? script.on(key.get(), read, clock) : script.withoutKey(clock);
  }

  Optional<KeyVersion> versionRead() {
    return read.map(record -> KeyVersion.ofRecord(record.version(), record.value()));
  }

  @Override
  public boolean isOfOtherType() {
    return isHash;
  }

  @Override
  public Optional<Value> get() {
    return value;
  }

  @Override
  public Optional<Expiration> expiration() {
    return value.map(Value::expiration);
  }

  @Override
  public boolean existsForUpdate() {
    return value.isPresent();
  }

  @Override
  public void set(Value next) {
    value = Optional.of(next).filter(_ -> next.expiration().unixMillis() > nowUnixMillis);
    isWritten = true;
  }

  @Override
  public void expire(Expiration expiration) {
    value.ifPresent(old -> set(new Value(old.bytes(), expiration)));
  }

  @Override
  public void delete() {
    expire(new Expiration(0));
  }

  @Override
  public <T> T atomically(Function<Cell, T> steps) {
    return steps.apply(this);
  }

  Change change() {
    return isWritten
        ? value
            .<Change>map(last -> new Change.SetUntil(last.bytes(), last.expiration()))
            .orElse(Change.DELETE)
        : Change.NONE;
  }
}
