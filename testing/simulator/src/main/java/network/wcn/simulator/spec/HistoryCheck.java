package network.wcn.simulator.spec;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * Checks that the calls on one key could have run one after another on the {@link KeyModel}, in an
 * order that agrees with real time (linearizability).
 *
 * <p>It walks through the beginnings and ends of the calls, and keeps every possibility: a state of
 * the key, and which running calls have taken effect in it. When a call ends, only the
 * possibilities remain in which it has. The cost is exponential in the number of concurrent calls.
 */
public final class HistoryCheck {
  private final List<Call> calls;
  private final long clockSkewMillis;

  /** The calls that have begun and not ended, by index, with what they do in each state so far. */
  private final Map<Integer, Map<KeyState, Set<Outcome>>> running = new LinkedHashMap<>();

  /** The replies that each running plain read could have got so far. */
  private final Map<Integer, Set<List<String>>> possibleReplies = new HashMap<>();

  private Set<Possibility> possibilities =
      new LinkedHashSet<>(List.of(new Possibility(KeyState.ABSENT, new BitSet())));

  /** {@code applied} is never modified. It is a bit set because hashes of integer sets collide. */
  private record Possibility(KeyState state, BitSet applied) {
    Possibility after(int call, KeyState next) {
      BitSet more = (BitSet) applied.clone();
      more.set(call);
      return new Possibility(next, more);
    }

    Possibility without(int call) {
      BitSet fewer = (BitSet) applied.clone();
      fewer.clear(call);
      return new Possibility(state, fewer);
    }
  }

  private record Outcome(List<String> replies, KeyState state) {}

  /**
   * The first call whose replies no order explains.
   *
   * @param states what the key could have held while that call ran
   */
  public record Violation(int callIndex, List<KeyState> states) {}

  private HistoryCheck(List<Call> calls, long clockSkewMillis) {
    this.calls = calls;
    this.clockSkewMillis = clockSkewMillis;
  }

  /**
   * Checks the history of a key that did not exist before.
   *
   * @param clockSkewMillis for how long servers in compatible mode may disagree on whether
   *     something has expired
   */
  public static Optional<Violation> of(List<Call> calls, long clockSkewMillis) {
    return new HistoryCheck(calls, clockSkewMillis).check();
  }

  private Optional<Violation> check() {
    SortedMap<Integer, List<Integer>> callsByPosition = new TreeMap<>();
    for (int index = 0; index < calls.size(); index++) {
      for (int position : List.of(calls.get(index).begin(), calls.get(index).end())) {
        callsByPosition.computeIfAbsent(position, _ -> new ArrayList<>()).add(index);
      }
    }
    for (List<Integer> indexes : callsByPosition.values()) {
      for (int index : indexes) {
        if (running.putIfAbsent(index, new HashMap<>()) == null) {
          explore();
        } else if (!end(index)) {
          List<KeyState> states =
              possibilities.stream().map(Possibility::state).distinct().toList();
          return Optional.of(new Violation(index, states));
        }
      }
    }
    return Optional.empty();
  }

  /** Adds the possibilities in which more of the running calls have taken effect. */
  private void explore() {
    Deque<Possibility> unexplored = new ArrayDeque<>(possibilities);
    while (!unexplored.isEmpty()) {
      Possibility from = unexplored.remove();
      for (int index : running.keySet()) {
        Call call = calls.get(index);
        if (from.applied.get(index)) {
          continue;
        }
        for (Outcome outcome :
            Objects.requireNonNull(running.get(index))
                .computeIfAbsent(from.state, state -> outcomes(call, state))) {
          if (call.order() != Call.Order.LINEARIZABLE) {
            possibleReplies.computeIfAbsent(index, _ -> new HashSet<>()).add(outcome.replies);
          } else if (call.replies().map(outcome.replies::equals).orElse(true)
              && possibilities.add(from.after(index, outcome.state))) {
            unexplored.add(from.after(index, outcome.state));
          }
        }
      }
    }
  }

  /** Returns what a call does at each time that it may have run at. */
  private Set<Outcome> outcomes(Call call, KeyState state) {
    LongStream expiring =
        state.expirations().filter(at -> at > call.earliestMillis() && at <= call.latestMillis());
    Set<Outcome> outcomes = new LinkedHashSet<>();
    for (long now : LongStream.concat(LongStream.of(call.earliestMillis()), expiring).toArray()) {
      KeyState live = state.at(now);
      // In compatible mode, a server with a slower clock may still see what has just expired.
      KeyState onSlowClock = state.at(call.mayCapFieldTtls() ? now - clockSkewMillis : now);
      for (long reading : readingsThatMatter(call)) {
        for (boolean caps : call.mayCapFieldTtls() ? List.of(true, false) : List.of(false)) {
          Outcome outcome = run(call, live, reading, caps);
          if (outcome.state.equals(live)) {
            outcomes.add(new Outcome(outcome.replies, onSlowClock));
          } else {
            outcomes.add(outcome);
            outcomes.add(
                new Outcome(outcome.replies, outcome.state.withFieldsExpiredBy(now, onSlowClock)));
          }
        }
      }
    }
    return outcomes;
  }

  private static List<Long> readingsThatMatter(Call call) {
    boolean usesTime =
        call.commands().stream()
            .flatMap(List::stream)
            .anyMatch(word -> word.contains("EX") || word.startsWith("PX") || word.endsWith("TTL"));
    return usesTime ? call.clockReadings() : call.clockReadings().subList(0, 1);
  }

  private static Outcome run(
      Call call, KeyState before, long nowUnixMillis, boolean capsFieldTtls) {
    KeyState state = before;
    List<String> replies = new ArrayList<>();
    for (List<String> command : call.commands()) {
      KeyModel.Result result = KeyModel.run(state, command, nowUnixMillis);
      replies.add(result.reply());
      state = capsFieldTtls ? result.state().withoutLongerFieldTtls() : result.state();
    }
    return new Outcome(replies, state);
  }

  /** Ends a call, and returns whether its replies are possible. */
  private boolean end(int index) {
    Map<KeyState, Set<Outcome>> byState = Objects.requireNonNull(running.remove(index));
    Call call = calls.get(index);
    if (call.order() != Call.Order.LINEARIZABLE) {
      Set<List<String>> possible = possibleReplies.getOrDefault(index, Set.of());
      // Two states with equal counts can have another count between them.
      boolean hasChanged =
          possible.size() > 1
              || byState.keySet().stream().map(state -> state.entries().keySet()).distinct().count()
                  > 1;
      return possible.contains(call.replies().orElseThrow())
          || (call.order() == Call.Order.PAGED_READ && hasChanged);
    }
    Set<Possibility> remaining = new LinkedHashSet<>();
    for (Possibility each : possibilities) {
      if (each.applied.get(index) || call.replies().isEmpty()) {
        remaining.add(each.without(index));
      }
    }
    if (!remaining.isEmpty()) {
      possibilities = remaining;
    }
    return !remaining.isEmpty();
  }
}
