package network.wcn.domain.switching;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.switching.SwitchState.Direction;
import network.wcn.domain.switching.SwitchState.Phase;
import network.wcn.domain.switching.SwitchState.Side;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SwitchStateTest {
  @ParameterizedTest
  @CsvSource({"FROM_REFERENCE, REFERENCE, OURS", "TO_REFERENCE, OURS, REFERENCE"})
  void theNewDatabaseGetsWritesFirstAndReadsLast(Direction direction, Side old, Side next) {
    SwitchState prepared = new SwitchState(direction, Phase.PREPARED);

    assertEquals(List.of(old), prepared.writers());
    assertEquals(List.of(next, old), prepared.in(Phase.COPYING).writers());
    assertEquals(old, prepared.in(Phase.COPYING).reader());
    assertEquals(next, prepared.in(Phase.COMPLETE).reader());
  }

  @ParameterizedTest
  @CsvSource({
    "FROM_REFERENCE, PREPARED, true, true",
    "FROM_REFERENCE, COPYING, true, true",
    "FROM_REFERENCE, COMPLETE, false, false",
    "TO_REFERENCE, PREPARED, false, false",
    "TO_REFERENCE, COPYING, false, true",
    "TO_REFERENCE, COMPLETE, true, true"
  })
  void aMigrationNeitherReadsOutdatedShardsNorWritesToOneDatabaseOnly(
      Direction direction, Phase phase, boolean refusesReading, boolean refusesWriting) {
    SwitchState state = new SwitchState(direction, phase);

    assertEquals(refusesReading, state.refuses(StorageMethod.READ_DATA));
    assertEquals(refusesWriting, state.refuses(StorageMethod.WRITE_DATA));
  }
}
