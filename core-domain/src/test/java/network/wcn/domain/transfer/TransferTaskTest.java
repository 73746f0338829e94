package network.wcn.domain.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.transfer.TransferSchedule.FailureKind;
import org.junit.jupiter.api.Test;

class TransferTaskTest {
  private static final long MINUTE = 60_000_000_000L;
  private static final long LATER = 60 * MINUTE;
  private static final ShardTransfer REFILL =
      new ShardTransfer(ShardSet.ALL.ranges(), OptionalInt.empty(), List.of(1, 2, 3, 4));
  private static final ShardTransfer FROM_MAJORITY =
      new ShardTransfer(
          REFILL.ranges(), OptionalInt.empty(), REFILL.others(), ShardTransfer.Purpose.JOIN);
  private static final ShardTransfer WITNESSED =
      new ShardTransfer(REFILL.ranges(), OptionalInt.of(9), REFILL.others()).withWitnesses();

  private final TransferSources sources = TransferSources.unprobed(List.of(WITNESSED));

  private TransferTask task(ShardTransfer transfer, int... unusable) {
    TransferTask task = new TransferTask(transfer, sources::get, new LossSurvey());
    IntStream.of(unusable).forEach(task::markUnusable);
    return task;
  }

  private void keepsMissing(int slot, FailureKind miss) {
    for (int i = 0; i < 4; i++) {
      sources.get(slot).copyFailed("no", miss, i * MINUTE);
    }
  }

  @Test
  void whoHasFailedIsAskedFirstButIsNoWitness() {
    keepsMissing(2, FailureKind.FAILED);

    assertEquals(List.of(2, 1, 3, 4), task(REFILL).sourcesToAsk(LATER));
    assertEquals(List.of(9, 1, 3), task(WITNESSED).sourcesToAsk(LATER));
  }

  @Test
  void aMigrationTriesUnusableSourcesAgainOnlyIfItCannotDoWithout() {
    assertEquals(List.of(2, 3, 4), task(FROM_MAJORITY, 1).sourcesToAsk(0));

    TransferTask tooFew = task(FROM_MAJORITY, 1, 2);
    assertEquals(List.of(), tooFew.sourcesToAsk(0));
    assertEquals(List.of(1, 2, 3, 4), tooFew.sourcesToAsk(0));
  }

  @Test
  void unusableWitnessesAreAskedAgainOnlyIfTooFewAreLeft() {
    assertEquals(List.of(9, 3, 4), task(WITNESSED, 1, 2).sourcesToAsk(0));
    assertEquals(List.of(9, 1, 2), task(WITNESSED, 1, 2, 3).sourcesToAsk(0));
  }

  @Test
  void oneRefusalBlocksARefillOnlyTogetherWithALostDatabase() {
    keepsMissing(1, FailureKind.REFUSED);
    assertFalse(task(REFILL).isBlocked());

    keepsMissing(2, FailureKind.LACKS_SHARDS);

    assertTrue(task(REFILL).isBlocked());
    assertFalse(task(FROM_MAJORITY).isBlocked());
  }

  @Test
  void anEmptySourceThatHasJustFailedIsAwaitedForItsVote() {
    sources.get(3).onProbeResult(TransferSource.State.EMPTY);
    sources.get(3).copyFailed("no", FailureKind.FAILED, 0);

    assertEquals(List.of(), task(REFILL).sourcesToAsk(0));
    assertEquals(List.of(3, 1, 2, 4), task(REFILL).sourcesToAsk(LATER));
  }

  @Test
  void lostDatabasesAndRefusalsOfEmptyOnesBlockNothing() {
    keepsMissing(1, FailureKind.LACKS_SHARDS);
    keepsMissing(2, FailureKind.LACKS_SHARDS);
    sources.get(3).onProbeResult(TransferSource.State.EMPTY);
    keepsMissing(3, FailureKind.REFUSED);

    assertFalse(task(REFILL).isBlocked());
  }
}
