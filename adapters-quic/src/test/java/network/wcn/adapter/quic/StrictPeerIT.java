package network.wcn.adapter.quic;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import network.wcn.adapter.quic.library.QuicLibrary;
import network.wcn.adapter.quic.netty.RawConnection;
import network.wcn.adapter.quic.netty.RawConnection.RawStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.api.StorageMethod;
import network.wcn.harness.Extended;
import network.wcn.port.rpc.CallOutcome;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.tck.process.ChildProcess;
import network.wcn.tck.rpc.RpcFixture;
import network.wcn.wire.handshake.IssuedCertificate;
import network.wcn.wire.handshake.Preamble;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks that a server's garbage collections do not break its connections with impatient peers.
 * Nodes of the reference ping every 100 ms and give up after half a second of silence.
 */
@Extended
class StrictPeerIT extends RpcFixture {
  private static final Pattern PORT = Pattern.compile("^\\d+$");
  private static final Pattern COLLECTED = Pattern.compile("collected");
  private static final int COLLECTIONS = 10;
  private static final int CALLERS = 10;

  @Override
  protected RpcTransport newTransport(SecretKey identity) {
    return QuicLibrary.NETTY.open(QuicSettings.of(identity));
  }

  @ParameterizedTest
  @EnumSource
  void staysConnectedDuringFullGarbageCollectionsUnderLoad(QuicLibrary library) throws Exception {
    ProcessBuilder command = ChildProcess.java(EchoServer.class, "0", library.toString());
    command.command().remove("-XX:+UseSerialGC");
    command.command().add(1, "@../packaging/server.options"); // As operators run it.
    try (ChildProcess server = ChildProcess.start(command);
        ScheduledExecutorService pings = Executors.newSingleThreadScheduledExecutor()) {
      int port = Integer.parseInt(server.awaitLine(PORT).group());
      RpcLink link = openLink(port);
      for (int i = 0; i < CALLERS; i++) {
        callAgainAndAgain(link);
      }
      try (RawConnection strict =
          new RawConnection(
              IssuedCertificate.issue(key(3)), address(port), Duration.ofMillis(500))) {
        RawStream first = strict.open();
        first.send(Preamble.encode(Api.DATABASE.wireName()));
        first.await(4);
        var _ = pings.scheduleAtFixedRate(() -> ping(first), 0, 100, TimeUnit.MILLISECONDS);

        for (int i = 0; i < COLLECTIONS; i++) {
          server.tell("collect");
          server.awaitLine(COLLECTED);
        }

        RawStream call = strict.open();
        call.send(Bytes.fromHex("000000000161"));
        assertEquals(Bytes.fromHex("0000000161"), call.awaitFinish());
        pings.shutdownNow();
      }
    }
  }

  private static void ping(RawStream stream) {
    try {
      stream.send(Bytes.of((byte) 0));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void callAgainAndAgain(RpcLink link) {
    link.call(
        StorageMethod.GET,
        Bytes.utf8("load"),
        in(LONG),
        new CallOutcome() {
          @Override
          public void answered(Bytes response) {
            callAgainAndAgain(link);
          }

          @Override
          public void failed(LinkException fault) {
            // The server has ended.
          }
        });
  }
}
