package network.wcn.domain.client.update;

import static network.wcn.domain.client.update.Examples.SET_IF_ABSENT;
import static network.wcn.domain.client.update.Examples.combined;
import static network.wcn.domain.client.update.Examples.names;
import static network.wcn.domain.client.update.Examples.step;
import static org.junit.jupiter.api.Assertions.assertEquals;

import network.wcn.domain.Bytes;
import network.wcn.domain.draft.ValueCodec;
import network.wcn.domain.draft.Wanted;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.record.RecordKey;
import org.junit.jupiter.api.Test;

class CombinedStepsTest {
  private static final class OtherCodec implements ValueCodec {
    @Override
    public Bytes seal(RecordKey key, Bytes value) {
      return value;
    }

    @Override
    public Bytes open(RecordKey key, Bytes stored) {
      return stored;
    }
  }

  @Test
  void stepsAreCombinedUntilTheirFieldsFillOneRead() {
    CombinedSteps.Step half = step(names(0, KeySelection.MAX_MAP_FIELDS / 2), SET_IF_ABSENT);

    assertEquals(2, combined(half, half, step(names(0, 1), SET_IF_ABSENT)).count());
  }

  @Test
  void aStepWithAnotherCodecWaitsAndIsNotOvertaken() {
    CombinedSteps.Step plain = step(Wanted.NOTHING, SET_IF_ABSENT);
    var other = new CombinedSteps.Step(Wanted.NOTHING, new OtherCodec(), SET_IF_ABSENT);

    assertEquals(1, combined(plain, other, plain).count());
  }
}
