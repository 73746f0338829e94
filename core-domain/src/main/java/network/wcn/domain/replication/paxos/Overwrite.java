package network.wcn.domain.replication.paxos;

import com.dynatrace.hash4j.hashing.Hashing;
import java.util.Optional;
import java.util.stream.Stream;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.admission.FutureVersions;
import network.wcn.domain.replication.paxos.DecisionLog.Decision;
import network.wcn.domain.replication.paxos.DecisionLog.Proposal;

/**
 * Decides a plain write that has lost to a {@linkplain FutureVersions future version}. It gets the
 * next version above the stored one, so versions never decrease and real time catches up with them.
 *
 * <p>That version does not show when the write was made, so the {@link DecisionLog} records the
 * time. This keeps a retry or a delayed write from replacing a later write. For a record with
 * version F:
 *
 * <pre>
 * set a at 12:00:01   stored with version F + 1
 * set b at 12:00:02   stored with version F + 2
 * set a at 12:00:01   a retry: acknowledged, and b stays
 * </pre>
 */
public record Overwrite(Operation.Write write) {
  /** The bit of an ID that marks a TTL change. */
  private static final long TTL_CHANGE = 1;

  /**
   * Returns the ID in the log, which is the same for every retry. Its upper half repeats the low
   * bits of the version, to distinguish it from the random ID of a compare-and-set.
   */
  public long id() {
    StoredRecord record = write.incoming().orElseThrow();
    int hash =
        Hashing.xxh3_64()
            .hashStream()
            .putByteArray(record.payload().unsafeArray())
            .putLong(record.header().expiration().unixSeconds())
            .putInt(record.header().kind().code())
            .getAsInt();
    return (write.version().micros() << Integer.SIZE)
        | Integer.toUnsignedLong(hash << 1)
        | (write instanceof Operation.SetExp ? TTL_CHANGE : 0);
  }

  private static boolean isOverwrite(Decision decision) {
    return (int) (decision.id() >>> Integer.SIZE) == (int) decision.requested().micros();
  }

  /**
   * Returns the log to propose. The outcome is a conflict if the stored record may really be the
   * later one, from a client with a fast clock.
   *
   * @param stored what a quorum holds; a digest is enough unless this is a TTL change
   */
  public Proposal decide(DecisionLog log, Optional<StoredRecord> stored, long nowUnixSeconds) {
    long id = id();
    Proposal unchanged =
        new Proposal(log, new Answer.Decided(Answer.Decided.Outcome.APPLIED, write.version()));
    if (log.decisions().stream()
        .anyMatch(other -> other.id() == id || isReplacedBy(other, nowUnixSeconds))) {
      return unchanged;
    }
    Optional<StoredRecord> current =
        Stream.concat(stored.stream(), log.writeMissingIn(stored).stream())
            .reduce(StoredRecord::merge);
    RecordVersion storedVersion =
        current.map(record -> record.header().version()).orElse(RecordVersion.NONE);
    if (!write.version().isAfter(log.horizon())
        || !isLaterThanStored(storedVersion, log, nowUnixSeconds)) {
      return new Proposal(log, Answer.Decided.CONFLICT);
    }
    RecordVersion next = new RecordVersion(storedVersion.micros() + 1);
    Optional<StoredRecord> written =
        switch (write) {
          case Operation.Set set ->
              Optional.of(StoredRecord.value(set.value(), set.expiration(), next));
          case Operation.Del unused -> Optional.of(StoredRecord.tombstone(next));
          case Operation.SetExp change ->
              current
                  .filter(record -> record.isLive(nowUnixSeconds))
                  .map(record -> StoredRecord.value(record.payload(), change.expiration(), next));
        };
    return written.isEmpty()
        ? unchanged
        : log.withWrite(written).withDecision(new Decision(id, write.version(), next));
  }

  /**
   * Returns whether {@code other} supersedes this write. A request dated in the future does not,
   * because it was made with a wrong clock.
   */
  private boolean isReplacedBy(Decision other, long nowUnixSeconds) {
    return isOverwrite(other)
        && !FutureVersions.isAhead(other.requested(), nowUnixSeconds)
        && other.requested().isAfter(write.version())
        && (write instanceof Operation.SetExp || (other.id() & TTL_CHANGE) == 0);
  }

  /** Returns whether this write is known to be later than the one stored with {@code version}. */
  private boolean isLaterThanStored(RecordVersion version, DecisionLog log, long nowUnixSeconds) {
    if (FutureVersions.isFarAhead(version, nowUnixSeconds)) {
      return true;
    }
    boolean wasFarAhead = log.decisions().stream().anyMatch(Overwrite::isOverwrite);
    // A version that the client has raised does not say when the write was made.
    boolean isRaised = FutureVersions.isAhead(write.version(), nowUnixSeconds);
    return wasFarAhead
        && !isRaised
        && version.isAfter(write.version())
        && log.decisions().stream()
            .anyMatch(other ->
                other.written().equals(version) && write.version().isAfter(other.requested()));
  }
}
