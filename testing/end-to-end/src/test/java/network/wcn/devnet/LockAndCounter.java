package network.wcn.devnet;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import network.wcn.client.Change;
import network.wcn.client.RecordHandle;
import network.wcn.client.Records;
import network.wcn.client.WcnClient;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.domain.operation.LiveRecord;

/** One client's steps on a shared lock and a shared counter, by conditional writes. */
final class LockAndCounter implements AutoCloseable {
  private static final Duration TTL = Duration.ofDays(1);

  private final WcnClient client;
  private final Records records;

  LockAndCounter(DevnetFile file) {
    DevnetFile.Server node = file.operators().getFirst().nodes().getFirst();
    client =
        WcnClient.builder()
            .secretKey(file.clientSecretKey())
            .bootstrap(node.peerId() + "@" + node.address() + ":" + node.primaryPort())
            .clusterKey(ClusterKey.parse(file.encryptionKey()))
            .connectTimeout(Duration.ofMinutes(1))
            .connect();
    records = client.namespace(file.clientNamespaces().getFirst());
  }

  static String keyOf(String kind) {
    return kind.equals("count") ? "counter" : "lock";
  }

  /** Returns the counter's new value, or 1 if the lock was taken or given back, else 0. */
  long step(int caller, String kind) {
    RecordHandle record = records.at(keyOf(kind));
    Bytes holder = Bytes.utf8("caller " + caller);
    return switch (kind) {
      case "count" ->
          countOf(
              record
                  .update(old -> new Change.Set(Bytes.utf8(Long.toString(countOf(old) + 1)), TTL))
                  .after());
      case "lock" -> record.setIfAbsent(holder, TTL).isPresent() ? 1 : 0;
      default ->
          record
                  .update(old ->
                      old.filter(held -> held.value().equals(holder)).isPresent()
                          ? Change.DELETE
                          : Change.NONE)
                  .hasChanged()
              ? 1
              : 0;
    };
  }

  private static long countOf(Optional<LiveRecord> record) {
    return record.map(live -> Long.parseLong(live.value().toUtf8())).orElse(0L);
  }

  @Override
  public void close() {
    client.close();
  }

  /**
   * Increments a record that also gets plain writes, and tells {@code attempted} each value that it
   * tries to store.
   */
  void bump(String key, AtomicLong attempted) {
    var _ =
        records
            .at(key)
            .updateOptimistically((old, _) -> {
              attempted.set(countOf(old) + 1);
              return new Change.Set(Bytes.utf8(attempted.toString()), TTL);
            });
  }
}
