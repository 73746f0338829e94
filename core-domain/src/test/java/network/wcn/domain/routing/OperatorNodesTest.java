package network.wcn.domain.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.wcn.domain.routing.OperatorNodes.Outcome;
import org.junit.jupiter.api.Test;

/** All calls are made within one turn, which is that of the first node. */
class OperatorNodesTest {
  private final OperatorNodes<String> nodes = new OperatorNodes<>(List.of("first", "second"));

  private String begin() {
    return nodes.begin(Set.of(), _ -> true, 0).orElseThrow();
  }

  @Test
  void aNodeGets128CallsAtOnceAndFurtherOnesGoToTheNext() {
    for (int call = 0; call < 128; call++) {
      assertEquals("first", begin());
    }
    assertEquals("second", begin());

    nodes.end("first", Outcome.TIMED_OUT, 0);
    assertEquals("first", begin());
  }

  @Test
  void aNodeThatFailedIsAvoidedUntilItAnswers() {
    nodes.end(begin(), Outcome.FAILED, 0);
    assertEquals("second", begin());

    nodes.end("first", Outcome.ANSWERED, 0);
    assertEquals("first", begin());
  }

  @Test
  void workWhoseEndIsNotReportedGetsAConnectedNode() {
    assertEquals(Optional.of("second"), nodes.anyOpen("second"::equals, 0));
  }
}
