package network.wcn.domain.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.Set;
import network.wcn.domain.keyspace.Keyspace;
import network.wcn.domain.membership.ViewFixture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReleaseFenceTest {
  private static Optional<Release> release(String text) {
    return Optional.of(text).filter(known -> !known.equals("none")).map(Release::parse);
  }

  @ParameterizedTest
  @CsvSource({
    "none, none, ADMITTED",
    "0.7, none, UNDECIDED",
    "0.7, 0.8, ADMITTED",
    "0.8, none, TOO_OLD",
    "0.8, 0.8, ADMITTED",
    "0.8, 0.9, ADMITTED",
    "0.9, 0.8, TOO_OLD"
  })
  void everyReleaseBeforeTheFinalizedOneIsTooOld(
      String finalized, String announced, ReleaseFence.Verdict verdict) {
    assertThat(new ReleaseFence(release(finalized)).judge(release(announced))).isEqualTo(verdict);
  }

  @Test
  void aMajorityOfAShardMustNotBeUnchecked() {
    Keyspace fiveReplicas = ViewFixture.finalized().primary();

    assertThat(ReleaseFence.coversEveryQuorum(fiveReplicas, Set.of(0, 1))).isTrue();
    assertThat(ReleaseFence.coversEveryQuorum(fiveReplicas, Set.of(0, 1, 2))).isFalse();
  }
}
