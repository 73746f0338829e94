package network.wcn.app.db.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.wcn.app.db.formats.FormatFixtures;
import network.wcn.app.db.service.request.FutureVersionCheck;
import network.wcn.app.db.store.RestorableStore;
import network.wcn.app.db.store.StoreListener;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.admission.FutureVersions;
import network.wcn.harness.Extended;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.time.WallClock;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads the file {@code CLOCK.written} in a database directory of release 0.6.0. */
@Extended
class ReleasedWriteTimeIT {
  private static final long MINUTE_BEFORE_LATEST_WRITE = 1_798_714_529;
  private static final StorageResponse DONE = StorageResponse.of(Answer.Done.INSTANCE);

  /** The key was deleted 51 s after this write's version. */
  private static final Operation.Write WRITE =
      new Operation.Set(
          new RecordKey.Single(
              Namespace.parse("0x62f7efe38334e1284a3d146bd80af4bd12617ef7/255"),
              Bytes.utf8("gone")),
          Bytes.utf8("again"),
          new Expiration(MINUTE_BEFORE_LATEST_WRITE + 3_600),
          new RecordVersion(MINUTE_BEFORE_LATEST_WRITE * 1_000_000));

  @TempDir Path directory;

  private StorageResponse responseAfterStart() {
    WallClock clock = () -> MINUTE_BEFORE_LATEST_WRITE * 1_000_000;
    try (RestorableStore store =
        new RestorableStore(
            FormatFixtures.engines().getFirst(), directory, clock, StoreListener.NONE)) {
      return new FutureVersionCheck(store, store.manifest()::noteAction, clock, Metrics.none())
          .responseTo(new ReplicaRequest.Write(WRITE, /* allowsLongLifetime= */ false), DONE);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void onlyTheFileShowsThatTheClockWasSetBack(boolean hasFile) throws IOException {
    FormatFixtures.unpack("rocksdb-2.killed-e9388e0b4.zip", directory);
    if (!hasFile) {
      Files.delete(directory.resolve("CLOCK.written"));
    }
    StorageResponse expected = hasFile ? StorageResponse.of(FutureVersions.REFUSAL) : DONE;

    assertEquals(expected, responseAfterStart());
    assertEquals(expected, responseAfterStart(), "from the manifest");
  }
}
