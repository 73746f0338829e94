package network.wcn.domain.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReleasesTest {
  private static final Release OLD = Release.parse("0.7.0");
  private static final Release NEW = Release.parse("0.10.0");

  @Test
  void releasesAreOrderedByNumberAndNotAsText() {
    assertThat(Release.parse("0.9.12")).isLessThan(Release.parse("0.10"));
    assertThat(Release.ofNumber(10_203)).hasToString("1.2.3");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "7", "v0.7.0", "0.7.0.1", "0.100.0", "0.-7", "0.7.0 "})
  void otherTextIsNoRelease(String text) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Release.parse(text))
        .withMessageContaining("must look like 0.7.0");
  }

  @Test
  void theFinalizedReleaseNeverDecreases() {
    NetworkReleases finalized = NetworkReleases.NONE.finalizing(NEW);

    assertThat(finalized.finalizing(OLD).finalized()).contains(NEW);
  }

  @Test
  void finalizingAPatchReleaseLeavesTheWayBackToEarlierPatchesOpen() {
    ServerReleases server =
        new ServerReleases(NEW, Optional.empty()).finalizing(Release.parse("0.10.3"));

    assertThat(server.finalized()).contains(NEW);
    assertThat(server.isTooOld()).isFalse();
  }

  @Test
  void aServerIsTooOldOnlyForALaterFinalizedRelease() {
    assertThat(new ServerReleases(OLD, Optional.of(NEW)).isTooOld()).isTrue();
    assertThat(new ServerReleases(NEW, Optional.of(OLD)).isTooOld()).isFalse();
    assertThat(new ServerReleases(OLD, Optional.empty()).isTooOld()).isFalse();
  }

  @Test
  void aPatchReleaseCanBeRequired() {
    Release fix = Release.parse("0.7.2");
    NetworkReleases releases =
        NetworkReleases.NONE.withRequired(Optional.of(new NetworkReleases.Required(fix, 1)));

    assertThat(releases.unmetBy(Release.parse("0.7.1"))).isPresent();
    assertThat(releases.unmetBy(fix)).isEmpty();
  }

  @Test
  void finalizingNeedsTheReleaseOnTheNodeAndOnItsDatabase() {
    ReleaseRequirement requirement = ReleaseRequirement.toFinalize(NEW);

    assertThat(requirement.isMetBy(FeatureList.of(NEW, Optional.of(NEW)))).isTrue();
    assertThat(requirement.isMetBy(FeatureList.of(NEW, Optional.of(OLD)))).isFalse();
    assertThat(requirement.isMetBy(FeatureList.of(OLD, Optional.of(NEW)))).isFalse();
    assertThat(requirement.isMetBy(FeatureList.of(NEW, Optional.empty()))).isFalse();
  }

  @Test
  void placementsNeedOnlyOurNodeAndLongTtlsAlsoOurDatabase() {
    List<String> features = FeatureList.of(NEW, Optional.empty());

    assertThat(ReleaseRequirement.PLACEMENTS.isMetBy(features)).isTrue();
    assertThat(ReleaseRequirement.PLACEMENTS.isMetBy(List.of())).isFalse();
    assertThat(ReleaseRequirement.LONG_TTLS.isMetBy(features)).isFalse();
    assertThat(ReleaseRequirement.LONG_TTLS.isMetBy(FeatureList.of(NEW, Optional.of(NEW))))
        .isTrue();
  }

  @Test
  void theReferenceCanJoinOnlyANetworkWithoutFinalizedReleaseAndLongTtls() {
    assertThat(ReleaseRequirement.ofMembers(NetworkReleases.NONE, false)).isEmpty();
    assertThat(ReleaseRequirement.ofMembers(NetworkReleases.NONE, true))
        .contains(ReleaseRequirement.LONG_TTLS);
    assertThat(ReleaseRequirement.ofMembers(NetworkReleases.NONE.finalizing(OLD), false))
        .contains(ReleaseRequirement.toFinalize(OLD));
  }
}
