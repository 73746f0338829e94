package network.wcn.bench.storage;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.port.storage.Merge;
import network.wcn.port.storage.RecordStore;
import network.wcn.port.time.WallClock;

/** Lets {@link EngineBenchmark} measure one of our storage engines. */
record PortEngine(RecordStore store) implements TestedEngine {
  private static final Namespace NAMESPACE = new Namespace(OperatorId.ZERO, 0);
  private static final int DAY_SECONDS = 86_400;

  private static RecordKey key(int number) {
    return new RecordKey.Single(
        NAMESPACE, Bytes.wrap(ByteBuffer.allocate(Long.BYTES).putLong(number).array()));
  }

  @Override
  public int read(int number) {
    return store.read(key(number)).map(row -> row.payload().size()).orElse(-1);
  }

  @Override
  public void write(int[] numbers) {
    RecordVersion version = new RecordVersion(WallClock.system().unixMicros());
    Expiration expiration = new Expiration(version.unixSeconds() + DAY_SECONDS);
    List<Merge> merges =
        Arrays.stream(numbers)
            .mapToObj(number ->
                new Merge(
                    key(number),
                    StoredRecord.value(
                        Bytes.wrap(EngineBenchmark.value(number)), expiration, version)))
            .toList();
    store.apply(merges);
  }

  @Override
  public void close() {
    store.close();
  }
}
