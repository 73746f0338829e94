package network.wcn.domain.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PreferredNodesTest {
  private static final long SECOND = 1_000_000_000;
  private static final Set<String> PREFERRED = Set.of("far", "also far");

  private final NodeChoice<String> choice = new NodeChoice<>();

  PreferredNodesTest() {
    choice.install(List.of(List.of("near"), List.of("far"), List.of("also far")));
    choice.prefer(PREFERRED::contains);
  }

  private String choose(Set<String> tried, long nowNanos) {
    return choice
        .choose(
            tried,
            _ -> true,
            node -> Duration.ofMillis(PREFERRED.contains(node) ? 200 : 1),
            nowNanos)
        .orElseThrow();
  }

  @Test
  void preferredNodesTakeTurnsAlthoughAnotherIsFaster() {
    assertThat(IntStream.range(0, 4).mapToObj(turn -> choose(Set.of(), turn * SECOND)))
        .containsExactly("far", "also far", "far", "also far");
  }

  @Test
  void aRetryFallsBackOnlyAfterAllPreferredOperators() {
    assertEquals("also far", choose(Set.of("far"), 0));
    assertEquals("near", choose(PREFERRED, 0));
  }

  @Test
  void failedPreferredNodesAreAvoidedAndLaterTriedAgain() {
    PREFERRED.forEach(node -> choice.failed(node, 0));

    assertEquals("near", choose(Set.of(), 0));
    assertThat(choose(Set.of(), 2 * SECOND)).isIn(PREFERRED);
  }
}
