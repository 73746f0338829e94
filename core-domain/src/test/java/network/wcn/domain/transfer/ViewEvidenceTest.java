package network.wcn.domain.transfer;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collections;
import java.util.Optional;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.ViewFixture;
import org.junit.jupiter.api.Test;

class ViewEvidenceTest {
  private static final ContractView TRUE = ViewFixture.sixOperators();

  private static boolean othersConfirm(ContractView ofProvider) {
    return new ViewEvidence.FromProvider(ofProvider, Collections.nCopies(5, TRUE), Optional.empty())
        .confirms(ofProvider, 0);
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
  void aProviderCannotMoveTheOperatorToAnotherSlot() {
    assertFalse(othersConfirm(TRUE.withOperatorSlots(TRUE.operatorSlots().reversed())));
  }
}
