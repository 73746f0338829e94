package network.wcn.app.db.formats;

import static network.wcn.tck.storage.StoreAssertions.recordsOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.wcn.app.db.store.GcFile;
import network.wcn.app.db.store.IdentityFile;
import network.wcn.app.db.store.RestorableStore;
import network.wcn.app.db.store.StoreListener;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.instance.DirectoryIdentity;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.repair.GcClock;
import network.wcn.domain.repair.GcState;
import network.wcn.domain.repair.RepairHistory;
import network.wcn.domain.replica.DroppedShards;
import network.wcn.harness.Extended;
import network.wcn.port.time.WallClock;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Opens the database of one of three machines of release 0.6.0. The network grew from a single
 * machine, took writes from clients and the gateway, ran {@code wcn network repair}, and was
 * killed. This machine was a joiner, so it has a file {@code DROPPED}, in which no shard is left.
 */
@Extended
class ReleasedReplicaIT {
  private static final WallClock SOON_AFTER = () -> 1_798_714_620_000_000L;
  private static final long GENERATION = 1_798_714_527_585_623L;
  private static final Namespace OF_CLIENT =
      Namespace.parse("0x62f7efe38334e1284a3d146bd80af4bd12617ef7/255");

  @TempDir Path directory;

  @BeforeEach
  void unpack() throws IOException {
    FormatFixtures.unpack("rocksdb-2.killed-e9388e0b4.zip", directory);
  }

  private RestorableStore open() {
    return new RestorableStore(
        FormatFixtures.engines().getFirst(), directory, SOON_AFTER, StoreListener.NONE);
  }

  private static StoredRecord read(RestorableStore store, String key) {
    return store.read(new RecordKey.Single(OF_CLIENT, Bytes.utf8(key))).orElseThrow();
  }

  @Test
  void itHasAllRecordsAndNeedsNoRefill() {
    assertTrue(Files.exists(directory.resolve("DROPPED")));

    for (int opening = 0; opening < 2; opening++) {
      try (RestorableStore store = open()) {
        assertEquals(0, store.missing().count());
        assertEquals(DroppedShards.NONE, store.missing().replica().dropped());
        assertEquals(13, recordsOf(store).size());
        assertEquals("one", read(store, "before").payload().toUtf8());
        assertEquals(PayloadKind.TOMBSTONE, read(store, "gone").header().kind());
        assertEquals(1_798_800_989_332L, read(store, "lock").header().expiration().unixMillis());
      }
    }
  }

  @Test
  void gcKnowsThatBothPeersWereRepaired() {
    var peer = new RepairHistory.Peer(GENERATION, 0, 1_798_714_600, 0, 0, false);
    var history =
        new RepairHistory(
            1, false, new TreeMap<>(Map.of(0, peer, 2, peer)), 1_798_714_559, GENERATION, 0);

    try (RestorableStore store = open()) {
      assertEquals(
          new GcState(
              GcClock.at(1_798_714_601),
              1_798_714_589,
              /* gcHorizonSeconds= */ 0,
              Optional.of(history)),
          GcFile.read(directory, store));
    }
  }

  @Test
  void itKnowsItsOwnerAndTheHeartbeatsOfAllOperators() {
    DirectoryIdentity identity =
        assertInstanceOf(IdentityFile.Content.Intact.class, new IdentityFile(directory).read())
            .identity();

    assertEquals(
        OperatorId.parse("0x9f8e684467e9ee8cc83e346d6235db28ca1d5350"),
        identity.owner().orElseThrow().operator());
    assertEquals(3, identity.witnessed().operators().size());
  }
}
