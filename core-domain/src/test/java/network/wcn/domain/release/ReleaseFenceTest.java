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

  @Test
  void aMajorityOfAShardMustNotBeUnchecked() {
    Keyspace fiveReplicas = ViewFixture.finalized().primary();

    assertThat(ReleaseFence.coversEveryQuorum(fiveReplicas, Set.of(0, 1))).isTrue();
    assertThat(ReleaseFence.coversEveryQuorum(fiveReplicas, Set.of(0, 1, 2))).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "none, none, true",
    "none, 0.7, false",
    "none, 0.8, true",
    "0.7, 0.8, false",
    "0.7, 0.9, true",
    "0.8, none, false",
    "0.8, 0.8, true",
    "0.9, 0.8, false",
    "0.9, 0.10, true"
  })
  void serversAdmitThePreviousReleaseOnlyWhereItWritesTheirFormats(
      String finalized, String peer, boolean isAdmitted) {
    assertThat(ReleaseFence.ofServer(release(finalized)).refusalOf(release(peer)).isEmpty())
        .isEqualTo(isAdmitted);
  }
}
