package network.wcn.domain.upgrade;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.domain.release.NetworkReleases;
import network.wcn.domain.release.Release;
import network.wcn.domain.repair.GcState;
import network.wcn.domain.repair.RepairHistory;
import network.wcn.domain.repair.RepairReply;
import network.wcn.domain.replica.Loss;

/**
 * Keeps out the stale values of replicas that an earlier release has given up.
 *
 * <p>Up to 0.8.0, peers purged tombstones without a replica that had missed more than 14 rounds of
 * repair, and reads outvoted the values that it still held. Reads no longer do that, so such a
 * replica must be rebuilt before it takes part. That can be necessary for as long as 0.8.0 may run,
 * which is until a later release is finalized.
 *
 * <p>A database that has had no round for six days stops serving, and nobody copies from it. Its
 * age does not show that it was given up, because the whole network may have been off. So it
 * {@linkplain #wasLeftBehind compares its round with those of the others}, and serves again without
 * a rebuild if they have not gone on without it.
 */
public final class GivenUpReplicas {
  private static final Release FIRST_THAT_WAITS = new Release(0, 9, 0);
  private static final int MAX_MISSED_ROUNDS = 14;

  /**
   * A day less than those rounds take, because the rounds of peers end at other times than ours.
   */
  public static final long MAX_ROUND_AGE_SECONDS = 6 * 86_400;

  private GivenUpReplicas() {}

  /**
   * Returns whether a database of a native network with this state may have been given up.
   *
   * @param finalized the release that it knew as finalized in that state. One that was away may
   *     know of none
   */
  public static boolean mayBeGivenUp(
      GcState saved, Optional<Release> finalized, long nowUnixSeconds) {
    RepairHistory history = saved.history().orElse(null);
    // A joiner lists its peers only after its migration.
    if (history == null
        || (history.peers().isEmpty() && !history.isMigrating())
        || (finalized.isPresent() && !mayExist(finalized))) {
      return false;
    }
    // Before its first round, a database can have been given up only while it was stopped.
    long inSyncSeconds =
        history.roundSeconds() != 0 ? history.roundSeconds() : saved.clock().unixSeconds();
    return wasLeftBehind(inSyncSeconds, nowUnixSeconds);
  }

  /** Returns whether a database has had a repair round. Until then, only its downtime counts. */
  public static boolean hasHadRound(GcState state) {
    return state.history().filter(history -> history.roundSeconds() != 0).isPresent();
  }

  /**
   * Returns whether a replica has had a round so much later than ours that it may have given us up.
   */
  public static boolean wasLeftBehind(long ownRoundSeconds, long otherRoundSeconds) {
    return otherRoundSeconds - ownRoundSeconds > MAX_ROUND_AGE_SECONDS;
  }

  /**
   * Returns whether the replica of a native network with this status must not be copied from. One
   * of an earlier release does not notice that itself.
   */
  public static boolean mayBeStale(RepairReply.Status status, long nowUnixSeconds) {
    long roundSeconds = status.history().roundSeconds();
    boolean isOld =
        status.releases().filter(own -> own.installed().isBefore(FIRST_THAT_WAITS)).isPresent();
    return isOld
        ? roundSeconds != 0 && wasLeftBehind(roundSeconds, nowUnixSeconds)
        : status.loss().filter(loss -> loss.cause() == Loss.Cause.AWAY).isPresent();
  }

  /** Returns whether a replica of this network may have been given up. */
  public static boolean mayExistIn(ClusterView view) {
    return mayExist(NetworkReleases.of(view).finalized());
  }

  /** Returns the nodes of the operators that our own database has given up. */
  public static Set<PeerId> nodesIn(ClusterView view, RepairHistory history) {
    return slotsIn(history)
        .filter(unused -> mayExistIn(view))
        .flatMap(slot -> view.operator(slot).stream())
        .flatMap(operator -> operator.nodes().stream())
        .map(NodeEndpoint::peerId)
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Returns why one of those nodes is refused, unless its release starts the rebuild itself. */
  public static Optional<String> refusalOf(Optional<Release> release) {
    return release
        .filter(theirs -> theirs.isBefore(FIRST_THAT_WAITS))
        .map(unused -> "has been away for over a week, and has to be upgraded before it returns");
  }

  private static boolean mayExist(Optional<Release> finalized) {
    return finalized.filter(release -> release.isBefore(FIRST_THAT_WAITS)).isPresent();
  }

  /** Returns the slots that a database with this history has given up. */
  public static Stream<Integer> slotsIn(RepairHistory history) {
    return history.peers().entrySet().stream()
        .filter(peer -> peer.getValue().missedRounds() > MAX_MISSED_ROUNDS)
        .map(Map.Entry::getKey);
  }
}
