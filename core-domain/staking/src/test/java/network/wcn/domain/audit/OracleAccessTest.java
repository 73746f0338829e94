package network.wcn.domain.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.ContractEvent;
import network.wcn.domain.membership.Genesis;
import network.wcn.domain.membership.Ledger;
import network.wcn.domain.membership.LedgerOutcome;
import network.wcn.domain.membership.OperatorEntry;
import network.wcn.domain.membership.ViewFixture;
import org.junit.jupiter.api.Test;

class OracleAccessTest {
  private static final PeerId ORACLE = ViewFixture.peer(9, 100);

  private OracleAccess access = OracleAccess.startingAt(ORACLE, 0);

  /** Returns the granter that is chosen while the operators in these slots list the oracle. */
  private Optional<OperatorId> chosen(Integer... listing) {
    List<OperatorEntry> operators =
        IntStream.range(0, 5)
            .mapToObj(slot ->
                new OperatorEntry(
                    ViewFixture.id(slot + 1),
                    Bytes.of((byte) (List.of(listing).contains(slot) ? 9 : slot))))
            .toList();
    var founded =
        (LedgerOutcome.Changed)
            Ledger.initialize(
                new Genesis(ViewFixture.id(99), ViewFixture.settings(1, 1), operators));
    return access.granter(ViewFixture.view(founded.next().view()));
  }

  private static ContractEvent update(int slot) {
    return new ContractEvent.NodeOperatorUpdated(slot, ViewFixture.entry(slot), BigInteger.TWO);
  }

  private boolean excusesFailures(ContractEvent event) {
    return access.after(event, 10).hasChangedSince(10, chosen(0, 2));
  }

  @Test
  void aGranterThatChangesItsEntryBecomesTheLastChoice() {
    assertEquals(Optional.empty(), chosen());
    assertEquals(Optional.of(ViewFixture.id(1)), chosen(0, 2));
    assertTrue(excusesFailures(update(0)));

    access = access.after(update(0), 5);

    assertEquals(Optional.of(ViewFixture.id(3)), chosen(0, 2));
    assertEquals(Optional.of(ViewFixture.id(1)), chosen(0));
    assertFalse(excusesFailures(update(0)));
  }

  @Test
  void anOracleThatIsOnlyANodeDependsOnTheOperatorThatListsIt() {
    access = OracleAccess.startingAt(ViewFixture.peer(3, 0), 0);

    assertEquals(Optional.of(ViewFixture.id(4)), chosen());
  }

  @Test
  void everyChangeOfTheKeyspaceExcusesFailures() {
    assertTrue(
        excusesFailures(
            new ContractEvent.MigrationStarted(
                1, ViewFixture.spec(List.of(1)), 1, 10, BigInteger.TWO)));
    assertTrue(excusesFailures(new ContractEvent.MigrationAborted(1, 10, BigInteger.TWO)));
    assertTrue(
        excusesFailures(
            new ContractEvent.MigrationCompleted(1, ViewFixture.id(5), BigInteger.TWO)));
  }

  @Test
  void callsThatAnyOperatorCanRepeatExcuseNothing() {
    assertFalse(excusesFailures(update(4)));
    assertFalse(
        excusesFailures(
            new ContractEvent.MaintenanceToggled(ViewFixture.id(1), true, BigInteger.TWO)));
  }
}
