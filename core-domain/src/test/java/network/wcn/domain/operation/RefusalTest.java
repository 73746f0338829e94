package network.wcn.domain.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RefusalTest {
  @Test
  void aServiceThatIsCutOffSendsEveryClientToAnotherNode() {
    for (Refusal refusal :
        List.of(
            Refusal.network("cut"), Refusal.refilling(), Refusal.newNetwork(), Refusal.noRoute())) {
      assertEquals(Refusal.Code.INTERNAL, refusal.code());
      assertTrue(refusal.isNetwork());
      assertTrue(refusal.isRetryable());
    }
  }

  @Test
  void aRetryMayHelpAfterAFailureOrAnotherKeyspace() {
    for (Refusal refusal :
        List.of(Refusal.internal(), Refusal.internal("disk"), Refusal.keyspaceVersionMismatch())) {
      assertTrue(refusal.isRetryable());
      assertFalse(refusal.isNetwork());
    }
  }

  @Test
  void noRetryHelpsAnInvalidOrUnauthorizedRequest() {
    assertTrue(Refusal.invalid("too large").isInvalid());
    assertFalse(Refusal.invalid("too large").isRetryable());
    assertFalse(Refusal.unauthorized().isRetryable());
  }

  @ParameterizedTest
  @EnumSource
  void aRefusalHasItsKindWhetherOrNotTheOutcomeIsKnown(Refusal.Kind kind) {
    assertEquals(kind, kind.refusal().kind());
    assertEquals(kind, kind.refusal().withUnknownOutcome().kind());
  }

  @Test
  void aKindNeedsTheWholeTextAndTheInternalCode() {
    String text = Refusal.diskFull().message().orElseThrow();

    assertEquals(Refusal.Kind.OTHER, Refusal.internal("one refused: " + text).kind());
    assertEquals(Refusal.Kind.OTHER, Refusal.unauthorized(text).kind());
  }

  @Test
  void aPrefixMeansSomethingOnlyInAnInternalRefusal() {
    assertFalse(Refusal.unauthorized("NETWORK: cut").isNetwork());
    assertFalse(Refusal.unauthorized("INVALID: too large").isInvalid());
  }
}
