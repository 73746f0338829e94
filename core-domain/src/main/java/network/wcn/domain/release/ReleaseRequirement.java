package network.wcn.domain.release;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.api.ClusterMethod;

/**
 * The oldest release that servers may run if the network is to use some feature. Commands check it
 * before they enable the feature, and before a migration gives shards to an operator. The reference
 * implementation meets no requirement.
 *
 * @param includesDatabase whether databases need the release too, and not only nodes
 */
public record ReleaseRequirement(Release release, boolean includesDatabase) {
  /** Nodes of the reference cannot read a keyspace with a placement, and stop serving. */
  public static final ReleaseRequirement PLACEMENTS =
      new ReleaseRequirement(ReleaseFence.PREVIOUS, /* includesDatabase= */ false);

  /** Databases of the reference drop records with a TTL of more than 30 days. */
  public static final ReleaseRequirement LONG_TTLS =
      new ReleaseRequirement(ReleaseFence.PREVIOUS, /* includesDatabase= */ true);

  /** Earlier releases serve a namespace even if all of its named clients are revoked. */
  public static final ReleaseRequirement CLOSED_NAMESPACES = toFinalize(new Release(0, 9, 0));

  /** Returns what finalizing {@code release} requires. */
  public static ReleaseRequirement toFinalize(Release release) {
    return new ReleaseRequirement(release.withoutPatch(), /* includesDatabase= */ true);
  }

  /** Returns what a network requires of an operator that holds shards, if anything. */
  public static Optional<ReleaseRequirement> ofMembers(
      NetworkReleases releases, boolean allowsLongTtls) {
    return releases
        .finalized()
        .map(ReleaseRequirement::toFinalize)
        .or(() -> Optional.of(LONG_TTLS).filter(unused -> allowsLongTtls));
  }

  /** Returns whether the finalized release keeps out every server that does not meet this. */
  public boolean isEnsuredBy(NetworkReleases releases) {
    return !releases.canFinalize(release);
  }

  /** Returns whether a node that lists these {@linkplain FeatureList features} meets this. */
  public boolean isMetBy(List<String> features) {
    return includesDatabase
        ? FeatureList.releaseIn(features).filter(known -> !known.isBefore(release)).isPresent()
        : features.contains(ClusterMethod.PLACEMENT_FEATURE);
  }
}
