package network.wcn.domain.incentive;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeSet;

/**
 * One operator's uptime and latency in an epoch, by majority vote of the oracles.
 *
 * <p>A time unit is up if more than half of the oracles that observed it say so. The uptime is the
 * share of the observed units that were up, so an outage of the oracles neither costs an operator
 * nor pays it. For example, 100 units down in half a week of samples count as 200.
 *
 * <p>If latency affects the score and there are at least three oracles, the latency is the lower
 * median of their means, so that a minority cannot move it. Otherwise it is the mean of all their
 * probes.
 */
public final class OperatorUptime {
  /**
   * How much of an epoch must be observed for a report, unless the owner decides otherwise. An
   * outage then counts at most twice.
   */
  public static final int DEFAULT_MIN_OBSERVED_PERCENT = 50;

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
   * Computes the reports of earlier releases, which paid unobserved units as uptime: first that of
   * 0.5.0 to 0.8.0, then that of older ones, which always used the mean latency of all probes.
   */
  public static List<EpochReport> earlierReports(
      Epoch epoch, Set<Long> ids, List<EpochSamples> oracles, RewardParameters parameters) {
    List<EpochReport.Entry> entries = new ArrayList<>();
    List<EpochReport.Entry> withMeanLatency = new ArrayList<>();
    for (long id : new TreeSet<>(ids)) {
      OperatorUptime uptime = new OperatorUptime(epoch, id, oracles);
      int units = Epoch.UNITS - uptime.unitsDown();
      entries.add(uptime.entry(parameters, units, uptime.latencyMicros(parameters)));
      withMeanLatency.add(uptime.entry(parameters, units, uptime.meanLatencyMicros));
    }
    return List.of(EpochReport.of(epoch, entries), EpochReport.of(epoch, withMeanLatency));
  }

  /**
   * Returns how much of the epoch the oracles have observed of the operator that they have observed
   * least, in percent and rounded down. It is 100 if there are no operators.
   */
  public static int observedPercent(Epoch epoch, Set<Long> ids, List<EpochSamples> oracles) {
    return ids.stream()
        .mapToInt(id -> new OperatorUptime(epoch, id, oracles).unitsObserved() * 100 / Epoch.UNITS)
        .min()
        .orElse(100);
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
    return entry(parameters, unitsUp(unitsObserved()), latencyMicros(parameters));
  }

  /** Returns the line that a running epoch gets if the operator is seen up for the rest of it. */
  public EpochReport.Entry bestEntry(RewardParameters parameters) {
    int remaining = Epoch.UNITS - observed.length();
    return entry(parameters, unitsUp(unitsObserved() + remaining), latencyMicros(parameters));
  }

  /** Scales the units that were up among {@code observedCount} to a whole epoch, rounding down. */
  private int unitsUp(int observedCount) {
    return observedCount == 0
        ? Epoch.UNITS
        : (int) ((long) Epoch.UNITS * (observedCount - unitsDown()) / observedCount);
  }

  private long latencyMicros(RewardParameters parameters) {
    boolean countsLatency = parameters.uptimeWeightBps() < Scores.MAX_BPS;
    return countsLatency ? agreedLatencyMicros : meanLatencyMicros;
  }

  private EpochReport.Entry entry(RewardParameters parameters, int units, long latencyMicros) {
    long latency = units == 0 ? 0 : latencyMicros;
    if (observed.isEmpty()) {
      // Such an epoch is reported only if the owner has chosen to pay it in full.
      latency = Math.max(1, parameters.minLatencyMicros());
    }
    return new EpochReport.Entry(id, units, latency, parameters.score(units, latency));
  }
}
