package network.wcn.domain.release;

import java.util.Optional;
import network.wcn.domain.Checks;
import network.wcn.domain.record.Expiration;

/**
 * What the cluster view says about releases. The reference implementation ignores it.
 *
 * <p>Installing a release enables nothing that the one before it could not read. The owner
 * <em>finalizes</em> a release once all nodes and databases run it. Only then do servers write its
 * formats and rely on its features, and an older server exits. The finalized release never
 * decreases. Without one, servers do what 0.6.0 does.
 *
 * @param required an announcement only. No server stops because of it, since that could take a
 *     majority down
 * @see "docs/operate/upgrade.md"
 */
public record NetworkReleases(Optional<Release> finalized, Optional<Required> required) {
  public static final NetworkReleases NONE =
      new NetworkReleases(Optional.empty(), Optional.empty());

  /** A release that operators have to install before a Unix time. */
  public record Required(Release release, long deadlineSeconds) {
    public Required {
      Checks.range("the deadline", deadlineSeconds, Expiration.NEVER.unixSeconds());
    }
  }

  /** Returns whether finalizing {@code release} would change anything. */
  public boolean canFinalize(Release release) {
    return finalized.map(known -> known.isBefore(release.withoutPatch())).orElse(true);
  }

  /** Returns these settings with {@code release} finalized, unless a later one is. */
  public NetworkReleases finalizing(Release release) {
    return canFinalize(release)
        ? new NetworkReleases(Optional.of(release.withoutPatch()), required)
        : this;
  }

  public NetworkReleases withRequired(Optional<Required> next) {
    return new NetworkReleases(finalized, next);
  }

  /** Returns the announcement if a server of this release does not meet it. */
  public Optional<Required> unmetBy(Release installed) {
    return required.filter(announced -> installed.isBefore(announced.release()));
  }

  /** Returns whether servers may store the headers of maps and the logs of whole keys. */
  public boolean hasAtomicKeys() {
    return !canFinalize(new Release(0, 7, 0));
  }

  /** Returns whether servers may store a map's TTL in its header alone. */
  public boolean hasHeaderTtls() {
    return !canFinalize(new Release(0, 8, 0));
  }

  /**
   * Returns whether a replica may still differ from the others by a version that a read repair of
   * the reference has given it. A network is finalized only after full repair has removed those.
   *
   * <p>The vote on such copies must never run beside atomic keys. It could undo one write of an
   * update, or raise a field's version above those that its map's TTL covers.
   */
  public boolean mayHaveReferenceRepairs() {
    return !hasAtomicKeys();
  }

  /** Returns whether every node refuses the namespaces of registered key spaces. */
  public boolean hasKeySpaces() {
    return !canFinalize(new Release(0, 7, 0));
  }
}
