package network.wcn.domain.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import network.wcn.domain.operation.Refusal;
import org.junit.jupiter.api.Test;

class AttemptFailureTest {
  private static final AttemptFailure BROKEN = new AttemptFailure.Broken("connection lost");
  private static final AttemptFailure UNREADABLE = new AttemptFailure.Unreadable("too short");
  private static final AttemptFailure UNANSWERED = new AttemptFailure.Unanswered();
  private static final AttemptFailure NOBODY = new AttemptFailure.NobodyReachable();
  private static final AttemptFailure THROTTLED = new AttemptFailure.Throttled();
  private static final AttemptFailure NO_QUORUM =
      new AttemptFailure.Refused(Refusal.network("no quorum"));
  private static final AttemptFailure INVALID =
      new AttemptFailure.Refused(Refusal.invalid("too large"));
  private static final List<AttemptFailure> ALL =
      List.of(BROKEN, UNREADABLE, UNANSWERED, NOBODY, THROTTLED, NO_QUORUM, INVALID);

  @Test
  void eachNamesItsCause() {
    List<String> causes =
        List.of(
            "connection lost",
            "too short",
            "no answer",
            "no node",
            "rate limiting token requests",
            "no quorum",
            "too large");

    for (int i = 0; i < ALL.size(); i++) {
      assertTrue(ALL.get(i).toString().contains(causes.get(i)), causes.get(i));
    }
  }

  @Test
  void onlyAnInvalidRequestIsNotRepeated() {
    assertEquals(
        List.of(INVALID),
        ALL.stream().filter(each -> !RetryPolicy.DEFAULT.mayRetry(each)).toList());
  }

  @Test
  void aNodeIsNotBlamedForWhatTheClientCaused() {
    assertEquals(
        List.of(BROKEN, UNREADABLE, UNANSWERED, NO_QUORUM),
        ALL.stream().filter(RetryPolicy.DEFAULT::blamesNode).toList());
  }
}
