package network.wcn.gateway.store;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import network.wcn.client.Change;
import network.wcn.client.OperationException;
import network.wcn.client.Pipeline;
import network.wcn.client.RecordHandle;
import network.wcn.domain.Bytes;
import network.wcn.domain.draft.Wanted;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.gateway.request.ErrorReplyException;
import network.wcn.wire.encryption.UnreadableValueException;

/**
 * A string or hash field that is read and written directly in the network. Its methods block.
 *
 * @param refusesHash whether {@link #get} and {@link #atomically} fail if this string is absent and
 *     its key holds a hash
 */
public record StoredCell(Store store, RecordHandle record, boolean refusesHash) implements Cell {
  /** Returns this string for a command that answers {@code WRONGTYPE} if the key holds a hash. */
  public StoredCell typeChecked() {
    return new StoredCell(store, record, !store.separatesTypes());
  }

  @Override
  public Optional<Value> get() {
    if (record.key() instanceof RecordKey.Single && store.mode().coversWholeKeys()) {
      return record.get().map(Value::of).or(this::getAtomically);
    }
    Pipeline call = store.records().pipeline();
    Supplier<Optional<LiveRecord>> found = call.get(record);
    Supplier<Boolean> isHash =
        refusesHash
            ? new StoredHash(store, record.key().key()).exists(call.ifAbsent())
            : () -> false;
    call.run();
    if (found.get().isEmpty() && isHash.get()) {
      throw ErrorReplyException.wrongType();
    }
    return found.get().map(Value::of);
  }

  /** Does what {@link #get} does for the strings of several keys, in a network with atomic keys. */
  static List<Optional<Value>> getAll(Store store, List<Bytes> keys) {
    Pipeline call = store.records().pipeline();
    Map<Bytes, Supplier<Optional<LiveRecord>>> reads = new HashMap<>();
    keys.forEach(
        key -> reads.computeIfAbsent(key, _ -> call.get(store.storedString(key).record())));
    call.run();
    Map<Bytes, Optional<Value>> values = new ConcurrentHashMap<>();
    reads.forEach((key, read) ->
        read.get().ifPresent(found -> values.put(key, Optional.of(Value.of(found)))));
    Store.forEach(
        reads.keySet().stream().filter(key -> !values.containsKey(key)).toList(),
        key -> values.put(key, store.storedString(key).getAtomically()));
    return keys.stream().map(values::get).toList();
  }

  /**
   * Reads a string again that a plain read has not found. An atomic step checks the type, and makes
   * an expiry final.
   */
  public Optional<Value> getAtomically() {
    return store.readAt(
        record.key().key(),
        Wanted.VALUES,
        key -> {
          Cell string = new DraftCell(key.single(), Optional.of(key.map()));
          if (refusesHash && string.isOfOtherType()) {
            throw ErrorReplyException.wrongType();
          }
          return string.get();
        });
  }

  /** Reads the cell into an in-memory draft. */
  PerRecordDraft draft() {
    return new PerRecordDraft(
        Optional.of(record.key()), record.get(), /* isHash= */ false, store.nowUnixMillis());
  }

  @Override
  public Optional<Expiration> expiration() {
    return record.getExp();
  }

  /** Reads the whole value, because only that read returns the version. */
  @Override
  public boolean existsForUpdate() {
    try {
      return get().isPresent();
    } catch (UnreadableValueException _) {
      return true;
    }
  }

  @Override
  public void set(Value value) {
    store.requireTtl(value.expiration());
    Pipeline call = store.records().pipeline();
    if (store.isPast(value.expiration())) {
      call.del(record);
    } else {
      call.set(record, value.bytes(), value.expiration());
    }
    call.run();
  }

  @Override
  public void expire(Expiration expiration) {
    store.requireTtl(expiration);
    if (store.isPast(expiration)) {
      delete();
    } else {
      record.setExp(expiration);
    }
  }

  @Override
  public void delete() {
    record.del();
  }

  @Override
  public boolean isOfOtherType() {
    return false;
  }

  @Override
  public <T> T atomically(Function<Cell, T> steps) {
    return compareAndSet(steps);
  }

  /** Runs {@code steps} by a compare-and-set of this record alone. */
  public <T> T compareAndSet(Function<? super PerRecordDraft, T> steps) {
    AtomicReference<Optional<T>> result = new AtomicReference<>(Optional.empty());
    try {
      var _ =
          record.updateOptimistically((read, isMap) -> {
            if (isMap && refusesHash) {
              throw ErrorReplyException.wrongType();
            }
            PerRecordDraft draft =
                new PerRecordDraft(
                    Optional.of(record.key()),
                    read,
                    isMap && !store.separatesTypes(),
                    store.nowUnixMillis());
            result.set(Optional.of(steps.apply(draft)));
            Change change = draft.change();
            if (change instanceof Change.SetUntil(Bytes value, Expiration expiration)) {
              store.requireTtl(expiration);
              return new Change.SetUntil(value, store.kept(expiration));
            }
            return change;
          });
    } catch (OperationException e) {
      throw ErrorReplyException.ofAtomicWrite(e);
    }
    return result.get().orElseThrow();
  }
}
