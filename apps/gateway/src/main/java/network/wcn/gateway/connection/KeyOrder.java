package network.wcn.gateway.connection;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.wcn.domain.Bytes;
import network.wcn.gateway.command.Action;

/**
 * Orders the concurrent commands of one connection, so that each gets the reply that sequential
 * execution would give. Not thread-safe.
 *
 * <p>A command waits for the earlier ones with which it shares a key, unless both only read, or
 * they name different fields of the same type of key. {@code WATCH} counts as a write. A command
 * that names no key shares every key.
 */
final class KeyOrder {
  private final Map<Bytes, List<Turn>> unfinished = new HashMap<>();

  private final List<Turn> ofAllKeys = new ArrayList<>();

  /** One command's node in the dependency graph. */
  static final class Turn {
    private final List<Bytes> keys;
    private final Set<Bytes> fields;
    private final boolean blocksReads;
    private final boolean removes;
    private final boolean isOfSet;
    private final Runnable start;
    private final List<Turn> followers = new ArrayList<>();
    private int pendingDependencies;
    private boolean followsUnanswered;

    /** {@code start} must not {@linkplain #finish finish} the command before it returns. */
    Turn(Action.Work work, Runnable start) {
      this.keys = work.keys();
      this.blocksReads = work.blocksReads();
      this.removes = work.removesFields();
      this.isOfSet = work.isOfSet();
      this.fields = work.concernsWholeKey() ? Set.of() : work.fields();
      this.start = start;
    }

    /** Returns whether this command has waited for one that the network did not answer. */
    boolean followsUnanswered() {
      return followsUnanswered;
    }

    private void follow(List<Turn> earlier) {
      for (Turn other : earlier) {
        // Checking the last follower is enough, because this is the newest command.
        boolean isFollowing = !other.followers.isEmpty() && other.followers.getLast().equals(this);
        if (!isFollowing && other.conflictsWith(this)) {
          other.followers.add(this);
          pendingDependencies++;
        }
      }
    }

    private boolean conflictsWith(Turn other) {
      return (blocksReads || other.blocksReads)
          && (fields.isEmpty()
              || other.fields.isEmpty()
              || removes != other.removes
              || isOfSet != other.isOfSet
              || !Collections.disjoint(fields, other.fields));
    }
  }

  /** Adds the next command, and starts it unless it has to wait. */
  void add(Turn turn) {
    turn.follow(ofAllKeys);
    if (turn.keys.isEmpty()) {
      unfinished.values().forEach(turn::follow);
      ofAllKeys.add(turn);
    }
    for (Bytes key : turn.keys) {
      List<Turn> ofKey = unfinished.computeIfAbsent(key, _ -> new ArrayList<>(1));
      turn.follow(ofKey);
      ofKey.add(turn);
    }
    if (turn.pendingDependencies == 0) {
      turn.start.run();
    }
  }

  /** Records that a command has finished, and starts those that waited only for it. */
  void finish(Turn turn, boolean isUnanswered) {
    ofAllKeys.remove(turn);
    for (Bytes key : turn.keys) {
      unfinished.computeIfPresent(
          key, (_, ofKey) -> ofKey.remove(turn) && ofKey.isEmpty() ? null : ofKey);
    }
    for (Turn follower : turn.followers) {
      follower.followsUnanswered |= isUnanswered;
      if (--follower.pendingDependencies == 0) {
        follower.start.run();
      }
    }
  }
}
