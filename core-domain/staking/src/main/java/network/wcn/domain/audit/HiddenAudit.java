package network.wcn.domain.audit;

import java.util.HashSet;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.wcn.domain.Sha256;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Retention;
import network.wcn.domain.release.Release;
import network.wcn.domain.replication.StorageResponse;

/**
 * An audit that its operator cannot attribute to the oracle. The record is in a private namespace,
 * and another operator's node, the <i>forwarder</i>, sends the write and the read.
 *
 * <p>As with an {@link Audit}, a failure names the other operators that could have caused it. But
 * here only the written value passes, and the audit follows its shard in a migration.
 *
 * @param digest the write, with the SHA-256 of its value in place of the value, to save memory
 * @param dueAt when to read the record back, in Unix seconds
 * @param forwarders the slots of all operators that were asked to forward a call for this record
 * @see "docs/internals/audits.md#hidden-audits"
 */
public record HiddenAudit(
    Operation.Set digest, long dueAt, Set<Integer> forwarders, AuditedReplica replica) {
  /** How long an overdue audit waits for an operator that is down. */
  private static final long WINDOW_SECONDS = 3_600;

  /** How long a record must outlive its audit: the clock leeway, and a minute for the read. */
  public static final long MIN_REMAINING_TTL_SECONDS = Retention.LEEWAY_SECONDS + 60;

  public HiddenAudit {
    forwarders = Set.copyOf(forwarders);
  }

  /** Returns the audit of a write that the operator in {@code slot} has acknowledged. */
  public static HiddenAudit of(
      ClusterView view, int slot, Operation.Set write, int forwarder, long delaySeconds) {
    return new HiddenAudit(
        new Operation.Set(
            write.recordKey(), Sha256.of(write.value()), write.expiration(), write.version()),
        write.version().unixSeconds() + delaySeconds,
        Set.of(forwarder),
        AuditedReplica.of(view, ShardId.of(write.key()), slot));
  }

  /**
   * Returns whether a network's audits are hidden. Only its owner or a vote finalizes a release, so
   * no operator can avoid them by posing as the reference.
   */
  public static boolean isUsedIn(ClusterView view) {
    return !view.releases().canFinalize(new Release(0, 7, 0));
  }

  /**
   * Returns whether a write with these acknowledgements survives rebuilds and migrations. Only such
   * a write may be audited.
   */
  public static boolean isDurable(ClusterView view, ShardId shard, Set<Integer> acknowledged) {
    return Stream.concat(
            Stream.of(view.primaryReplicas(shard)), view.migratingReplicas(shard).stream())
        .allMatch(
            set -> set.slots().stream().filter(acknowledged::contains).count() >= set.majority());
  }

  /**
   * Returns the audit updated for {@code view}, or empty if it can no longer show anything.
   *
   * @param graceSeconds how long a joiner has to fetch the records that its source lacked
   */
  public Optional<HiddenAudit> carriedInto(
      ClusterView view, long graceSeconds, long nowUnixSeconds) {
    if (nowUnixSeconds > dueAt + WINDOW_SECONDS
        || digest.expiration().isPast(nowUnixSeconds + Retention.LEEWAY_SECONDS)) {
      return Optional.empty();
    }
    long dueAtJoiner = Math.max(dueAt, nowUnixSeconds + graceSeconds);
    return replica
        .carriedInto(view)
        .filter(next -> !forwarders.contains(next.slot()))
        .map(next ->
            new HiddenAudit(
                digest, next.slot() == replica.slot() ? dueAt : dueAtJoiner, forwarders, next));
  }

  /** Returns the audit after {@code forwarder} has been asked to read its record. */
  public HiddenAudit shownTo(int forwarder) {
    Set<Integer> all = new HashSet<>(forwarders);
    all.add(forwarder);
    return new HiddenAudit(digest, dueAt, all, replica);
  }

  /** Returns the result of the audit, with any failure recorded at {@code recordedAt}. */
  public AuditTally check(
      ClusterView view, StorageResponse.Succeeded response, long nowUnixSeconds, long recordedAt) {
    Optional<LiveRecord> found =
        response.answer() instanceof Answer.Found(var record) ? record : Optional.empty();
    if (found.filter(record -> Sha256.of(record.value()).equals(digest.value())).isPresent()) {
      return AuditTally.PASSED;
    }
    Audit plainAudit =
        new Audit(digest, dueAt, replica.migrationId(), OptionalInt.empty(), replica.others());
    // Writes are not signed. If the reply shows another value or a later delete, the operator may
    // have made that up, or any other operator may have sent it.
    Set<Integer> suspects =
        new HashSet<>(
            plainAudit
                .check(response, forwarders, nowUnixSeconds)
                .filter(unused -> found.isEmpty())
                .map(Audit.Failure::suspects)
                .orElseGet(() -> otherOperators(view)));
    suspects.addAll(forwarders);
    suspects.addAll(replica.sources());
    var failure =
        new Audit.Failure(found.isPresent() ? Audit.Fault.WRONG : Audit.Fault.MISSING, suspects);
    return AuditTally.of(plainAudit, failure, plainAudit.ageSeconds(nowUnixSeconds), recordedAt);
  }

  /**
   * Returns whether {@code result} is a failure with suspects besides the forwarders. If the same
   * operator is a suspect in all such failures, none of them is penalized. They therefore count as
   * {@link AuditStrikes strikes}.
   */
  public boolean isDisputed(AuditTally result) {
    return !forwarders.containsAll(result.failuresBySuspect().keySet());
  }

  private Set<Integer> otherOperators(ClusterView view) {
    Set<Integer> others = new HashSet<>(replica.others());
    IntStream.range(0, view.operators().size())
        .filter(slot -> slot != replica.slot() && view.operator(slot).isPresent())
        .forEach(others::add);
    return others;
  }
}
