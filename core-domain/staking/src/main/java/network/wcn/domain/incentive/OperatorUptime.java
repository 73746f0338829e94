package network.wcn.domain.incentive;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.OptionalDouble;
import java.util.Set;

/**
 * One operator's uptime and latency in an epoch, by majority vote of the oracles.
 *
 * <p>A time unit is up if more than half of the oracles that observed it say so. An unobserved unit
 * counts as up, so an outage of the oracles costs operators nothing. Future units count as up too,
 * so the score of a running epoch is the best that can still be reached.
 *
 * <p>If latency affects the score and there are at least three oracles, the latency is the lower
 * median of their means, so that a minority cannot move it. Otherwise it is the mean of all their
 * probes.
 */
public final class OperatorUptime {
  /** With fewer oracles, there is no minority to outvote. */
  private static final int MIN_ORACLES_FOR_MEDIAN = 3;

  private final Epoch epoch;
  private final long id;
  private final BitSet down = new BitSet(Epoch.UNITS);
  private final BitSet observed = new BitSet(Epoch.UNITS);
  private final long meanLatencyMicros;
  private final long agreedLatencyMicros;

  /** A period in which the operator was down; {@code end} is exclusive. */
  public record Outage(long start, long end) {}

  /**
   * Tallies the samples of the operator {@code id}.
   *
   * @param oracles the samples of each oracle
   * @throws IllegalArgumentException if some are of another epoch
   */
  public OperatorUptime(Epoch epoch, long id, List<EpochSamples> oracles) {
    if (oracles.stream().anyMatch(samples -> !samples.epoch().equals(epoch))) {
      throw new IllegalArgumentException("expected only samples of epoch " + epoch);
    }
    this.epoch = epoch;
    this.id = id;
    for (int hour = 0; hour < Epoch.HOURS; hour++) {
      List<HourSamples> seen = new ArrayList<>();
      for (EpochSamples oracle : oracles) {
        seen.add(oracle.hour(hour, id));
      }
      vote(hour, seen);
    }
    this.meanLatencyMicros = meanLatencyMicros(id, oracles);
    this.agreedLatencyMicros =
        oracles.size() < MIN_ORACLES_FOR_MEDIAN
            ? meanLatencyMicros
            : medianLatencyMicros(id, oracles);
  }

  /** Returns the mean latency of all answered probes, or 0 if there are none. */
  private static long meanLatencyMicros(long id, List<EpochSamples> oracles) {
    long sum = 0;
    long count = 0;
    for (EpochSamples oracle : oracles) {
      for (int hour = 0; hour < Epoch.HOURS; hour++) {
        sum += oracle.hour(hour, id).latencySumMicros();
        count += oracle.hour(hour, id).unitsUp();
      }
    }
    return count == 0 ? 0 : sum / count;
  }

  /**
   * Returns the lower median of the oracles' mean latencies, ignoring oracles that never got an
   * answer.
   */
  private static long medianLatencyMicros(long id, List<EpochSamples> oracles) {
    long[] means =
        oracles.stream()
            .mapToLong(oracle -> meanLatencyMicros(id, List.of(oracle)))
            .filter(mean -> mean > 0)
            .sorted()
            .toArray();
    return means.length == 0 ? 0 : means[(means.length - 1) / 2];
  }

  private void vote(int hour, List<HourSamples> oracles) {
    for (int unit = 0; unit < Epoch.UNITS_PER_HOUR; unit++) {
      int votesUp = 0;
      int votesDown = 0;
      for (HourSamples oracle : oracles) {
        char verdict = oracle.verdicts().charAt(unit);
        votesUp += verdict == HourSamples.UP ? 1 : 0;
        votesDown += verdict == HourSamples.DOWN ? 1 : 0;
      }
      if (votesUp + votesDown > 0) {
        int index = hour * Epoch.UNITS_PER_HOUR + unit;
        observed.set(index);
        down.set(index, votesUp <= votesDown);
      }
    }
  }

  /** Computes an epoch's report for these operators. Deterministic, so anyone can verify it. */
  public static EpochReport report(
      Epoch epoch, Set<Long> ids, List<EpochSamples> oracles, RewardParameters parameters) {
    return EpochReport.of(
        epoch,
        ids.stream()
            .sorted()
            .map(id -> new OperatorUptime(epoch, id, oracles).entry(parameters))
            .toList());
  }

  /**
   * Computes the report as releases before 0.5.0 did, always using the mean latency of all probes.
   */
  public static EpochReport earlierReport(
      Epoch epoch, Set<Long> ids, List<EpochSamples> oracles, RewardParameters parameters) {
    return EpochReport.of(
        epoch,
        ids.stream()
            .sorted()
            .map(id -> new OperatorUptime(epoch, id, oracles))
            .map(uptime -> uptime.entry(parameters, uptime.meanLatencyMicros))
            .toList());
  }

  public Epoch epoch() {
    return epoch;
  }

  public int unitsDown() {
    return down.cardinality();
  }

  public int unitsObserved() {
    return observed.cardinality();
  }

  /**
   * Returns the share of an hour's observed units that were up, 0 to 1; empty if none was observed.
   */
  public OptionalDouble shareUp(int hour) {
    int from = hour * Epoch.UNITS_PER_HOUR;
    int to = from + Epoch.UNITS_PER_HOUR;
    double seen = observed.get(from, to).cardinality();
    return seen == 0
        ? OptionalDouble.empty()
        : OptionalDouble.of(1 - down.get(from, to).cardinality() / seen);
  }

  /** Returns when the operator was down, oldest first. */
  public List<Outage> outages() {
    List<Outage> outages = new ArrayList<>();
    int from = down.nextSetBit(0);
    while (from >= 0) {
      int to = down.nextClearBit(from);
      outages.add(new Outage(epoch.startOfUnit(from), epoch.startOfUnit(to)));
      from = down.nextSetBit(to);
    }
    return outages;
  }

  /** Returns the operator's line of the report. */
  public EpochReport.Entry entry(RewardParameters parameters) {
    // If latency does not affect rewards, use the mean, so that oracles of all releases
    // sign the same report.
    boolean countsLatency = parameters.uptimeWeightBps() < Scores.MAX_BPS;
    return entry(parameters, countsLatency ? agreedLatencyMicros : meanLatencyMicros);
  }

  private EpochReport.Entry entry(RewardParameters parameters, long latencyMicros) {
    int units = Epoch.UNITS - unitsDown();
    long latency = units == 0 ? 0 : latencyMicros;
    if (observed.isEmpty()) {
      // If no oracle observed the operator in this epoch, give it the full latency score, just as
      // it gets the full uptime.
      latency = Math.max(1, parameters.minLatencyMicros());
    }
    return new EpochReport.Entry(id, units, latency, parameters.score(units, latency));
  }
}
