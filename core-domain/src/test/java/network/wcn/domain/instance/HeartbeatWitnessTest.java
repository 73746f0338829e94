package network.wcn.domain.instance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import network.wcn.domain.identity.OperatorId;
import org.junit.jupiter.api.Test;

class HeartbeatWitnessTest {
  private static final OperatorId OWN = operator(1);

  private final HeartbeatWitness witness = new HeartbeatWitness();

  private static OperatorId operator(int number) {
    return OperatorId.parse("%040x".formatted(number));
  }

  @Test
  void anotherNodeOfTheOperatorIsBelieved() {
    witness.answered(OWN, OWN, List.of(new Heartbeat(7, 3, 100)), 1_000);

    assertEquals(List.of(new Heartbeat(7, 3, 600)), witness.of(OWN, 1_500));
  }

  @Test
  void otherOperatorsAreBelievedAsFarAsTwoAgree() {
    witness.answered(OWN, operator(2), List.of(new Heartbeat(7, 900, 0)), 0);
    witness.answered(OWN, operator(2), List.of(new Heartbeat(7, 900, 0)), 0);
    assertEquals(List.of(), witness.of(OWN, 0));

    witness.answered(OWN, operator(3), List.of(new Heartbeat(7, 3, 50)), 0);

    assertEquals(List.of(new Heartbeat(7, 3, 50)), witness.of(OWN, 0));
  }

  @Test
  void aHeartbeatThatIsToldAgainDoesNotGetYounger() {
    witness.record(OWN, List.of(new Heartbeat(7, 3, 0)), 0);
    witness.record(OWN, List.of(new Heartbeat(7, 3, 0)), 9_000);

    assertEquals(List.of(new Heartbeat(7, 3, 9_000)), witness.of(OWN, 9_000));
  }

  @Test
  void theOldestRunsAreForgotten() {
    for (int run = 1; run <= 6; run++) {
      witness.record(OWN, List.of(new Heartbeat(run, 1, 0)), run);
    }

    assertEquals(List.of(3L, 4L, 5L, 6L), witness.of(OWN, 6).stream().map(Heartbeat::run).toList());
  }
}
