package network.wcn.gateway.command;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import network.wcn.client.OperationException;
import network.wcn.client.Pipeline;
import network.wcn.client.RecordHandle;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.Expiration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The lifetime of a whole hash. In the network only fields expire. So it is given to each field,
 * and noted in an empty record for those that are written later. A map of the same key marks the
 * fields that have a lifetime of their own: each mark ends with its field.
 *
 * <p>Whoever changes it writes the note and then the fields; whoever writes a field reads the note
 * again afterwards. So one of the two sees the other. Its methods block.
 */
final class HashLifetime {
  private static final Logger log = LoggerFactory.getLogger(HashLifetime.class);

  /** Retry limit. With more contention, the next EXPIRE updates the fields anyway. */
  private static final int MAX_CATCH_UPS = 3;

  private final Store store;
  private final Hash hash;
  private final Bytes noteKey;
  private final RecordHandle note;

  /** A change of the hash's end. */
  private record Move(long from, long to) {}

  HashLifetime(Store store, Hash hash, Bytes noteKey) {
    this.store = store;
    this.hash = hash;
    this.noteKey = noteKey;
    this.note = store.records().at(noteKey);
  }

  /** Returns the end that the whole hash was given, or {@link Value#NEVER}. */
  long end() {
    return endAfter(store.records().pipeline());
  }

  private Supplier<Long> end(Pipeline call) {
    Supplier<Optional<Expiration>> read = call.getExp(note);
    return () -> read.get().map(Value::endOf).orElse(Value.NEVER);
  }

  /** Runs {@code writes}, and returns the {@link #end} after them. */
  long endAfter(Pipeline writes) {
    Supplier<Long> end = end(writes.then());
    writes.run();
    return end.get();
  }

  /** Adds a read of the {@link #end}, and of the version that a change has to exceed. */
  Supplier<Long> endToChange(Pipeline call) {
    var _ = call.exists(note);
    return end(call);
  }

  /**
   * Runs {@code reads}, checks the key's type, and returns the end for the fields that are written
   * next.
   */
  long endForWrite(Pipeline reads) {
    Supplier<Long> end = end(reads);
    hash.runWithTypeCheck(reads);
    return unlessEmpty(end.get());
  }

  /** A hash that has lost its last field begins anew. */
  long unlessEmpty(long end) {
    if (end == Value.NEVER || hash.exists()) {
      return end;
    }
    setEnd(Value.NEVER);
    return Value.NEVER;
  }

  /** Changes only the note. */
  void setEnd(long endUnixMillis) {
    setEnd(store.records().pipeline(), endUnixMillis);
  }

  void setEnd(Pipeline earlier, long endUnixMillis) {
    Supplier<Boolean> hasNote = earlier.then().exists(note);
    earlier.run();
    if (endUnixMillis < Value.NEVER || hasNote.get()) {
      writeOfNote(endUnixMillis).run();
    }
  }

  private Pipeline writeOfNote(long end) {
    Pipeline call = store.records().pipeline();
    if (end >= Value.NEVER || end <= store.nowUnixMillis()) {
      call.del(note);
    } else {
      call.set(note, Bytes.empty(), Value.expirationOf(end));
    }
    return call;
  }

  /** Gives a hash that exists another end; {@code from} is the result of {@link #endToChange}. */
  void expire(long from, long to) {
    catchUp(
        moveAll(writeOfNote(to), new Move(from, to)),
        Math.min(to, Value.NEVER),
        move -> moveAll(store.records().pipeline(), move));
  }

  /** Runs a write of the fields {@code names}, which gets {@link #end}. */
  <T> T write(Collection<Bytes> names, LongFunction<T> write) {
    long end = endForWrite(store.records().pipeline());
    T result = write.apply(end);
    try {
      finishWrite(store.records().pipeline(), names, end);
    } catch (OperationException e) {
      // An error would make the client repeat a write, such as an increment, that was applied.
      log.atDebug().setCause(e).log("Could not check for a concurrent EXPIRE of a hash");
    }
    return result;
  }

  /** Runs the remaining {@code writes} of fields that were given {@code usedEnd}. */
  void finishWrite(Pipeline writes, Collection<Bytes> names, long usedEnd) {
    catchUp(
        writes,
        usedEnd,
        move -> {
          Store.forEach(
              names,
              name ->
                  hash.field(name)
                      .end()
                      .filter(old -> follows(name, old, move))
                      .ifPresent(_ -> hash.field(name).expire(move.to)));
          return store.records().pipeline();
        });
  }

  /**
   * Runs {@code writes}, and then moves their fields to the end that another client has set since.
   */
  private void catchUp(Pipeline writes, long usedEnd, Function<Move, Pipeline> moveFields) {
    long used = usedEnd;
    long latest = endAfter(writes);
    for (int i = 0; i < MAX_CATCH_UPS; i++) {
      boolean hasRunOut = latest == Value.NEVER && used < store.nowUnixMillis() + 1000;
      if (hasRunOut || isSameSecond(latest, used)) {
        return;
      }
      Pipeline moves = moveFields.apply(new Move(used, store.orDefault(latest)));
      used = latest;
      latest = endAfter(moves);
    }
  }

  /** Runs {@code earlier}, and returns the last writes of the move, which have not run. */
  private Pipeline moveAll(Pipeline earlier, Move move) {
    Supplier<Boolean> hasMarks = new Hash(store, noteKey).exists(earlier.then());
    return hash.changeAll(
        earlier,
        (page, writes) -> {
          List<Boolean> moved =
              hasMarks.get()
                  ? Store.inParallel(page, entry -> follows(entry.field(), Hash.endOf(entry), move))
                  : Collections.nCopies(page.size(), true);
          IntStream.range(0, page.size())
              .filter(moved::get)
              .mapToObj(i -> hash.at(page.get(i).field()))
              .forEach(
                  move.to <= store.nowUnixMillis()
                      ? writes::del
                      : field -> writes.setExp(field, Value.expirationOf(move.to)));
        });
  }

  private boolean follows(Bytes name, long fieldEnd, Move move) {
    return fieldEnd > move.to || isSameSecond(fieldEnd, move.from) || !isOwnEnd(name, fieldEnd);
  }

  /** Notes that a field has been given an end of its own. */
  void markOwnEnd(Bytes name, long endUnixMillis) {
    if (endUnixMillis < Value.NEVER && endUnixMillis > store.nowUnixMillis()) {
      var _ =
          store.records().at(noteKey, name).set(Bytes.empty(), Value.expirationOf(endUnixMillis));
    }
  }

  /** A mark stays when its field is replaced, but then has another end. */
  boolean isOwnEnd(Bytes name, long fieldEnd) {
    return fieldEnd < Value.NEVER
        && store
            .records()
            .hgetExp(noteKey, name)
            .filter(Value.expirationOf(fieldEnd)::equals)
            .isPresent();
  }

  private static boolean isSameSecond(long end, long other) {
    return Value.expirationOf(end).equals(Value.expirationOf(other));
  }
}
