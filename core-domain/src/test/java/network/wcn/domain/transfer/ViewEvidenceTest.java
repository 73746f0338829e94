package network.wcn.domain.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.ViewFixture;
import org.junit.jupiter.api.Test;

class ViewEvidenceTest {
  private static final ContractView TRUE = ViewFixture.sixOperators();

  private static boolean othersConfirm(ContractView ofProvider) {
    var others = Collections.nCopies(5, TRUE);
    boolean isConfirmed =
        new ViewEvidence.FromProvider(ofProvider, others, Optional.empty()).confirms(ofProvider, 0);
    assertEquals(
        isConfirmed,
        new ViewEvidence.FromOperators(others).confirms(ofProvider, 0),
        "a provider gains nothing by looking stalled");
    return isConfirmed;
  }

  @Test
  void aChangeThatMovesNoShardsDoesNotDelayTheConfirmation() {
    assertTrue(othersConfirm(ViewFixture.sixOperatorsAt(2)));
  }

  @Test
  void aProvidersFalseSettingsAreNotConfirmed() {
    assertFalse(othersConfirm(TRUE.withSettings(ViewFixture.settings(1, 1))));
  }

  @Test
  void aViewWithoutOtherOperatorsDoesNotConfirmItself() {
    ContractView alone = TRUE.withOperatorSlots(TRUE.operatorSlots().subList(0, 1));

    assertFalse(
        new ViewEvidence.FromProvider(alone, List.of(), Optional.empty()).confirms(alone, 0));
  }

  @Test
  void aProviderCannotMoveTheOperatorToAnotherSlot() {
    assertFalse(othersConfirm(TRUE.withOperatorSlots(TRUE.operatorSlots().reversed())));
  }
}
