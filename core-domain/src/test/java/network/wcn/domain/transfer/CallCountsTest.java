package network.wcn.domain.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import java.util.Optional;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.transfer.TransferSchedule.Finding;
import network.wcn.domain.transfer.TransferSchedule.Miss;
import org.junit.jupiter.api.Test;

class CallCountsTest {
  private static MigrationEffect.Probe probe(boolean mayBeNewNetwork) {
    return new MigrationEffect.Probe(
        1, new TransferSchedule.Probe(ShardSet.ALL, 1), 0, mayBeNewNetwork);
  }

  @Test
  void aDatabaseThatHasCountedCallsButNoWriteIsUnwritten() {
    CallCounts counts = new CallCounts(3, Map.of(StorageMethod.SET, 0L));

    assertEquals(Optional.of(Finding.UNWRITTEN), counts.finding());
  }

  @Test
  void oneWriteShowsThatADatabaseHoldsData() {
    CallCounts counts = new CallCounts(3, Map.of(StorageMethod.HSET, 1L));

    assertEquals(Optional.of(Finding.HOLDS_DATA), counts.finding());
  }

  @Test
  void aDatabaseThatCountsNothingProvesNothing() {
    assertEquals(Optional.empty(), new CallCounts(0, Map.of()).finding());
  }

  @Test
  void countsReplaceOnlyARefusedProbeInANewNetwork() {
    assertTrue(CallCounts.mayReplace(probe(true), Miss.REFUSED));
    assertFalse(CallCounts.mayReplace(probe(true), Miss.FAILED));
    assertFalse(CallCounts.mayReplace(probe(false), Miss.REFUSED));
  }
}
