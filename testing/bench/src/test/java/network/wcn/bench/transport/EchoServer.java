package network.wcn.bench.transport;

import java.time.Duration;
import java.util.List;
import network.wcn.adapter.quic.QuicSettings;
import network.wcn.adapter.quic.library.QuicLibrary;
import network.wcn.port.rpc.Priority;
import network.wcn.port.rpc.RpcServer;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.rpc.ServerSettings;
import network.wcn.tck.rpc.TestService;
import network.wcn.wire.identity.SecretKey;

/** A server that answers calls with their requests; prints its port and peer ID. */
final class EchoServer {
  private static final ServerSettings SETTINGS =
      new ServerSettings(
          "primary",
          0,
          Duration.ofSeconds(10),
          10_000,
          10_000,
          100_000,
          10_000,
          Duration.ofSeconds(30),
          Priority.HIGH);

  private EchoServer() {}

  /** Serves until it is ended; the argument names the QUIC library. */
  public static void main(String[] arguments) throws InterruptedException {
    SecretKey key = SecretKey.random();
    try (RpcTransport transport = QuicLibrary.named(arguments[0]).open(QuicSettings.of(key));
        RpcServer server = transport.serve(SETTINGS, List.of(TestService.database()))) {
      System.out.println("serving " + server.port() + " " + key.peerId());
      Thread.currentThread().join();
    }
  }
}
