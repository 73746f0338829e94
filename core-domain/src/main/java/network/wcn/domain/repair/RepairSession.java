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
 * <p>In compatible mode, a copy that differs in value or expiration is not merged. All replicas
 * vote on it instead, and our own gets the majority's copy.
 *
 * <p>After a failed step, the next one resumes at the same place.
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
     * The caller has to run a vote on each record for our own replica, concurrently, and then call
     * {@link #onVotes}.
     */
    record Voting(List<RecordKey> keys, int slot, long beganSeconds) implements Step {}

    /**
     * Everything has been compared.
     *
     * @param hasFetchedAll whether we have all records that the peer had at {@code startSeconds}
     * @param isPeerConfirmed whether the peer has all our records that were a day old then
     * @param settledSeconds if the peer is confirmed, see {@link RepairHistory.Peer}
     * @param heldBytes the size of our tombstones that are more than a day old, extrapolated to all
     *     our shards
     */
    record Finished(
        long startSeconds,
        boolean hasFetchedAll,
        boolean isPeerConfirmed,
        long settledSeconds,
        long heldBytes)
        implements Step {}

    record Failed(String reason) implements Step {}

    /** The peer ended the call without a reply, as servers without full repair do. */
    record Unsupported() implements Step {}
  }

  private static final int MAX_CONCURRENT_VOTES = 64;

  private final Neighbours neighbours;
  private final int peer;
  private final ShardSet scope;
  private final long missedMark;
  private final long ownGcHorizonSeconds;
  private long settledSeconds;
  private final Deque<RecordKey> disputes = new ArrayDeque<>();

  /** Empty until the peer has accepted the session. */
  private Optional<RecordRepair> repairRule = Optional.empty();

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
  RepairSession(
      Neighbours neighbours,
      int peer,
      ShardSet scope,
      RepairReply.Status own,
      RepairHistory history) {
    this.neighbours = neighbours;
    this.peer = peer;
    this.scope = scope;
    this.missedMark = own.missed().mark();
    this.ownGcHorizonSeconds = own.gcHorizonSeconds();
    this.settledSeconds = history.fetchedSecondsWithout(peer);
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
          disputes.stream().limit(MAX_CONCURRENT_VOTES).toList(),
          neighbours.ownSlot(),
          repairRule.get().nowUnixSeconds());
    }
    if (!pendingReads.isEmpty()) {
      return fetchRows(pendingReads.getFirst(), repairRule.get());
    }
    return remainingRange.isPresent()
        ? compareHashes(remainingRange.get(), repairRule.get())
        : new Step.Finished(
            repairRule.get().nowUnixSeconds(),
            hasFetchedAll,
            isPeerConfirmed,
            settledSeconds,
            heldBytes);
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
    // A peer that knows of a migration may already have sent a joiner what it now replaces.
    boolean hasOurKeyspace =
        status.history().keyspaceVersion() == neighbours.keyspaceVersion()
            && !status.history().isMigrating();
    settledSeconds = hasOurKeyspace ? Math.min(settledSeconds, now) : 0;
    repairRule =
        Optional.of(
            new RecordRepair(
                now,
                Math.min(now, Math.max(ownGcHorizonSeconds, status.gcHorizonSeconds())),
                neighbours.isNative()));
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
   * Returns the records that we have missed, and queues the votes. If the peer has missed a record
   * that is a day old, such as a tombstone that GC could purge, the peer is not confirmed.
   */
  private List<RepairReply.Row> reconcile(
      Map<RecordKey, StoredRecord> ours, Map<RecordKey, StoredRecord> theirs, RecordRepair repair) {
    List<RepairReply.Row> missed = new ArrayList<>();
    for (RecordKey key :
        Stream.concat(ours.keySet().stream(), theirs.keySet().stream()).distinct().toList()) {
      Optional<StoredRecord> own = Optional.ofNullable(ours.get(key));
      Optional<StoredRecord> other = Optional.ofNullable(theirs.get(key));
      if (repair.needsVote(key, own, other)) {
        disputes.add(key);
      } else {
        other
            .filter(record -> repair.lacks(key, own, record))
            .ifPresent(record -> missed.add(new RepairReply.Row(key, record)));
        isPeerConfirmed &=
            own.filter(record ->
                    Retention.isDayOld(record.header(), repair.nowUnixSeconds())
                        && repair.lacks(key, other, record))
                .isEmpty();
      }
    }
    return missed;
  }

  /** Handles the responses to the votes of {@link Step.Voting}. */
  public Step onVotes(List<StorageResponse> responses) {
    long failed = responses.stream().filter(StorageResponse.Refused.class::isInstance).count();
    responses.forEach(unused -> disputes.remove());
    hasFetchedAll &= failed == 0;
    if (failed == MAX_CONCURRENT_VOTES) {
      disputes.clear(); // The remaining votes would fail for the same reason.
    }
    return new Step.Advanced(new RepairProgress(0, responses.size() - failed));
  }

  private static Step peerFailure(RepairReply reply) {
    return reply instanceof RepairReply.Unsupported ? new Step.Unsupported() : failure(reply);
  }

  private static Step failure(RepairReply reply) {
    return new Step.Failed(
        reply instanceof RepairReply.Failed(String reason) ? reason : "the reply is invalid");
  }
}
