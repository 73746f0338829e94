package network.wcn.gateway.command;

import java.util.Optional;
import java.util.function.Function;
import network.wcn.client.Change;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.RecordVersion;

/** A cell in memory, between the read and the conditional write of an atomic step. */
final class Draft implements Cell {
  private final Optional<RecordVersion> versionRead;
  private final long nowUnixMillis;
  private Optional<Value> value;
  private boolean isWritten;

  Draft(Optional<Value> value, Optional<RecordVersion> versionRead, long nowUnixMillis) {
    this.value = value;
    this.versionRead = versionRead;
    this.nowUnixMillis = nowUnixMillis;
  }

  long nowUnixMillis() {
    return nowUnixMillis;
  }

  Optional<RecordVersion> versionRead() {
    return versionRead;
  }

  @Override
  public Optional<Value> get() {
    return value;
  }

  @Override
  public Optional<Long> end() {
    return value.map(Value::endUnixMillis);
  }

  @Override
  public boolean findsToChange() {
    return value.isPresent();
  }

  @Override
  public void set(Value next) {
    value = next.endUnixMillis() > nowUnixMillis ? Optional.of(next) : Optional.empty();
    isWritten = true;
  }

  /** Stores {@code bytes} with the end that it has, or else with {@code endIfNew}. */
  void replace(Bytes bytes, long endIfNew) {
    set(new Value(bytes, end().orElse(endIfNew)));
  }

  @Override
  public void expire(long endUnixMillis) {
    value.ifPresent(old -> set(new Value(old.bytes(), endUnixMillis)));
  }

  @Override
  public void delete() {
    expire(0);
  }

  /** Deletes it, and returns what it was. */
  Optional<Bytes> take() {
    Optional<Bytes> taken = bytes();
    delete();
    return taken;
  }

  @Override
  public <T> T atomically(Function<Draft, T> steps) {
    return steps.apply(this);
  }

  Change change() {
    return isWritten
        ? value
            .<Change>map(
                last -> new Change.SetUntil(last.bytes(), Value.expirationOf(last.endUnixMillis())))
            .orElse(Change.DELETE)
        : Change.NONE;
  }
}
