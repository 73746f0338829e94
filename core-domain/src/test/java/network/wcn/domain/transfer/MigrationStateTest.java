package network.wcn.domain.transfer;

import static network.wcn.domain.transfer.MigrationState.CLAIMING;
import static network.wcn.domain.transfer.MigrationState.CLEANING;
import static network.wcn.domain.transfer.MigrationState.COPYING;
import static network.wcn.domain.transfer.MigrationState.LOADING;
import static network.wcn.domain.transfer.MigrationState.REPORTING;
import static network.wcn.domain.transfer.MigrationState.STANDING_BY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import network.wcn.domain.InvariantException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class MigrationStateTest {
  @ParameterizedTest
  @EnumSource(names = {"WAITING", "COPYING", "REPORTING"})
  void aNodeBeginsTheWorkOnlyAfterItHasReadTheRecord(MigrationState work) {
    assertThrows(InvariantException.class, () -> CLAIMING.moveTo(work));
    assertThrows(InvariantException.class, () -> STANDING_BY.moveTo(work));
    assertEquals(work, CLAIMING.moveTo(LOADING).moveTo(work));
  }

  @ParameterizedTest
  @EnumSource(names = {"STANDING_BY", "CLAIMING"})
  void aNodeGivesTheWorkUpOnlyAfterItHasReadTheRecord(MigrationState without) {
    assertThrows(InvariantException.class, () -> COPYING.moveTo(without));
    assertEquals(without, COPYING.moveTo(LOADING).moveTo(without));
  }

  @Test
  void shardsThatAreBeingReportedAreNotRemoved() {
    InvariantException illegal =
        assertThrows(InvariantException.class, () -> REPORTING.moveTo(CLEANING));

    assertEquals("a migration cannot go from REPORTING to CLEANING", illegal.getMessage());
  }
}
