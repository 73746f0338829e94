package network.wcn.domain.release;

import java.util.Optional;
import java.util.Set;
import network.wcn.domain.keyspace.Keyspace;

/**
 * Keeps releases before the finalized one away from a network's data.
 *
 * <p>An old server cannot be relied on to stop itself: its view may be outdated, and 0.6.0 does not
 * know about finalizing. So its peers neither call it nor serve it. It then counts in no quorum,
 * and reaches none as a coordinator. Directories and backups get a mark that it refuses.
 *
 * @see "docs/operate/upgrade.md#what-finalizing-keeps-out"
 */
public record ReleaseFence(Optional<Release> finalized) {
  /** The release of this code, without the patch number. */
  public static final Release OWN = new Release(0, 9, 0);

  /** The last release that neither announces itself when it connects, nor reads marks. */
  public static final Release LAST_UNANNOUNCED = new Release(0, 7, 0);

  /** What to do with a peer. */
  public enum Verdict {
    ADMITTED,
    TOO_OLD,
    /** The peer is new enough only if it runs {@link ReleaseFence#LAST_UNANNOUNCED}. */
    UNDECIDED
  }

  /** Judges a peer by the release that it announced when it connected. */
  public Verdict judge(Optional<Release> announced) {
    if (finalized.isEmpty()) {
      return Verdict.ADMITTED;
    }
    if (announced.orElse(LAST_UNANNOUNCED).isBefore(finalized.get())) {
      return Verdict.TOO_OLD;
    }
    return announced.isPresent() ? Verdict.ADMITTED : Verdict.UNDECIDED;
  }

  /** Returns why a peer is refused, if its announcement shows that it is too old. */
  public Optional<String> refusalOf(Optional<Release> announced) {
    return finalized
        .filter(unused -> judge(announced) == Verdict.TOO_OLD)
        .map(release ->
            "runs the reference or a release before " + release + ", which is finalized");
  }

  /**
   * Returns the release with which directories and backups are marked. There is no mark while 0.7.0
   * has to read them, because it would refuse one as 0.6.0 does.
   */
  public Optional<Release> mark() {
    return finalized.filter(LAST_UNANNOUNCED::isBefore);
  }

  /**
   * Returns why a database may not be switched, exported or imported. The reference misreads the
   * records of a finalized network, and such a copy lacks the tombstones that its maps rely on.
   */
  public Optional<String> refusalOfSwitch() {
    return finalized.map(release ->
        "the network has finalized release "
            + release
            + ", so a database can only be replaced by an empty one of wcn-java, which is then rebuilt");
  }

  /**
   * Returns whether every quorum includes an operator that is not {@code unchecked}. Otherwise the
   * unchecked operators could serve some shards among themselves, with nobody to refuse them.
   */
  public static boolean coversEveryQuorum(Keyspace keyspace, Set<Integer> unchecked) {
    return keyspace.spareReplicas(unchecked::contains) >= 0;
  }
}
