package network.wcn.gateway.command;

import java.util.Optional;
import java.util.function.Function;
import java.util.zip.CRC32C;
import network.wcn.client.Change;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordVersion;

/** A cell in memory, between the read and the conditional write of an atomic step. */
final class Draft implements Cell {
  private final Optional<LiveRecord> read;
  private final boolean isHash;
  private final long nowUnixMillis;
  private Optional<Value> value;
  private boolean isWritten;

  Draft(Optional<LiveRecord> read, boolean isHash, long nowUnixMillis) {
    this.read = read;
    this.isHash = isHash;
    this.value = read.map(Value::of);
    this.nowUnixMillis = nowUnixMillis;
  }

  long nowUnixMillis() {
    return nowUnixMillis;
  }

  /** It includes a checksum, because a write that a TTL change has overtaken keeps the version. */
  record Version(RecordVersion number, long checksum) {}

  Optional<Version> versionRead() {
    return read.map(record -> new Version(record.version(), checksumOf(record.value())));
  }

  private static long checksumOf(Bytes bytes) {
    CRC32C checksum = new CRC32C();
    checksum.update(bytes.unsafeArray());
    return checksum.getValue();
  }

  /** Returns whether this string is absent because its key holds a hash. */
  boolean isHash() {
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
  public boolean findsToChange() {
    return value.isPresent();
  }

  @Override
  public void set(Value next) {
    value = Optional.of(next).filter(_ -> next.expiration().unixMillis() > nowUnixMillis);
    isWritten = true;
  }

  /** Stores {@code bytes} with the expiration that it has, or else with {@code ifNew}. */
  void replace(Bytes bytes, Expiration ifNew) {
    set(new Value(bytes, expiration().orElse(ifNew)));
  }

  @Override
  public void expire(Expiration expiration) {
    value.ifPresent(old -> set(new Value(old.bytes(), expiration)));
  }

  @Override
  public void delete() {
    expire(new Expiration(0));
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
            .<Change>map(last -> new Change.SetUntil(last.bytes(), last.expiration()))
            .orElse(Change.DELETE)
        : Change.NONE;
  }
}
