package network.wcn.gateway.command;

import java.util.Collection;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import network.wcn.domain.Bytes;

/**
 * The lifetime of a whole hash. In the network only fields expire. So it is given to each field,
 * and noted in an empty record for those that are written later. A map of the same key marks the
 * fields that have a lifetime of their own: each mark ends with its field.
 *
 * <p>Whoever changes it writes the note and then the fields; whoever writes a field reads the note
 * again afterwards. So one of the two sees the other. Its methods block.
 */
final class HashLifetime {
  /** Retry limit. With more contention, the next EXPIRE updates the fields anyway. */
  private static final int MAX_CATCH_UPS = 3;

  private final Store store;
  private final Hash hash;
  private final Bytes noteKey;
  private final Cell note;

  /** A change of the hash's end. */
  private record Move(long from, long to) {}

  HashLifetime(Store store, Hash hash, Bytes noteKey) {
    this.store = store;
    this.hash = hash;
    this.noteKey = noteKey;
    this.note = new StoredCell(store.records().at(noteKey), store.ends());
  }

  /** Returns the end that the whole hash was given, or {@link Value#NEVER}. */
  long end() {
    return note.end().orElse(Value.NEVER);
  }

  /** Returns the same before a write: a hash that has lost its last field begins anew. */
  long endForWrite() {
    long end = end();
    if (end == Value.NEVER || hash.exists()) {
      return end;
    }
    setEnd(Value.NEVER);
    return Value.NEVER;
  }

  /** Changes only the note. */
  void setEnd(long endUnixMillis) {
    boolean hasNote = note.findsToChange();
    if (endUnixMillis != Value.NEVER) {
      note.set(new Value(Bytes.empty(), endUnixMillis));
    } else if (hasNote) {
      note.delete();
    }
  }

  /** Gives a hash that exists another end. */
  void expire(long endUnixMillis) {
    Move move = new Move(end(), endUnixMillis);
    setEnd(endUnixMillis);
    moveAll(move);
    catchUp(endUnixMillis, this::moveAll);
  }

  /** Runs a write of the fields {@code names}, which gets {@link #end}. */
  <T> T write(Collection<Bytes> names, LongFunction<T> write) {
    long end = endForWrite();
    T result = write.apply(end);
    catchUp(
        end,
        move ->
            Store.forEach(
                names, name -> hash.field(name).end().ifPresent(old -> move(name, old, move))));
    return result;
  }

  /** Moves fields that were given {@code usedEnd} to the end that another client has set since. */
  private void catchUp(long usedEnd, Consumer<Move> moveFields) {
    long used = usedEnd;
    for (int i = 0; i < MAX_CATCH_UPS; i++) {
      long latest = end();
      boolean hasRunOut = latest == Value.NEVER && used < store.nowUnixMillis() + 1000;
      if (hasRunOut || isSameSecond(latest, used)) {
        return;
      }
      moveFields.accept(new Move(used, store.orDefault(latest)));
      used = latest;
    }
  }

  private void moveAll(Move move) {
    hash.forEachPage(
        page -> Store.forEach(page, entry -> move(entry.field(), Hash.endOf(entry), move)));
  }

  private void move(Bytes name, long fieldEnd, Move move) {
    if (fieldEnd > move.to || isSameSecond(fieldEnd, move.from) || !isOwnEnd(name, fieldEnd)) {
      hash.field(name).expire(move.to);
    }
  }

  /** Notes that a field has been given an end of its own. */
  void markOwnEnd(Bytes name, long endUnixMillis) {
    if (endUnixMillis != Value.NEVER && endUnixMillis > store.nowUnixMillis()) {
      var _ =
          store.records().at(noteKey, name).set(Bytes.empty(), Value.expirationOf(endUnixMillis));
    }
  }

  /** A mark stays when its field is replaced, but then has another end. */
  boolean isOwnEnd(Bytes name, long fieldEnd) {
    return fieldEnd != Value.NEVER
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
