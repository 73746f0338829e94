package network.wcn.domain.incentive;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.Checks;
import network.wcn.domain.audit.AuditTally;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.identity.PeerId;
import org.jspecify.annotations.Nullable;

/**
 * What one oracle observed in one epoch. An hour that is absent was not observed.
 *
 * @param hours in no particular order
 * @param audits by the hour in which they were answered
 * @param usage the usage that the operators reported themselves
 */
public record EpochSamples(
    Epoch epoch,
    Map<Key, HourSamples> hours,
    Map<Key, AuditTally> audits,
    Map<Key, HourUsage> usage,
    Optional<Signature> signature) {

  /** The multiplier of Fibonacci hashing: 2^64 divided by the golden ratio. */
  private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

  /**
   * An oracle's attestation that these were all of its samples at {@code time}.
   *
   * @param rewards the rewards contract, which identifies the network
   * @param time Unix seconds
   */
  public record Signature(PeerId oracle, OperatorId rewards, long time, Bytes bytes) {}

  /**
   * One hour of one operator.
   *
   * @param hour 0 to 167, counted from the epoch's start
   * @param id the operator's registry ID
   */
  public record Key(int hour, long id) {
    public Key {
      Checks.range("an hour of an epoch", hour, Epoch.HOURS - 1);
    }

    /**
     * Scatters the keys. With a record's default hash, a week's keys form one cluster, which the
     * map from {@link Map#copyOf} searches linearly.
     */
    @Override
    public int hashCode() {
      return Long.hashCode((id * Epoch.HOURS + hour) * GOLDEN_RATIO);
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Key(int otherHour, long otherId)
          && hour == otherHour
          && id == otherId;
    }
  }

  public EpochSamples {
    hours = Map.copyOf(hours);
    audits = Map.copyOf(audits);
    usage = Map.copyOf(usage);
  }

  /** Makes unsigned samples without audits and usage. */
  public EpochSamples(Epoch epoch, Map<Key, HourSamples> hours) {
    this(epoch, hours, Map.of(), Map.of(), Optional.empty());
  }

  /** Returns an operator's audits in the whole epoch. */
  public AuditTally auditsOf(long id) {
    return IntStream.range(0, Epoch.HOURS)
        .mapToObj(hour -> audits.getOrDefault(new Key(hour, id), AuditTally.NONE))
        .reduce(AuditTally.NONE, AuditTally::plus);
  }

  /** Returns the samples with the audits of one more round, given by operator. */
  public EpochSamples withAudits(int unit, Map<Long, AuditTally> round) {
    Map<Key, AuditTally> updated = new HashMap<>(audits);
    round.forEach((id, tally) ->
        updated.merge(new Key(unit / Epoch.UNITS_PER_HOUR, id), tally, AuditTally::plus));
    return new EpochSamples(epoch, hours, updated, usage, Optional.empty());
  }

  public HourUsage usage(int hour, long id) {
    return usage.getOrDefault(new Key(hour, id), HourUsage.NONE);
  }

  /**
   * Returns the samples with the usage that operators reported in {@code unit}, counted from the
   * epoch's start.
   */
  public EpochSamples withUsage(int unit, Map<Long, Usage> answers) {
    int hour = unit / Epoch.UNITS_PER_HOUR;
    Map<Key, HourUsage> updated = new HashMap<>(usage);
    answers.forEach((id, answer) ->
        updated.put(
            new Key(hour, id),
            usage(hour, id).with(new HourUsage.Reading(unit % Epoch.UNITS_PER_HOUR, answer))));
    return new EpochSamples(epoch, hours, audits, updated, Optional.empty());
  }

  /** Returns whether the samples were signed for this network after the epoch had ended. */
  public boolean isSignedAsFinal(OperatorId rewards) {
    return signature
        .filter(signed -> signed.rewards.equals(rewards) && signed.time >= epoch.end())
        .isPresent();
  }

  public HourSamples hour(int hour, long id) {
    return hours.getOrDefault(new Key(hour, id), HourSamples.NONE);
  }

  /**
   * Returns the samples with one more round of probes.
   *
   * @param unit counted from the epoch's start
   * @param latencyMicros by operator; empty for one that is down
   */
  public EpochSamples with(int unit, Map<Long, OptionalLong> latencyMicros) {
    int hour = unit / Epoch.UNITS_PER_HOUR;
    Map<Key, HourSamples> updated = new HashMap<>(hours);
    latencyMicros.forEach((id, latency) ->
        updated.put(new Key(hour, id), hour(hour, id).with(unit % Epoch.UNITS_PER_HOUR, latency)));
    return new EpochSamples(epoch, updated, audits, usage, Optional.empty());
  }

  /**
   * Returns whether these signed samples are a duplicate of {@code other}. Compares the content as
   * well as the signer, because two oracles may share a key.
   */
  public boolean repeats(EpochSamples other) {
    return signature.isPresent()
        && hours.equals(other.hours)
        && signature.map(Signature::oracle).equals(other.signature.map(Signature::oracle));
  }
}
