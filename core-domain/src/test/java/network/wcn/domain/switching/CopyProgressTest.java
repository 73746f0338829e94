package network.wcn.domain.switching;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.switching.CopyProgress.Phase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CopyProgressTest {
  @ParameterizedTest
  @CsvSource({
    "BULK, 640, BULK, 640",
    "BULK, 65536, BULK, 0",
    "BULK, 640, CATCH_UP, 0",
    "CATCH_UP, 640, CATCH_UP, 640",
    "CATCH_UP, 65536, CATCH_UP, 65536",
    "CATCH_UP, 640, BULK, 0"
  })
  void onlyTheSamePassGoesOnWhereItStopped(Phase saved, int nextShard, Phase wanted, int first) {
    assertEquals(first, new CopyProgress(saved, nextShard, 0).firstShardOf(wanted));
  }

  @Test
  void aFinishedCatchUpIsNotYetComplete() {
    assertFalse(new CopyProgress(CopyProgress.Phase.CATCH_UP, ShardId.COUNT, 0).isComplete());
  }
}
