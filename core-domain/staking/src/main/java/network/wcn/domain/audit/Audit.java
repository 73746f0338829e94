package network.wcn.domain.audit;

import java.util.HashSet;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import network.wcn.domain.keyspace.ReplicaSet;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.Retention;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.StorageResponse;

/**
 * A spot check: a record that an operator has acknowledged, and that the oracle reads back later.
 *
 * <p>Only the oracle can change a record of its verified namespace, so there only the written value
 * passes, and a failure has no suspects.
 *
 * <p>Elsewhere any node may overwrite or delete any record whose key it knows. So a missing record
 * is proof against its operator only if no one else could have removed it. Each failure therefore
 * names its <i>suspects</i>, the other operators that could have caused it:
 *
 * <ul>
 *   <li>An operator that forwarded the write or the read is always a suspect.
 *   <li>All others are suspects, unless the record {@linkplain #isSecret is secret} or the reply
 *       would have revealed their write. Any node can list the keys of a Java database, and copy
 *       every shard during a migration.
 * </ul>
 *
 * <p>Java databases return the header of an overwritten or deleted record for a day, and such a
 * reply passes. The reference returns no header, so it is audited with records that no other
 * replica knows.
 *
 * @param write the write, with a random key and value
 * @param dueAt when to read the record back, in Unix seconds
 * @param migrationId the cluster's latest migration when {@code otherReplicas} was determined
 * @param forwarder the slot of the operator that forwarded the write, if any
 * @param otherReplicas the slots of the other operators that got the record, or may have copied it
 */
public record Audit(
    Operation.Set write,
    long dueAt,
    long migrationId,
    OptionalInt forwarder,
    Set<Integer> otherReplicas) {
  private static final long MIN_DELAY_SECONDS = 60;

  /** How long an overdue audit waits for an operator that is down. */
  private static final long WINDOW_SECONDS = 3_600;

  /** Extra TTL, so that the record outlives its audit even on a replica whose clock is ahead. */
  private static final long EXPIRY_MARGIN_SECONDS = 3_600;

  /**
   * How long a reply shows a later write: an hour less than GC keeps it, for a clock that is ahead.
   */
  private static final long LATER_WRITES_SHOW_SECONDS = Retention.TOMBSTONE_TTL_SECONDS - 3_600;

  /** How an audit has failed. */
  public enum Fault {
    MISSING,
    WRONG
  }

  /** A failed audit, and the slots of the other operators that could have caused it. */
  public record Failure(Fault fault, Set<Integer> suspects) {
    public Failure {
      suspects = Set.copyOf(suspects);
    }
  }

  public Audit {
    otherReplicas = Set.copyOf(otherReplicas);
  }

  /**
   * Returns the time from a write to its audit. The distribution is log-uniform, so most audits
   * come soon, but every age up to the maximum is checked.
   *
   * @param random uniform in 0 to 1
   */
  public static long delaySeconds(double random, long maxSeconds) {
    double min = Math.min(MIN_DELAY_SECONDS, maxSeconds);
    return Math.round(min * StrictMath.pow(maxSeconds / min, random));
  }

  /** Returns when the record of an audit at {@code dueAt} may expire. */
  public static Expiration expiration(long dueAt) {
    return new Expiration(dueAt + WINDOW_SECONDS + EXPIRY_MARGIN_SECONDS);
  }

  /**
   * Returns the audit updated for {@code view}, or empty if its window has passed or the operator
   * may have dropped the shard. A migration reveals every record, so the shard's next replicas are
   * added to {@code otherReplicas} unless the record is signed.
   *
   * @param slot the slot of the audited operator
   */
  public Optional<Audit> carriedInto(ClusterView view, int slot, long nowUnixSeconds) {
    ShardId shard = ShardId.of(write.key());
    ReplicaSet holders = view.primaryReplicas(shard);
    long latest = view.contract().migration().id();
    // In two migrations, an operator can lose a shard and get it again.
    if (nowUnixSeconds > dueAt + WINDOW_SECONDS
        || !holders.contains(slot)
        || latest > migrationId + 1) {
      return Optional.empty();
    }
    Set<Integer> others = new HashSet<>(otherReplicas);
    if (view.migration().isPresent()) {
      view.migratingReplicas(shard).stream()
          .flatMap(next -> next.slots().stream())
          .filter(other -> !isSigned() && other != slot)
          .forEach(others::add);
    } else if (latest != migrationId) {
      return Optional.empty(); // A whole migration was missed, so its joiners are unknown.
    }
    return Optional.of(new Audit(write, dueAt, latest, forwarder, others));
  }

  /**
   * Returns the joiner that takes this audit over, if a migration has ended between two views and
   * has taken the shard from {@code slot}.
   *
   * <p>A joiner copies signed records from three replicas, so no single one can withhold them. It
   * does not owe a record that was written during its migration, which it may have missed.
   */
  public Optional<Integer> successor(ClusterView before, ClusterView after, int slot) {
    ShardId shard = ShardId.of(write.key());
    ReplicaSet old = before.primaryReplicas(shard);
    ReplicaSet next = after.primaryReplicas(shard);
    if (!isSigned()
        || next.contains(slot)
        || !before.migratingReplicas(shard).equals(Optional.of(next))) {
      return Optional.empty();
    }
    long earlierLeavers =
        old.slots().stream()
            .takeWhile(each -> each != slot)
            .filter(each -> !next.contains(each))
            .count();
    return next.slots().stream()
        .filter(each -> !old.contains(each))
        .skip(earlierLeavers)
        .findFirst()
        .filter(joiner -> !otherReplicas.contains(joiner));
  }

  /**
   * Returns whether no other operator can have changed the record. Only then does an unanswered
   * read cost uptime: otherwise the value may have been replaced by one that is too large to send
   * in time.
   */
  public boolean mustBeAnswered() {
    return isSigned() || (forwarder.isEmpty() && isSecret());
  }

  /** Returns whether only the audited operator and forwarders can know the key. */
  public boolean isSecret() {
    return otherReplicas.isEmpty();
  }

  /** Returns whether the record is in a verified namespace. */
  public boolean isSigned() {
    return write.namespace().isVerified();
  }

  public long ageSeconds(long nowUnixSeconds) {
    return nowUnixSeconds - write.version().unixSeconds();
  }

  /** Checks a reply in a network in which every operator is a replica of the record. */
  public Optional<Failure> check(
      StorageResponse.Succeeded response, Set<Integer> readForwarders, long nowUnixSeconds) {
    return check(response, readForwarders, otherReplicas, nowUnixSeconds);
  }

  /**
   * Checks the operator's reply to a read of the record, and returns the failure, if any.
   *
   * @param readForwarders the slots of all operators that were asked to forward the read, even
   *     unsuccessfully
   * @param otherOperators all slots of the cluster except that of the audited operator
   */
  public Optional<Failure> check(
      StorageResponse.Succeeded response,
      Set<Integer> readForwarders,
      Set<Integer> otherOperators,
      long nowUnixSeconds) {
    Optional<LiveRecord> found =
        response.answer() instanceof Answer.Found(var record) ? record : Optional.empty();
    if (found.filter(record -> record.value().equals(write.value())).isPresent()
        || (!isSigned() && showsLaterWrite(response, found))) {
      return Optional.empty();
    }
    Set<Integer> suspects = new HashSet<>(readForwarders);
    forwarder.ifPresent(suspects::add);
    boolean mayHideLaterWrite =
        response.metadata().isEmpty() || ageSeconds(nowUnixSeconds) >= LATER_WRITES_SHOW_SECONDS;
    if (!isSigned() && !isSecret() && mayHideLaterWrite) {
      suspects.addAll(otherOperators);
    }
    return Optional.of(new Failure(found.isPresent() ? Fault.WRONG : Fault.MISSING, suspects));
  }

  /**
   * Returns whether the reply shows that another write superseded the record. Of two values with
   * the same version and expiration the greater wins, so a smaller one indicates corruption. With
   * an earlier expiration, or after a change of it, any value can be there.
   */
  private boolean showsLaterWrite(StorageResponse.Succeeded response, Optional<LiveRecord> found) {
    if (!(response.metadata().orElse(null) instanceof ReplicaMetadata.OfRecord stored)
        || stored.header().isEmpty()) {
      return false;
    }
    RecordHeader header = stored.header().get();
    boolean isDamaged =
        header.payloadVersion().equals(write.version())
            && header.version().equals(write.version())
            && header.expiration().equals(write.expiration())
            && found.filter(record -> record.value().compareTo(write.value()) < 0).isPresent();
    return !isDamaged && !write.version().isAfter(header.version());
  }
}
