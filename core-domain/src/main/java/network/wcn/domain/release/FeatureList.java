package network.wcn.domain.release;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.api.ClusterMethod;

/**
 * Builds and parses a node's reply to {@code get_features}, from which commands learn which release
 * the node and its database run. The reference has no such list.
 */
public final class FeatureList {
  private static final String RELEASE_PREFIX = "release-";

  /** Listed while a database may hold a copy that the majority has outvoted in compatible mode. */
  public static final String UNSETTLED = "unsettled";

  private FeatureList() {}

  /**
   * Returns the feature list of a node.
   *
   * @param database the release of its database; empty if that is down, or runs the reference
   */
  public static List<String> of(Release node, Optional<Release> database) {
    List<String> features = new ArrayList<>(List.of(ClusterMethod.PLACEMENT_FEATURE));
    database.ifPresent(
        release -> features.add(RELEASE_PREFIX + Collections.min(List.of(node, release))));
    return features;
  }

  /** Returns the earlier of the releases of a node and its database, if the list has it. */
  static Optional<Release> releaseIn(List<String> features) {
    try {
      return features.stream()
          .filter(feature -> feature.startsWith(RELEASE_PREFIX))
          .findFirst()
          .map(feature -> Release.parse(feature.substring(RELEASE_PREFIX.length())));
    } catch (IllegalArgumentException unused) {
      return Optional.empty();
    }
  }
}
