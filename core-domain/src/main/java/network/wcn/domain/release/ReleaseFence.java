package network.wcn.domain.release;

import java.util.Optional;
import java.util.Set;
import network.wcn.domain.keyspace.Keyspace;

/**
 * Decides which peers are new enough to connect.
 *
 * <p>An old server cannot be relied on to stop itself, because its view may be outdated. So its
 * peers neither call it nor serve it. It then counts in no quorum, and reaches none as a
 * coordinator.
 *
 * @param oldest the oldest release of wcn-java that is admitted
 * @see "docs/operate/upgrade.md#which-releases-work-together"
 */
public record ReleaseFence(Release oldest, boolean admitsReference) {
  /** The release of this code, without the patch number. */
  public static final Release OWN = new Release(0, 9, 0);

  /** The only earlier release whose servers can work beside ours. */
  public static final Release PREVIOUS = new Release(0, 8, 0);

  /** Why a database in native mode is not switched, exported or imported. */
  public static final String NO_SWITCH =
      "the network is in native mode, so a database can only be replaced by an empty one of wcn-java, which is then rebuilt";

  /**
   * Returns the fence of a server. Where an even earlier release is finalized, the previous one
   * still writes the formats of that release, so it is refused too.
   */
  public static ReleaseFence ofServer(Optional<Release> finalized) {
    return new ReleaseFence(
        finalized.map(release -> release.isBefore(PREVIOUS) ? OWN : release).orElse(PREVIOUS),
        finalized.isEmpty());
  }

  /** Returns the fence of a client, for which the previous release is new enough in any case. */
  public static ReleaseFence ofClient(Optional<Release> finalized) {
    return ofServer(finalized.map(release -> release.isBefore(PREVIOUS) ? PREVIOUS : release));
  }

  /**
   * Returns why a peer is refused, if it is.
   *
   * @param release empty for the reference
   */
  public Optional<String> refusalOf(Optional<Release> release) {
    if (release.isEmpty()) {
      return Optional.of("runs the reference, but the network is in native mode")
          .filter(unused -> !admitsReference);
    }
    return release
        .filter(theirs -> theirs.isBefore(oldest))
        .map(unused -> "runs a release before " + oldest + ", and has to be upgraded");
  }

  /**
   * Returns whether every quorum includes an operator that is not {@code unchecked}. Otherwise the
   * unchecked operators could serve some shards among themselves, with nobody to refuse them.
   */
  public static boolean coversEveryQuorum(Keyspace keyspace, Set<Integer> unchecked) {
    return keyspace.spareReplicas(unchecked::contains) >= 0;
  }
}
