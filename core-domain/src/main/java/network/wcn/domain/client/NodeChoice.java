package network.wcn.domain.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import network.wcn.domain.Backoff;

/**
 * Chooses a node for each request of a client or node: prefers those that answer fastest, spreads
 * the load among them, and avoids failed nodes.
 *
 * <p>A node's expected latency is its round trip plus its {@link ServiceTime}. The nodes within 20
 * % plus 5 ms of the fastest take turns, operator by operator. Slower nodes get calls only if the
 * fast ones fail or have many calls in flight.
 *
 * <p>A node without a fresh service time is probed, one call at a time, if an optimistic estimate
 * makes it the fastest. That estimate assumes half of the best known service time, and a round trip
 * that is 25 ms shorter.
 *
 * <p>Example: a client in Europe has a round trip of 10 ms to node E, which answers after 100 ms.
 * Node A is 90 ms away, so it would answer after 65 + 45 ms at best, and is never asked. If E slows
 * down to 300 ms, A may answer after 65 + 145 ms. So A is probed, and its own service time counts
 * from then on.
 *
 * <p>A turn lasts a tenth of a second, because calls that are sent together cost much less than
 * single ones. During its turn a node gets all calls, up to {@value #MAX_CALLS_PER_TURN} at once;
 * further ones go to the next node.
 *
 * <p>Among the fastest nodes, one whose operator holds a replica of the key comes first, since it
 * saves a call. A node that has just restarted gets only a part of its calls ({@link SlowStart}).
 *
 * <p>If some nodes are {@linkplain #prefer preferred}, all of this applies among them. The others
 * get a call only if no preferred operator is left for it.
 *
 * <p>These preferences are expressed as penalties, which are added to a node's number of calls in
 * flight. The node with the lowest sum is chosen. Only nodes with an open link are chosen, and
 * recently failed ones come last. Not thread-safe.
 *
 * @param <N> the identifier of a node; compared by {@code equals}
 */
public final class NodeChoice<N> {
  /** How long a node that failed is only used if there is no other. */
  private static final Backoff AVOIDANCE =
      new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(8));

  /** How many calls a node gets at once before the next one gets any. */
  private static final int MAX_CALLS_PER_TURN = 128;

  /** The penalty for a slower node, in calls. Each millisecond of lag adds one more call. */
  private static final int SLOW_NODE_PENALTY = 3 * MAX_CALLS_PER_TURN;

  /** The penalty for a node that holds no replica, in calls. */
  private static final int NO_REPLICA_PENALTY = MAX_CALLS_PER_TURN;

  /**
   * The penalty for a node that is warming up and has reached its {@link SlowStart} limit, in
   * calls.
   */
  private static final int COLD_NODE_PENALTY = 2 * MAX_CALLS_PER_TURN;

  /**
   * A difference in latency below this, plus a fifth of the fastest node's latency, counts as
   * noise.
   */
  private static final long MARGIN_NANOS = 5_000_000;

  private static final int MARGIN_DIVISOR = 5;

  /** How much an idle link may overstate its round trip, because QUIC delays acknowledgements. */
  private static final long IDLE_BIAS_NANOS = 25_000_000;

  /** The penalty for a node that is not preferred. It exceeds any number of calls in flight. */
  private static final long FALLBACK_PENALTY = 1L << 31;

  private static final long TRIED_OPERATOR_PENALTY = 2 * FALLBACK_PENALTY;
  private static final long FAILED_NODE_PENALTY = 2 * TRIED_OPERATOR_PENALTY;

  /** The penalty of a fast, healthy node that has room for another call. No node does better. */
  private static final int MIN_PENALTY = MAX_CALLS_PER_TURN - 1;

  private static final long TURN_NANOS = 100_000_000;

  /** The hedging budget: one call in this many may also be sent to a second node. */
  private static final int CALLS_PER_HEDGE = 10;

  /** How many hedged requests may begin at once when the budget is full. */
  private static final int MAX_HEDGE_BURST = 64;

  private int hedgeCredit = MAX_HEDGE_BURST * CALLS_PER_HEDGE;
  private List<Candidate<N>> candidates = List.of();
  private Map<N, Health> health = new HashMap<>();
  private int turn;
  private boolean hasTurnBegun;
  private long turnEndNanos;

  /** The expected latency of the fastest node. */
  private long fastestNanos;

  private Predicate<N> isPreferred = unused -> true;

  /** The preferred nodes, or all nodes while none of those is usable. */
  private Predicate<N> takesTurns = unused -> true;

  /** Makes all other nodes a fallback, however fast they are. */
  public void prefer(Predicate<N> nodes) {
    isPreferred = nodes;
  }

  /**
   * Sets the candidates: the nodes of each operator that is not ignored. The statistics of nodes
   * that remain are kept.
   */
  public void install(List<List<N>> nodesByOperator) {
    Map<N, Health> kept = new HashMap<>();
    List<Candidate<N>> ordered = new ArrayList<>();
    int maxNodes = nodesByOperator.stream().mapToInt(List::size).max().orElse(0);
    for (int i = 0; i < maxNodes; i++) {
      for (int operator = 0; operator < nodesByOperator.size(); operator++) {
        List<N> nodes = nodesByOperator.get(operator);
        if (i < nodes.size()) {
          N node = nodes.get(i);
          ordered.add(new Candidate<>(node, operator));
          kept.put(node, health.getOrDefault(node, new Health()));
        }
      }
    }
    candidates = List.copyOf(ordered);
    health = kept;
  }

  /**
   * Returns whether a call to a slow node may also be sent to another one, and counts it.
   *
   * <p>In an overloaded network every node is slow, and sending everything twice makes all of them
   * slower. So there is a limit: one call in {@value #CALLS_PER_HEDGE}, and {@value
   * #MAX_HEDGE_BURST} at once.
   */
  boolean tryHedge() {
    if (hedgeCredit < CALLS_PER_HEDGE) {
      return false;
    }
    hedgeCredit -= CALLS_PER_HEDGE;
    return true;
  }

  /** Records that an operation began, which adds to the budget of {@link #tryHedge}. */
  void operationBegan() {
    hedgeCredit = Math.min(hedgeCredit + 1, MAX_HEDGE_BURST * CALLS_PER_HEDGE);
  }

  /** Returns a node's statistics; for a node that is not installed, a throwaway instance. */
  private Health healthOf(N node) {
    Health nodeHealth = health.get(node);
    return nodeHealth == null ? new Health() : nodeHealth;
  }

  public void began(N node) {
    healthOf(node).inFlight++;
  }

  /** Records that a call to a node has ended, with any result. */
  public void ended(N node) {
    Health nodeHealth = healthOf(node);
    nodeHealth.inFlight = Math.max(0, nodeHealth.inFlight - 1);
  }

  public void onAnswer(N node, long nowNanos) {
    Health nodeHealth = healthOf(node);
    nodeHealth.hasReplied = true;
    nodeHealth.lastReplyNanos = nowNanos;
    nodeHealth.failures = 0;
  }

  /** Records the latency of an ordinary operation, including the round trip. */
  void recordLatency(N node, long tookNanos, Duration roundTrip, long nowNanos) {
    Health nodeHealth = healthOf(node);
    nodeHealth.lastCallNanos = tookNanos;
    nodeHealth.serviceTime.add(tookNanos - roundTrip.toNanos(), nowNanos);
  }

  /** Records that a node failed or appears to be down, so that it is avoided for a while. */
  public void failed(N node, long nowNanos) {
    healthOf(node).avoid(nowNanos);
  }

  /** Returns since when a node has been silent: its last answer, or {@code since} if later. */
  long silentSince(N node, long since) {
    Health nodeHealth = healthOf(node);
    return nodeHealth.hasReplied && nodeHealth.lastReplyNanos - since > 0
        ? nodeHealth.lastReplyNanos
        : since;
  }

  /** Returns the node to ask next among nodes that are equally near. */
  public Optional<N> choose(Set<N> tried, Predicate<N> isOpen, long nowNanos) {
    return choose(tried, isOpen, unused -> Duration.ZERO, nowNanos);
  }

  /** Returns the node to ask next without regard to which nodes hold a replica. */
  public Optional<N> choose(
      Set<N> tried, Predicate<N> isOpen, Function<N, Duration> roundTrip, long nowNanos) {
    return choose(tried, isOpen, roundTrip, /* holdsReplica= */ unused -> true, nowNanos);
  }

  /**
   * Returns the node to ask next: of an operator not tried yet if possible, and one that did not
   * fail lately if possible.
   *
   * @param tried nodes that are not to be chosen
   * @param roundTrip the measured round-trip time to a node
   * @param holdsReplica whether a node's operator holds the key that is asked for
   */
  public Optional<N> choose(
      Set<N> tried,
      Predicate<N> isOpen,
      Function<N, Duration> roundTrip,
      Predicate<N> holdsReplica,
      long nowNanos) {
    if (!hasTurnBegun || nowNanos - turnEndNanos >= 0) {
      updateEstimates(isOpen, roundTrip, nowNanos);
      beginTurn(nowNanos);
    }
    ToIntFunction<N> replicaPenalty = node -> holdsReplica.test(node) ? 0 : NO_REPLICA_PENALTY;
    Optional<N> best = lowestPenaltyNode(tried, isOpen, replicaPenalty, nowNanos);
    if (best.isPresent() && !healthOf(best.get()).slowStart.tryAdmit()) {
      best =
          lowestPenaltyNode(
              tried,
              isOpen,
              node -> replicaPenalty.applyAsInt(node) + (isCold(node) ? COLD_NODE_PENALTY : 0),
              nowNanos);
    }
    return best.map(node -> reserveIfFailed(node, nowNanos));
  }

  /** Returns whether a node is still warming up after a restart. */
  public boolean isCold(N node) {
    return healthOf(node).slowStart.isCold();
  }

  /** Returns the node with the lowest penalty; of equal ones, the first in turn. */
  private Optional<N> lowestPenaltyNode(
      Set<N> tried, Predicate<N> isOpen, ToIntFunction<N> extraPenalty, long nowNanos) {
    Set<Integer> triedOperators = operatorsOf(tried);
    Candidate<N> best = null;
    long bestPenalty = Long.MAX_VALUE;
    for (int i = 0; i < candidates.size() && bestPenalty > MIN_PENALTY; i++) {
      Candidate<N> candidate = candidateAt(turn + i);
      int extra = extraPenalty.applyAsInt(candidate.node);
      boolean mayBeBetter = extra + MIN_PENALTY < bestPenalty;
      if (mayBeBetter && !tried.contains(candidate.node) && isOpen.test(candidate.node)) {
        long penalty = extra + penalty(candidate, triedOperators, nowNanos);
        if (penalty < bestPenalty) {
          bestPenalty = penalty;
          best = candidate;
        }
      }
    }
    return best == null ? Optional.empty() : Optional.of(best.node);
  }

  private Candidate<N> candidateAt(int position) {
    return candidates.get(Math.floorMod(position, candidates.size()));
  }

  /** Updates each node's expected latency, and determines the fastest nodes. */
  private void updateEstimates(
      Predicate<N> isOpen, Function<N, Duration> roundTrip, long nowNanos) {
    long bestServiceNanos =
        health.values().stream()
            .map(nodeHealth -> nodeHealth.serviceTime)
            .filter(ServiceTime::isKnown)
            .mapToLong(ServiceTime::nanos)
            .min()
            .orElse(0);
    fastestNanos = Long.MAX_VALUE / 2;
    boolean isPreferredUsable =
        candidates.stream()
            .map(Candidate::node)
            .anyMatch(
                node -> isPreferred.test(node) && isOpen.test(node) && !isAvoided(node, nowNanos));
    takesTurns = isPreferredUsable ? isPreferred : unused -> true;
    for (Candidate<N> candidate : candidates) {
      Health nodeHealth = healthOf(candidate.node);
      nodeHealth.estimate(roundTrip.apply(candidate.node).toNanos(), bestServiceNanos, nowNanos);
      boolean isConnected = isOpen.test(candidate.node);
      nodeHealth.slowStart.observe(isConnected, nowNanos);
      if (isConnected && !isAvoided(candidate.node, nowNanos) && takesTurns.test(candidate.node)) {
        fastestNanos = Math.min(fastestNanos, nodeHealth.expectedNanos);
      }
    }
  }

  /** Gives the turn to the next of the fastest nodes. */
  private void beginTurn(long nowNanos) {
    turn += hasTurnBegun ? 1 : 0;
    hasTurnBegun = true;
    turnEndNanos = nowNanos + TURN_NANOS;
    for (int i = 0; i < candidates.size() && !mayHaveTurn(candidateAt(turn).node); i++) {
      turn++;
    }
  }

  private boolean mayHaveTurn(N node) {
    return takesTurns.test(node) && lagNanos(node) <= 0;
  }

  /** Returns by how much a node is too slow to be one of the fastest; 0 or less if it is one. */
  private long lagNanos(N node) {
    Health nodeHealth = healthOf(node);
    boolean isWorthProbing = nodeHealth.inFlight == 0 && nodeHealth.optimisticNanos <= fastestNanos;
    long limitNanos = fastestNanos + fastestNanos / MARGIN_DIVISOR + MARGIN_NANOS;
    return isWorthProbing ? 0 : nodeHealth.expectedNanos - limitNanos;
  }

  /**
   * Returns a penalty; the node with the lowest is chosen. Up to {@value #MAX_CALLS_PER_TURN} calls
   * make no difference, so the first node in turn gets them.
   */
  private long penalty(Candidate<N> candidate, Set<Integer> triedOperators, long nowNanos) {
    long calls = Math.max(healthOf(candidate.node).inFlight, MIN_PENALTY);
    long lagNanos = lagNanos(candidate.node);
    if (lagNanos > 0) {
      calls += SLOW_NODE_PENALTY + Duration.ofNanos(lagNanos).toMillis();
    }
    if (!isPreferred.test(candidate.node)) {
      calls += FALLBACK_PENALTY;
    }
    if (isAvoided(candidate.node, nowNanos)) {
      return calls + FAILED_NODE_PENALTY;
    }
    return triedOperators.contains(candidate.operator) ? calls + TRIED_OPERATOR_PENALTY : calls;
  }

  private Set<Integer> operatorsOf(Set<N> nodes) {
    return nodes.isEmpty()
        ? Set.of()
        : candidates.stream()
            .filter(candidate -> nodes.contains(candidate.node))
            .map(Candidate::operator)
            .collect(Collectors.toSet());
  }

  /** If the chosen node has failed, keeps further calls away while this call tests it. */
  private N reserveIfFailed(N node, long nowNanos) {
    Health nodeHealth = healthOf(node);
    if (nodeHealth.failures > 0) {
      nodeHealth.avoidedUntilNanos = nowNanos + AVOIDANCE.first().toNanos();
    }
    return node;
  }

  private boolean isAvoided(N node, long nowNanos) {
    Health nodeHealth = healthOf(node);
    return nodeHealth.failures > 0 && nowNanos - nodeHealth.avoidedUntilNanos < 0;
  }

  /** A node and the number of its operator. */
  private record Candidate<N>(N node, int operator) {}

  /** What is known of one node. */
  private static final class Health {
    private boolean hasReplied;
    private long lastReplyNanos;
    private int failures;
    private long avoidedUntilNanos;
    private int inFlight;
    private final ServiceTime serviceTime = new ServiceTime();
    private final SlowStart slowStart = new SlowStart();

    /** The latest call's latency. It caps the round trip, which an idle link may overstate. */
    private long lastCallNanos = Long.MAX_VALUE;

    /** The expected latency. */
    private long expectedNanos;

    /** The best plausible latency, which is below the expected one without a fresh service time. */
    private long optimisticNanos;

    void estimate(long roundTripNanos, long bestServiceNanos, long nowNanos) {
      expectedNanos =
          Math.min(roundTripNanos, lastCallNanos)
              + (serviceTime.isKnown() ? serviceTime.nanos() : bestServiceNanos);
      optimisticNanos =
          serviceTime.isFresh(nowNanos)
              ? expectedNanos
              : Math.max(0, roundTripNanos - IDLE_BIAS_NANOS) + bestServiceNanos / 2;
    }

    /** Avoids the node for twice as long after every failure in a row. */
    void avoid(long nowNanos) {
      avoidedUntilNanos = nowNanos + AVOIDANCE.after(++failures).toNanos();
    }
  }
}
