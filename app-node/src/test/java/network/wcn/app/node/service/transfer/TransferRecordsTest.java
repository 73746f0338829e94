package network.wcn.app.node.service.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import network.wcn.app.node.service.FakeReplicas;
import network.wcn.app.node.service.TestNetwork;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.transfer.TransferRecord;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import org.junit.jupiter.api.Test;

/** Checks that one node can read the progress of a keyspace change that another one saved. */
class TransferRecordsTest {
  private final RpcLink database = new FakeReplicas().operator(0).anyOpen().orElseThrow();

  private static TransferRecord ofMigration(long migration) {
    return new TransferRecord(
        TestNetwork.peer(1, 0),
        0,
        new TransferRecord.Stage(migration, true),
        true,
        0,
        ShardSet.EMPTY);
  }

  private TransferRecords recordsOf(int operator) {
    return recordsOf(operator, TestNetwork.CLOCK);
  }

  private TransferRecords recordsOf(int operator, WallClock clock) {
    return new TransferRecords(
        database,
        TestNetwork.OWNER,
        () -> Optional.of(TestNetwork.operator(operator)),
        clock,
        Ticker.system());
  }

  @Test
  void aRecordSavedWhileTheClockWasAheadCanBeReplaced() throws InterruptedException {
    recordsOf(1, () -> (TestNetwork.NOW_SECONDS + 7_200) * 1_000_000).save(ofMigration(1));
    TransferRecords corrected = recordsOf(1);
    assertEquals(Optional.of(ofMigration(1)), corrected.load());

    corrected.save(ofMigration(2));

    assertEquals(Optional.of(ofMigration(2)), corrected.load());
  }

  @Test
  void whatOneNodeSavesAnotherOneLoads() throws InterruptedException {
    TransferRecord record =
        new TransferRecord(
            TestNetwork.peer(1, 0),
            TestNetwork.NOW_SECONDS * 1_000_000_000,
            new TransferRecord.Stage(7, true),
            true,
            123,
            ShardSet.ALL.filter(shard -> shard.index() % 3 == 0));
    assertEquals(Optional.empty(), recordsOf(1).load());

    recordsOf(1).save(record);

    assertEquals(Optional.of(record), recordsOf(1).load());
    assertEquals(Optional.empty(), recordsOf(2).load());
  }
}
