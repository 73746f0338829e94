package network.wcn.domain.repair;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.OldValues;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.Retention;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.StorageResponse;

/**
 * Compares shards that our database shares with one peer. It fetches the writes that we have
 * missed, and finds out whether the peer has all our records that are old enough for tombstone GC.
 *
 * <p>Both sides hash a page of records into buckets, and then send only the buckets that differ. So
 * both read their disks in full, but traffic and writes are proportional to the difference. A
 * session writes only to our own database; the peer runs a session of its own.
 *
 * <p>If only one side has an old value, the other has either missed the write or purged the value's
 * tombstone. A quorum read resolves this <em>dispute</em>, and also removes the value if it was
 * deleted. This also removes the stale values of a replica that was absent for so long that GC
 * stopped waiting for it. That replica keeps serving meanwhile, and its disk may be full.
 *
 * <p>After a failed step, the next one resumes at the same place. That can be weeks later, when GC
 * has advanced without the peer. So a record is stored in the same step that reads it, and is
 * judged by our GC horizon at that moment.
 *
 * <p>Not thread-safe.
 */
public final class RepairSession {

  /** Multiples of the page size. Our page may be larger, so that it usually covers the peer's. */
  private static final int PEER_PAGE_SCALE = 1;

  private static final int OWN_PAGE_SCALE = 2;

  /** What the caller has to do next: send a request, or handle the result of the step. */
  public sealed interface Effect {}

  /**
   * Send {@code request} to the database of the operator in {@code slot}, which may be our own, and
   * pass the reply to {@link #onReply}.
   */
  public record Ask(int slot, RepairRequest request) implements Effect {}

  /** The result of a step. */
  public sealed interface Step extends Effect {
    /** The step made progress, and more steps follow. */
    record Advanced(RepairProgress progress) implements Step {}

    /**
     * The caller has to run these reads on all replicas, concurrently, and then call {@link
     * #onVotes}.
     */
    record Voting(List<Operation.Get> reads) implements Step {}

    /**
     * Everything has been compared.
     *
     * @param hasFetchedAll whether we have all records that the peer had at {@code startSeconds}
     * @param isPeerConfirmed whether the peer has all our records that were a day old then
     * @param heldBytes the size of our tombstones that are more than a day old, extrapolated to all
     *     our shards
     */
    record Finished(
        long startSeconds, boolean hasFetchedAll, boolean isPeerConfirmed, long heldBytes)
        implements Step {}

    record Failed(String reason) implements Step {}

    /** The peer ended the call without a reply, as servers without full repair do. */
    record Unsupported() implements Step {}
  }

  private static final int MAX_CONCURRENT_VOTES = 64;

  /** A copy that the other side may store only after a vote. */
  private record Dispute(RecordKey key, StoredRecord record, boolean isOurs) {}

  private final Neighbours neighbours;
  private final int peer;
  private final ShardSet scope;
  private final long missedMark;
  private volatile long ownGcHorizonSeconds;
  private final Deque<Dispute> disputes = new ArrayDeque<>();

  /** Empty until the peer has accepted the session. */
  private Optional<RecordRepair> repairRule = Optional.empty();

  /**
   * The time by which to judge whether the peer may have purged a tombstone. That is its GC
   * horizon, unless we are overdue there: it may then give us up during this session, and purge all
   * tombstones that it has kept for us.
   */
  private long peerMayPurgeSeconds;

  /**
   * Whether the peer may hold values that a majority has deleted and purged without either of us.
   * Neither our GC horizon nor an earlier value that we hold then says anything about them. With
   * three replicas, every majority includes one of us.
   */
  private boolean mayBothHaveMissedDeletes;

  /** The keys that have not been hashed yet; empty after the last page. */
  private Optional<RepairRange> remainingRange = Optional.empty();

  /** The requests for the records of the current page that differ. */
  private final Deque<RepairRequest.Read> pendingReads = new ArrayDeque<>();

  private boolean hasFetchedAll = true;
  private boolean isPeerConfirmed = true;
  private long heldBytes;
  private Optional<Function<RepairReply, Effect>> replyHandler = Optional.empty();

  /**
   * Creates a session for the shared shards in {@code scope}; {@code own} is our database's latest
   * status.
   */
  RepairSession(Neighbours neighbours, int peer, ShardSet scope, RepairReply.Status own) {
    this.neighbours = neighbours;
    this.peer = peer;
    this.scope = scope;
    this.missedMark = own.missed().mark();
    this.ownGcHorizonSeconds = own.gcHorizonSeconds();
  }

  /** Returns the mark of the reported writes that precede this session. */
  long missedMark() {
    return missedMark;
  }

  /** Returns how many shards the session compares. */
  public int shardCount() {
    return neighbours.sharedWith(peer, scope).count();
  }

  /** Returns whether the session compares all shared shards. */
  public boolean isFull() {
    return scope.equals(neighbours.shards());
  }

  boolean hasBegun() {
    return repairRule.isPresent();
  }

  /**
   * Updates our database's GC horizon, which advances during a long session. Any thread may call
   * this.
   */
  void updateOwnGcHorizon(long gcHorizonSeconds) {
    ownGcHorizonSeconds = gcHorizonSeconds;
  }

  public int peer() {
    return peer;
  }

  /** Starts a bounded piece of work, which sends at most three requests, one at a time. */
  public Effect step(long nowUnixSeconds) {
    if (repairRule.isEmpty()) {
      return ask(
          peer, new RepairRequest.Begin(nowUnixSeconds), reply -> onBegin(reply, nowUnixSeconds));
    }
    if (!disputes.isEmpty()) {
      return new Step.Voting(
          disputes.stream()
              .limit(MAX_CONCURRENT_VOTES)
              .map(dispute -> new Operation.Get(dispute.key()))
              .toList());
    }
    if (!pendingReads.isEmpty()) {
      return fetchRows(pendingReads.getFirst(), repairRule.get());
    }
    return remainingRange.isPresent()
        ? compareHashes(remainingRange.get(), repairRule.get())
        : new Step.Finished(
            repairRule.get().nowUnixSeconds(), hasFetchedAll, isPeerConfirmed, heldBytes);
  }

  /** Handles the reply to the latest {@link Ask}. */
  public Effect onReply(RepairReply reply) {
    Function<RepairReply, Effect> handler = replyHandler.orElseThrow();
    replyHandler = Optional.empty();
    return handler.apply(reply);
  }

  private Ask ask(int slot, RepairRequest request, Function<RepairReply, Effect> handler) {
    replyHandler = Optional.of(handler);
    return new Ask(slot, request);
  }

  private Step onBegin(RepairReply reply, long now) {
    if (!(reply instanceof RepairReply.Status status)) {
      return peerFailure(reply);
    }
    long peerGcHorizonSeconds = Math.min(now, status.gcHorizonSeconds());
    peerMayPurgeSeconds =
        status.history().peer(neighbours.ownSlot()).isOverdue() ? now : peerGcHorizonSeconds;
    mayBothHaveMissedDeletes =
        !neighbours.haveAnyQuorum(slot -> slot == peer)
            && status.history().roundSeconds() + Retention.TOMBSTONE_TTL_SECONDS <= now;
    repairRule =
        Optional.of(
            new RecordRepair(
                now,
                Math.clamp(ownGcHorizonSeconds, peerGcHorizonSeconds, now),
                Math.max(ownGcHorizonSeconds, status.gcHorizonSeconds())
                    > now + Retention.LEEWAY_SECONDS));
    remainingRange =
        Optional.of(neighbours.sharedWith(peer, scope))
            .filter(shards -> !shards.isEmpty())
            .map(RepairRange::allOf);
    return new Step.Advanced(RepairProgress.NONE);
  }

  /** Asks the peer to hash its next page, and then our database to hash the same range. */
  private Ask compareHashes(RepairRange remaining, RecordRepair repair) {
    return ask(
        peer,
        hashRequest(remaining, PEER_PAGE_SCALE, repair),
        reply ->
            reply instanceof RepairReply.Hashes theirs
                    && theirs.cutAt().stream().allMatch(remaining.keys())
                ? ask(
                    neighbours.ownSlot(),
                    hashRequest(remaining.cutAt(theirs.cutAt()), OWN_PAGE_SCALE, repair),
                    ownReply -> onHashes(remaining, theirs, ownReply))
                : peerFailure(reply));
  }

  private Step onHashes(RepairRange remaining, RepairReply.Hashes theirs, RepairReply ownReply) {
    if (!(ownReply instanceof RepairReply.Hashes ours)) {
      return failure(ownReply);
    }
    // If our page ends earlier, the peer's sums cover more records. That only makes more
    // buckets differ.
    RepairRange page = remaining.cutAt(theirs.cutAt()).cutAt(ours.cutAt());
    List<Integer> buckets = differing(ours.sums(), theirs.sums());
    if (!buckets.isEmpty()) {
      pendingReads.add(new RepairRequest.Read(page, buckets));
    }
    for (Bytes digest : differing(ours.ofLongKeys(), theirs.ofLongKeys())) {
      pendingReads.add(new RepairRequest.Read(page, List.of(), Optional.of(digest)));
    }
    remainingRange = page.until().map(remaining::startingAfter);
    heldBytes += ours.heldBytes() * neighbours.shards().count() / remaining.shards().count();
    return new Step.Advanced(new RepairProgress(Math.max(ours.records(), theirs.records()), 0));
  }

  private static <K> List<K> differing(Map<K, Long> ours, Map<K, Long> theirs) {
    return Stream.concat(ours.keySet().stream(), theirs.keySet().stream())
        .filter(key -> !Objects.equals(ours.get(key), theirs.get(key)))
        .distinct()
        .toList();
  }

  private static RepairRequest hashRequest(RepairRange range, int scale, RecordRepair repair) {
    return new RepairRequest.Hash(range, scale, repair.nowUnixSeconds(), repair.gcHorizonSeconds());
  }

  /** Reads the records of the buckets that differ, from the peer and then from our database. */
  private Ask fetchRows(RepairRequest.Read read, RecordRepair repair) {
    return ask(
        peer,
        read,
        reply ->
            reply instanceof RepairReply.Rows theirs
                    && theirs.cutAt().stream().allMatch(read.range().keys())
                ? ask(
                    neighbours.ownSlot(),
                    new RepairRequest.Read(
                        read.range().cutAt(theirs.cutAt()), read.buckets(), read.longKey()),
                    ownReply -> onRows(read, repair, theirs, ownReply))
                : peerFailure(reply));
  }

  private Effect onRows(
      RepairRequest.Read read, RecordRepair repair, RepairReply.Rows theirs, RepairReply ownReply) {
    if (!(ownReply instanceof RepairReply.Rows ours)) {
      return failure(ownReply);
    }
    Predicate<RecordKey> isCovered = read.range().cutAt(theirs.cutAt()).cutAt(ours.cutAt()).keys();
    List<RepairReply.Row> missed =
        reconcile(byKey(ours, isCovered), byKey(theirs, isCovered), repair);
    pendingReads.removeFirst();
    ours.cutAt()
        .or(theirs::cutAt)
        .map(last -> new RepairRequest.Read(read.range().startingAfter(last), read.buckets()))
        .ifPresent(pendingReads::addFirst);
    return store(missed);
  }

  /**
   * Stores records in our database. The session continues after a failure, because a database with
   * a full disk needs the peer's confirmation in order to purge tombstones.
   */
  private Effect store(List<RepairReply.Row> rows) {
    if (rows.isEmpty()) {
      return new Step.Advanced(new RepairProgress(0, 0));
    }
    return ask(
        neighbours.ownSlot(),
        new RepairRequest.Store(rows),
        reply -> {
          boolean areStored = reply instanceof RepairReply.Status;
          hasFetchedAll &= areStored;
          return new Step.Advanced(new RepairProgress(0, areStored ? rows.size() : 0));
        });
  }

  private static Map<RecordKey, StoredRecord> byKey(
      RepairReply.Rows reply, Predicate<RecordKey> isCovered) {
    Map<RecordKey, StoredRecord> records = new LinkedHashMap<>();
    reply.rows().stream()
        .filter(row -> isCovered.test(row.key()))
        .forEach(row -> records.put(row.key(), row.record()));
    return records;
  }

  /**
   * Returns the records that we have missed, and queues the disputes. If the peer has missed a
   * record that is a day old, such as a tombstone that GC could purge, the peer is not confirmed.
   */
  private List<RepairReply.Row> reconcile(
      Map<RecordKey, StoredRecord> ours, Map<RecordKey, StoredRecord> theirs, RecordRepair repair) {
    long now = repair.nowUnixSeconds();
    List<RepairReply.Row> missed = new ArrayList<>();
    theirs.forEach((key, record) -> {
      switch (ownNeed(key, Optional.ofNullable(ours.get(key)), record, repair)) {
        case NOTHING -> {}
        case MERGE -> missed.add(new RepairReply.Row(key, record));
        case VOTE -> disputes.add(new Dispute(key, record, /* isOurs= */ false));
      }
    });
    ours.forEach((key, record) -> {
      switch (repair.needOf(
          key, Optional.ofNullable(theirs.get(key)), record, peerMayPurgeSeconds)) {
        case NOTHING -> {}
        case MERGE ->
            isPeerConfirmed &= !OldValues.isPastTombstoneTtl(record.header().version(), now);
        case VOTE -> disputes.add(new Dispute(key, record, /* isOurs= */ true));
      }
    });
    return missed;
  }

  private RecordRepair.Need ownNeed(
      RecordKey key, Optional<StoredRecord> ours, StoredRecord theirs, RecordRepair repair) {
    RecordRepair.Need need = repair.needOf(key, ours, theirs, ownGcHorizonSeconds);
    long now = repair.nowUnixSeconds();
    boolean mayBeDeleted =
        mayBothHaveMissedDeletes
            && !key.namespace().isVerified()
            && OldValues.isOldValue(theirs.header(), now)
            && ours.map(theirs::merge).orElse(theirs).isLive(now);
    return need == RecordRepair.Need.MERGE && mayBeDeleted ? RecordRepair.Need.VOTE : need;
  }

  /**
   * Handles the responses to the reads of {@link Step.Voting}, in their order. A read can succeed
   * without repairing every replica, so the session itself stores the values that we lack.
   */
  public Effect onVotes(List<StorageResponse> responses) {
    List<RepairReply.Row> missed = new ArrayList<>();
    for (StorageResponse response : responses) {
      Dispute dispute = disputes.remove();
      if (!(response instanceof StorageResponse.Succeeded(Answer.Found(var found), var unused))) {
        hasFetchedAll = false;
        isPeerConfirmed = false;
      } else if (dispute.isOurs) {
        // The next session shows whether the read has corrected our copy.
        hasFetchedAll &=
            !(isOutvoted(dispute.record, found) && isReplaceable(dispute.record.header(), found));
      } else if (!isOutvoted(dispute.record, found)) {
        missed.add(new RepairReply.Row(dispute.key, dispute.record));
      } else {
        // The next session shows whether the read has corrected the peer's copy, and whether we
        // have the value that replaces it.
        isPeerConfirmed = false;
        hasFetchedAll &= !(found.isPresent() && isReplaceable(dispute.record.header(), found));
      }
    }
    if (responses.stream().allMatch(StorageResponse.Refused.class::isInstance)) {
      disputes.clear(); // The remaining reads would fail for the same reason.
    }
    return store(missed);
  }

  /**
   * Returns whether an outvoted copy has to be replaced before we have caught up. A read removes no
   * recent value. It removes an old one only once its shard has stopped moving.
   */
  private boolean isReplaceable(RecordHeader outvoted, Optional<LiveRecord> found) {
    long now = repairRule.orElseThrow().nowUnixSeconds();
    return found
        .map(live -> !outvoted.version().isAfter(live.version()))
        .orElse(OldValues.isPastTombstoneTtl(outvoted.payloadVersion(), now));
  }

  private static boolean isOutvoted(StoredRecord record, Optional<LiveRecord> found) {
    boolean isValue = record.header().kind() == PayloadKind.VALUE;
    return found.map(live -> !(isValue && live.value().equals(record.payload()))).orElse(isValue);
  }

  private static Step peerFailure(RepairReply reply) {
    return reply instanceof RepairReply.Unsupported ? new Step.Unsupported() : failure(reply);
  }

  private static Step failure(RepairReply reply) {
    return new Step.Failed(
        reply instanceof RepairReply.Failed(String reason) ? reason : "the reply is invalid");
  }
}
