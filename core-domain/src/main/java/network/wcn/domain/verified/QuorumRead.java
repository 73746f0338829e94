package network.wcn.domain.verified;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.RequestTrailer;
import network.wcn.domain.replication.StorageResponse;

/**
 * Finds the newest signed record of each field of a map, in order. A single record is read like a
 * map with one field.
 *
 * <p>Each replica is paged through independently. A field is <i>settled</i> once a quorum has
 * listed the map that far, so no single replica can hide the field or delay the others.
 *
 * <p>Example: A, B and C have listed the map to its end, a Byzantine replica only up to field 1,
 * and D has not answered. Field 1 is settled, and the Byzantine replica is asked for its next page.
 * When D lists the map to its end, everything is settled.
 */
final class QuorumRead {
  /** Limits how many signatures one answer makes the client check. */
  private static final int MAX_PAGE_ENTRIES = 1_000;

  private final Operation.Read read;
  private final NamespaceOwner owner;
  private final ReplicaTally replicas;
  private final QuorumWrites writes;
  private final Optional<RequestTrailer.Read> requestedMetadata;

  private final NavigableMap<MapPosition, HeldRecord> newestRecords = new TreeMap<>();
  private final Map<Integer, MapPosition> listedUntil = new HashMap<>();
  private final Set<Integer> awaitedReplicas = new HashSet<>();
  private MapPosition settledUntil;
  private int pageEntries;

  /**
   * Prepares a read.
   *
   * @param read a {@link Operation.Get}, or the {@link Operation.HScan} of the first page
   * @param writes is notified of records that replicas return after they were settled
   */
  QuorumRead(
      Operation.Read read,
      NamespaceOwner owner,
      ReplicaTally replicas,
      QuorumWrites writes,
      long nowUnixSeconds) {
    this.read = read;
    this.owner = owner;
    this.replicas = replicas;
    this.writes = writes;
    this.requestedMetadata =
        Optional.of(
            new RequestTrailer.Read(
                RequestTrailer.Detail.FULL, nowUnixSeconds, RequestTrailer.Scope.LIVE));
    if (read instanceof Operation.HScan scan) {
      this.settledUntil = scan.cursor().map(MapPosition::at).orElse(MapPosition.START);
      this.pageEntries = Math.min(scan.count(), MAX_PAGE_ENTRIES);
    } else {
      this.settledUntil = MapPosition.START;
      this.pageEntries = 1;
    }
  }

  /** Asks each replica that has listed nothing beyond what is settled. */
  void askForMore() {
    MapPosition from = settledUntil;
    int count = pageEntries;
    Operation.Read next =
        read instanceof Operation.HScan scan
            ? new Operation.HScan(scan.mapKey(), count, from.cursor())
            : read;
    for (int replica : replicas.usable()) {
      if (!listedUntil.getOrDefault(replica, from).isAfter(from) && awaitedReplicas.add(replica)) {
        replicas.ask(
            replica,
            new ReplicaRequest.Read(next, requestedMetadata),
            reply -> onReply(replica, from, count, reply));
        // If one page is not enough, many fields are deleted or expired, so double the size.
        pageEntries = Math.min(2 * count, MAX_PAGE_ENTRIES);
      }
    }
  }

  private void onReply(int replica, MapPosition from, int count, ReplicaReply reply) {
    awaitedReplicas.remove(replica);
    Optional<MapPage> page = pageOf(reply).filter(sent -> isValidPage(sent, from, count));
    if (page.isEmpty()) {
      replicas.excludeFailed(replica, reply);
      return;
    }
    for (MapEntry entry : page.get().entries()) {
      if (!merge(replica, entry)) {
        replicas.excludeForger(replica);
        return;
      }
    }
    listedUntil.put(replica, endOf(page.get()));
    settle();
  }

  private Optional<MapPage> pageOf(ReplicaReply reply) {
    if (!(reply
        instanceof ReplicaReply.Answered(StorageResponse.Succeeded(Answer answer, var unused)))) {
      return Optional.empty();
    }
    return switch (answer) {
      case Answer.Page(MapPage page) when read instanceof Operation.HScan -> Optional.of(page);
      case Answer.Found(Optional<LiveRecord> found) when read instanceof Operation.Get ->
          Optional.of(
              new MapPage(
                  found.map(record -> new MapEntry(Bytes.empty(), record)).stream().toList(),
                  /* hasNext= */ false));
      default -> Optional.empty();
    };
  }

  /** Returns whether a page is within the requested size, and makes progress. */
  private static boolean isValidPage(MapPage page, MapPosition from, int count) {
    return page.entries().isEmpty()
        ? !page.hasNext()
        : page.entries().size() <= count && endOf(page).isAfter(from);
  }

  private static MapPosition endOf(MapPage page) {
    return page.hasNext() ? MapPosition.at(page.entries().getLast().field()) : MapPosition.END;
  }

  /**
   * Merges an entry, and returns false if it is forged. The signature is checked only if the entry
   * adds something new.
   */
  private boolean merge(int replica, MapEntry entry) {
    RecordKey key =
        read instanceof Operation.HScan scan
            ? scan.mapKey().field(entry.field())
            : ((Operation.Get) read).recordKey();
    MapPosition position = MapPosition.at(entry.field());
    if (!position.isAfter(settledUntil)) {
      writes.onLateRecord(replica, key, entry.record());
      return true;
    }
    HeldRecord known = newestRecords.get(position);
    // Negative if the entry is newer than any record seen so far, and 0 if it is the same.
    int order = known == null ? -1 : known.record().compareWith(entry.record());
    if (known == null || order < 0 || known.record().mayLackChangeOf(entry.record())) {
      Optional<SignedRecord> signed = owner.verify(key, entry.record());
      if (signed.isEmpty()) {
        return false;
      }
      SignedRecord before = known == null ? signed.get() : known.record();
      known =
          new HeldRecord(
              order < 0 ? owner.merge(signed.get(), before) : owner.merge(before, signed.get()));
      newestRecords.put(position, known);
      order = known.record().compareWith(entry.record());
    }
    if (order == 0) {
      known.holders().add(replica);
    }
    return true;
  }

  private void settle() {
    for (MapPosition candidate : listedUntil.values()) {
      if (candidate.isAfter(settledUntil) && replicas.isQuorum(replicasThatReached(candidate))) {
        settledUntil = candidate;
      }
    }
  }

  /** Returns the replicas that have listed the map at least up to {@code position}. */
  private Set<Integer> replicasThatReached(MapPosition position) {
    Set<Integer> replicasThatReached = new HashSet<>(listedUntil.keySet());
    replicasThatReached.removeIf(
        replica -> position.isAfter(listedUntil.getOrDefault(replica, position)));
    return replicasThatReached;
  }

  /** Removes and returns the next record that is settled, if there is one. */
  Optional<HeldRecord> takeSettled() {
    return Optional.ofNullable(newestRecords.headMap(settledUntil, true).pollFirstEntry())
        .map(Map.Entry::getValue);
  }

  /** Returns whether everything is settled. */
  boolean isAtEnd() {
    return settledUntil.equals(MapPosition.END);
  }

  /** Returns whether a replica that was asked has yet to reply. */
  boolean awaitsReplies() {
    return !awaitedReplicas.isEmpty();
  }
}
