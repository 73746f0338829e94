package network.wcn.bench.storage;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import network.wcn.adapter.quic.QuicSettings;
import network.wcn.adapter.quic.library.QuicLibrary;
import network.wcn.cli.transport.NoOpStorage;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.port.rpc.Priority;
import network.wcn.port.rpc.RpcServer;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.rpc.ServerSettings;
import network.wcn.wire.identity.SecretKey;

/**
 * A server that answers like a database but stores nothing, to measure the transport alone.
 *
 * <p>Argument: size of a value in bytes. Prints its port and peer ID, and serves until it is ended.
 */
public final class BareServer {
  private static final ServerSettings SETTINGS =
      new ServerSettings(
          "primary",
          0,
          Duration.ofSeconds(10),
          100,
          100,
          100,
          10_000,
          Duration.ofSeconds(10),
          Priority.HIGH);

  private BareServer() {}

  public static void main(String[] arguments) throws InterruptedException {
    Bytes value = Bytes.wrap(new byte[Integer.parseInt(arguments[0])]);
    LiveRecord record = new LiveRecord(value, new Expiration(1), new RecordVersion(1));
    SecretKey key = SecretKey.random();
    try (RpcTransport transport = QuicLibrary.chosen().open(QuicSettings.of(key));
        RpcServer server =
            transport.serve(
                SETTINGS,
                List.of(new NoOpStorage(read -> StorageResponse.of(answer(read, record)))))) {
      System.out.println("serving " + server.port() + " " + key.peerId());
      Thread.currentThread().join();
    }
  }

  private static Answer answer(Operation.Read read, LiveRecord record) {
    return switch (read) {
      case Operation.Get _ -> new Answer.Found(Optional.of(record));
      case Operation.GetExp _ -> new Answer.Expires(Optional.empty());
      case Operation.HCard _ -> new Answer.Cardinality(0);
      case Operation.HScan _ -> new Answer.Page(new MapPage(List.of(), false));
    };
  }
}
