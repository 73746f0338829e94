package network.wcn.domain.incentive;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import network.wcn.domain.identity.OperatorId;

/**
 * Decides whether an oracle's round of probes counts, and which operators are down in it. A round
 * is dropped if the fault may be the oracle's. A dropped round counts neither for nor against any
 * operator.
 */
public final class RoundRules {
  private static final long MAX_TARGET_AGE_SECONDS = 60;
  private static final long MAX_CLOCK_BEHIND_SECONDS = 60;
  private static final long MAX_BLOCK_AGE_SECONDS = 86_400;
  private static final Duration MAX_OVERRUN = Duration.ofSeconds(2);
  private static final int MIN_ANSWERS = 2;

  private RoundRules() {}

  /** Why a round is dropped. */
  public enum Drop {
    /** The list of nodes is stale: an operator may have moved its nodes since. */
    OLD_TARGETS,
    /**
     * The oracle's clock differs from the chain's. Verdicts are never replaced, so one recorded in
     * the wrong unit would count for a week in which it was not measured.
     */
    WRONG_CLOCK,
    /** The round ended long after its timeout, so the oracle itself was stalled. */
    OVERRUN,
    /**
     * Too few operators answered. A single answer may come from the oracle's own machine while its
     * uplink is down.
     */
    TOO_FEW_ANSWERS,
    /** The contract changed around the round, so honest nodes may have refused its probes. */
    CONTRACT_CHANGED
  }

  /**
   * Returns why a round must not begin at {@code now}, if so. All times are Unix seconds.
   *
   * @param targetsReadAt when the oracle read the list of nodes
   * @param chainTime the time of the newest block at that moment
   */
  public static Optional<Drop> beforeRound(long now, long targetsReadAt, long chainTime) {
    if (Math.abs(now - targetsReadAt) > MAX_TARGET_AGE_SECONDS) {
      return Optional.of(Drop.OLD_TARGETS);
    }
    // A block is never in the future, but may be old: an idle test chain produces none.
    boolean isClockWrong =
        chainTime - now > MAX_CLOCK_BEHIND_SECONDS || now - chainTime > MAX_BLOCK_AGE_SECONDS;
    return isClockWrong ? Optional.of(Drop.WRONG_CLOCK) : Optional.empty();
  }

  /**
   * Returns why a round that has ended does not count, if so.
   *
   * @param answers how many operators of the cluster were up
   */
  public static Optional<Drop> afterRound(Duration took, Duration timeout, int answers) {
    if (took.compareTo(timeout.plus(MAX_OVERRUN)) >= 0) {
      return Optional.of(Drop.OVERRUN);
    }
    return answers < MIN_ANSWERS ? Optional.of(Drop.TOO_FEW_ANSWERS) : Optional.empty();
  }

  /**
   * Returns why a round in which an operator was down does not count, if so. Such a round waits
   * until the oracle knows every change that a node could have known.
   *
   * @param gapSeconds how far the chain advanced in the read that ended the wait. After a long gap,
   *     events may still be on their way
   * @param hasAccessChanged whether something that the probes depend on has changed around the
   *     round
   */
  public static Optional<Drop> afterWait(long gapSeconds, boolean hasAccessChanged) {
    if (gapSeconds > MAX_TARGET_AGE_SECONDS) {
      return Optional.of(Drop.OLD_TARGETS);
    }
    return hasAccessChanged ? Optional.of(Drop.CONTRACT_CHANGED) : Optional.empty();
  }

  /**
   * Returns the latency of each registered operator by its ID; empty for an operator that is down.
   *
   * @param latencyMicros the latencies of the operators that answered, by cluster address
   */
  public static Map<Long, OptionalLong> verdicts(
      List<RegisteredOperator> operators, Map<OperatorId, Long> latencyMicros) {
    Map<Long, OptionalLong> verdicts = new HashMap<>();
    for (RegisteredOperator operator : operators) {
      Long micros = latencyMicros.get(operator.clusterAddress());
      verdicts.put(operator.id(), micros == null ? OptionalLong.empty() : OptionalLong.of(micros));
    }
    return Map.copyOf(verdicts);
  }
}
