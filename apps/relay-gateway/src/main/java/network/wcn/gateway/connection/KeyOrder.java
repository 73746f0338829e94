package network.wcn.gateway.connection;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.wcn.domain.Bytes;

/**
 * Decides when the commands of one connection start, so that each gets the reply that it would get
 * if they ran one after another. A command waits for the earlier ones with which it shares a key,
 * unless both only read, or they name different fields. Not safe for use by several threads.
 */
final class KeyOrder {
  private final Map<Bytes, Set<Turn>> unfinished = new HashMap<>();

  /** The place of one command. */
  static final class Turn {
    private final List<Bytes> keys;
    private final Set<Bytes> fields;
    private final boolean writes;
    private final Runnable start;
    private final Set<Turn> followers = new LinkedHashSet<>();
    private int waitsFor;

    /** {@code start} must not {@linkplain #finish finish} the command before it returns. */
    Turn(List<Bytes> keys, Set<Bytes> fields, boolean writes, Runnable start) {
      this.keys = keys;
      this.writes = writes;
      this.fields = fields;
      this.start = start;
    }

    private boolean conflictsWith(Turn other) {
      return (writes || other.writes)
          && (fields.isEmpty()
              || other.fields.isEmpty()
              || !Collections.disjoint(fields, other.fields));
    }
  }

  /** Adds the next command, and starts it unless it has to wait. */
  void add(Turn turn) {
    for (Bytes key : turn.keys) {
      Set<Turn> ofKey = unfinished.computeIfAbsent(key, _ -> new LinkedHashSet<>());
      for (Turn earlier : ofKey) {
        if (earlier.conflictsWith(turn) && earlier.followers.add(turn)) {
          turn.waitsFor++;
        }
      }
      ofKey.add(turn);
    }
    if (turn.waitsFor == 0) {
      turn.start.run();
    }
  }

  /** Notes the end of a command, and starts those that waited only for it. */
  void finish(Turn turn) {
    for (Bytes key : turn.keys) {
      unfinished.computeIfPresent(
          key, (_, ofKey) -> ofKey.remove(turn) && ofKey.isEmpty() ? null : ofKey);
    }
    for (Turn follower : turn.followers) {
      if (--follower.waitsFor == 0) {
        follower.start.run();
      }
    }
  }
}
