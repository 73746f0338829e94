package network.wcn.domain.repair;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.IntPredicate;
import network.wcn.domain.record.Retention;

/**
 * What a database knows about its <em>peers</em>, the operators that share a shard with it. This is
 * the evidence for tombstone GC: a tombstone is purged only once every peer is known to have it.
 *
 * <p>A <em>round</em> ends when a majority of each shard's replicas has been confirmed again, which
 * happens at most every 12 hours. A peer that misses a week of rounds is given up: GC no longer
 * waits for it, and it must be rebuilt. Rounds need a majority, so neither a clock nor a single
 * peer can bring that about, and an outage of the whole network counts as one round.
 *
 * @param keyspaceVersion with {@code isMigrating}, the placement of shards that the evidence is for
 * @param peers by slot
 * @param roundSeconds the Unix time that the latest round has confirmed
 * @param caughtUpGeneration the latest {@linkplain DatabaseGc generation} in which the database has
 *     fetched what it missed from a majority
 * @param heldBytes an estimate of the size of the tombstones that wait for a peer
 * @see "docs/internals/consistency.md#deletes-and-tombstone-gc"
 */
public record RepairHistory(
    long keyspaceVersion,
    boolean isMigrating,
    SortedMap<Integer, Peer> peers,
    long roundSeconds,
    long caughtUpGeneration,
    long heldBytes) {
  /** How often a database is compared with each peer. */
  public static final long PERIOD_SECONDS = 12 * 3_600;

  /** After more missed rounds than this, a peer is given up. */
  public static final int MAX_MISSED_ROUNDS = 14;

  static final RepairHistory EMPTY = new RepairHistory(0, false, new TreeMap<>(), 0, 0, 0);

  public RepairHistory {
    peers = Collections.unmodifiableSortedMap(new TreeMap<>(peers));
  }

  /**
   * The results of the repairs with one peer.
   *
   * @param generation the latest one in which we fetched all that the peer had; 0 if never
   * @param confirmedSeconds the peer has all our records that were a day old at this Unix time
   * @param missedRounds how many rounds have ended without it since then
   * @param isLegacy whether it falls under {@link TimeoutGc}
   */
  public record Peer(long generation, long confirmedSeconds, int missedRounds, boolean isLegacy) {
    static final Peer UNKNOWN = new Peer(0, 0, 0, false);

    public boolean isGivenUp() {
      return missedRounds > MAX_MISSED_ROUNDS;
    }

    /** Returns whether it has missed a whole round, and was not merely the last to finish one. */
    public boolean isOverdue() {
      return missedRounds > 1;
    }

    private Peer unconfirmed() {
      return new Peer(generation, 0, missedRounds, isLegacy);
    }

    private Peer withMissedRounds(int rounds) {
      return isLegacy ? this : new Peer(generation, confirmedSeconds, rounds, false);
    }
  }

  Peer peer(int slot) {
    return peers.getOrDefault(slot, Peer.UNKNOWN);
  }

  /**
   * Returns the time at which GC may measure the age of tombstones. Joining replicas cannot be
   * compared until their migration ends, so meanwhile tombstones are kept as long as for a peer
   * that is away.
   */
  long tombstoneSeconds(long nowUnixSeconds) {
    long seconds = nowUnixSeconds - (isMigrating ? MAX_MISSED_ROUNDS * PERIOD_SECONDS : 0);
    for (Peer peer : peers.values()) {
      long allowed = peer.isGivenUp() ? roundSeconds : peer.confirmedSeconds;
      seconds = Math.min(seconds, peer.isLegacy ? TimeoutGc.NO_LIMIT : allowed);
    }
    return seconds;
  }

  /**
   * Returns whether this database may have purged tombstones that another replica has never seen.
   *
   * @param forgottenBySeconds of that replica, which is recent if it has been rebuilt
   */
  boolean hasLeftBehind(int slot, long forgottenBySeconds) {
    return peer(slot).isGivenUp() && forgottenBySeconds + PERIOD_SECONDS < roundSeconds;
  }

  /**
   * Starts over if the shards have moved, or if the evidence was dated by a clock that was ahead.
   */
  RepairHistory following(Neighbours neighbours, long nowUnixSeconds) {
    long latest = peers.values().stream().mapToLong(Peer::confirmedSeconds).max().orElse(0);
    if (keyspaceVersion == neighbours.keyspaceVersion()
        && isMigrating == neighbours.isMigrating()
        && peers.keySet().equals(neighbours.slots())
        && Math.max(latest, roundSeconds) <= nowUnixSeconds + Retention.LEEWAY_SECONDS) {
      return this;
    }
    SortedMap<Integer, Peer> next = new TreeMap<>();
    neighbours.slots().forEach(slot -> next.put(slot, peer(slot).unconfirmed()));
    return new RepairHistory(
        neighbours.keyspaceVersion(),
        neighbours.isMigrating(),
        next,
        Math.min(roundSeconds, nowUnixSeconds),
        caughtUpGeneration,
        0);
  }

  /** A rebuild brings records that no peer has been asked about. */
  RepairHistory afterLoss() {
    return mapPeers((_, peer) -> peer.unconfirmed(), roundSeconds);
  }

  /** A full disk cannot wait a week, so the peers that are overdue are given up now. */
  RepairHistory onFullDisk() {
    return mapPeers(
        (_, peer) ->
            peer.isOverdue() && !peer.isGivenUp()
                ? peer.withMissedRounds(MAX_MISSED_ROUNDS + 1)
                : peer,
        roundSeconds);
  }

  /** Records the result of a repair, which may end a round. */
  RepairHistory with(int slot, Peer result, Neighbours neighbours) {
    RepairHistory next = mapPeers((other, peer) -> other == slot ? result : peer, roundSeconds);
    IntPredicate isFresh =
        other -> next.peer(other).confirmedSeconds >= roundSeconds + PERIOD_SECONDS;
    if (!neighbours.haveQuorum(isFresh)) {
      return next;
    }
    long confirmed =
        peers.keySet().stream()
            .filter(isFresh::test)
            .mapToLong(other -> next.peer(other).confirmedSeconds)
            .min()
            .orElseThrow();
    return next.mapPeers(
        (other, peer) -> isFresh.test(other) ? peer : peer.withMissedRounds(peer.missedRounds + 1),
        confirmed);
  }

  RepairHistory withCaughtUp(long generation) {
    return new RepairHistory(
        keyspaceVersion, isMigrating, peers, roundSeconds, generation, heldBytes);
  }

  RepairHistory withHeldBytes(long bytes) {
    return new RepairHistory(
        keyspaceVersion, isMigrating, peers, roundSeconds, caughtUpGeneration, bytes);
  }

  private RepairHistory mapPeers(BiFunction<Integer, Peer, Peer> change, long round) {
    SortedMap<Integer, Peer> next = new TreeMap<>(peers);
    next.replaceAll(change);
    return new RepairHistory(
        keyspaceVersion, isMigrating, next, round, caughtUpGeneration, heldBytes);
  }
}
