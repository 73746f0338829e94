package network.wcn.domain.instance;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.ClusterView;

/**
 * A node's memory of the latest {@linkplain Heartbeat heartbeats} of every operator's databases.
 *
 * <p>A node tells the other nodes what it knows of its own operator, and they answer what they know
 * of it. So an operator that goes back to a snapshot of all its machines still hears what its
 * database has lost. What other operators answer counts once two of them agree: one alone cannot
 * make a database refill.
 *
 * <p>Not safe for use by several threads. Times are of a monotonic clock.
 */
public final class HeartbeatWitness {
  /** How many runs are remembered of one operator, and told in one message. */
  public static final int MAX_RUNS = 4;

  private final Map<OperatorId, Runs> byOperator = new HashMap<>();

  /** What other operators have answered about ours. */
  private final Map<OperatorId, Runs> answers = new LinkedHashMap<>();

  private record Heard(long run, long count, long madeAtMillis) {
    static Heard of(Heartbeat heartbeat, long nowMillis) {
      return new Heard(heartbeat.run(), heartbeat.count(), nowMillis - heartbeat.ageMillis());
    }

    Heard later(Heard other) {
      return other.count > count ? other : this;
    }

    Heard earlier(Heard other) {
      return other.count < count ? other : this;
    }
  }

  /** The last heartbeat of each of the latest runs. */
  private static final class Runs {
    private final Map<Long, Heard> byRun = new LinkedHashMap<>();

    void add(Heard heard) {
      byRun.merge(heard.run(), heard, Heard::later);
      if (byRun.size() > MAX_RUNS) {
        byRun.values().stream()
            .min(Comparator.comparingLong(Heard::madeAtMillis))
            .ifPresent(oldest -> byRun.remove(oldest.run()));
      }
    }
  }

  /** Returns the heartbeats that count for {@code operator}. */
  public List<Heartbeat> of(OperatorId operator, long nowMillis) {
    return runsOf(operator).byRun.values().stream()
        .map(heard ->
            new Heartbeat(
                heard.run(), heard.count(), Math.max(0, nowMillis - heard.madeAtMillis())))
        .toList();
  }

  private Runs runsOf(OperatorId operator) {
    return byOperator.computeIfAbsent(operator, _ -> new Runs());
  }

  /** Notes what a database or node of {@code operator} itself has said. */
  public void record(OperatorId operator, List<Heartbeat> heartbeats, long nowMillis) {
    heartbeats.forEach(heartbeat -> runsOf(operator).add(Heard.of(heartbeat, nowMillis)));
  }

  /**
   * Notes what the node {@code caller} tells of its operator, and returns the answer: nothing
   * unless that operator lists it.
   */
  public Optional<List<Heartbeat>> exchange(
      ClusterView view, PeerId caller, OperatorId operator, List<Heartbeat> told, long nowMillis) {
    if (view.slotOf(operator).stream().noneMatch(view.slotsOfNode(caller)::contains)) {
      return Optional.empty();
    }
    record(operator, told, nowMillis);
    return Optional.of(of(operator, nowMillis));
  }

  /** Notes what a node of {@code witness} has answered about {@code own}, this node's operator. */
  public void answered(OperatorId own, OperatorId witness, List<Heartbeat> told, long nowMillis) {
    if (witness.equals(own)) {
      record(own, told, nowMillis);
      return;
    }
    answers.remove(witness);
    Runs answer = new Runs();
    for (Heartbeat heartbeat : told) {
      Heard heard = Heard.of(heartbeat, nowMillis);
      answer.add(heard);
      for (Runs other : answers.values()) {
        Heard same = other.byRun.get(heard.run());
        if (same != null) {
          runsOf(own).add(heard.earlier(same));
        }
      }
    }
    answers.put(witness, answer);
  }
}
