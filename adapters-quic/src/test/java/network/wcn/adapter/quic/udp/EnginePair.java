package network.wcn.adapter.quic.udp;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import network.wcn.adapter.quic.OpenAcceptor;
import network.wcn.adapter.quic.QuicConnection;
import network.wcn.adapter.quic.QuicStack;
import network.wcn.adapter.quic.kwik.KwikStack;
import network.wcn.adapter.quic.library.QuicLibrary;
import network.wcn.adapter.quic.netty.NettyStack;
import network.wcn.domain.Bytes;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.Priority;
import network.wcn.wire.handshake.IssuedCertificate;
import network.wcn.wire.identity.SecretKey;

/**
 * Both ends of a connection. After the handshake they have no sockets: the test carries each
 * packet, and says where it comes from.
 */
final class EnginePair implements AutoCloseable {
  private static final QuicStack.Parameters PARAMETERS =
      new QuicStack.Parameters(Priority.HIGH, 1, 1 << 20, Duration.ofMinutes(1));

  private final UdpStack clientStack = stack(QuicLibrary.NETTY);
  private final UdpStack serverStack;
  private final InetSocketAddress serverAddress;
  private final ScriptedPeer peer;
  private final long stream;
  final QuicEngine client;
  final QuicEngine server;

  /** Where the client was during the handshake. */
  final InetSocketAddress home;

  EnginePair(QuicLibrary serverLibrary) throws IOException {
    serverStack = stack(serverLibrary);
    CompletableFuture<UdpConnection> opened = new CompletableFuture<>();
    InetAddress loopback = InetAddress.getLoopbackAddress();
    QuicStack.ServerSocket socket =
        serverStack.listen(new InetSocketAddress(loopback, 0), PARAMETERS, new Acceptor(opened));
    serverAddress = new InetSocketAddress(loopback, socket.port());
    peer = new ScriptedPeer(clientStack, serverAddress);
    peer.await("the server's end of the handshake", opened::isDone);
    stream = peer.open();
    socket.close();
    serverStack.close();
    client = peer.engine;
    server = opened.join().engine;
    home = server.peer();
    exchange(home);
  }

  private static UdpStack stack(QuicLibrary library) {
    IssuedCertificate certificate = IssuedCertificate.issue(SecretKey.random());
    return library == QuicLibrary.NETTY ? new NettyStack(certificate) : new KwikStack(certificate);
  }

  /** Returns the client's next packets; the server has to acknowledge them. */
  List<byte[]> clientPackets() {
    assertTrue(client.send(stream, ByteBuffer.allocateDirect(100), false));
    return packets(client);
  }

  /** Lets packets arrive at the server. */
  void deliver(List<byte[]> packets, InetSocketAddress from) {
    packets.forEach(packet -> server.receive(direct(packet), from));
  }

  /**
   * Lets the client speak from an address, and hear what the server sends there.
   *
   * @return whether the server has sent anything there
   */
  boolean exchange(InetSocketAddress at) {
    deliver(clientPackets(), at);
    boolean hasHeard = false;
    while (deliverAnswers(at)) {
      hasHeard = true;
      deliver(packets(client), at);
    }
    return hasHeard;
  }

  /** Drops what the server sends, unless it goes to that address; returns whether anything did. */
  boolean deliverAnswers(InetSocketAddress at) {
    boolean hasHeard = false;
    ByteBuffer packet = ByteBuffer.allocateDirect(QuicEngine.LOCAL_PACKET_BYTES);
    for (int size = server.send(packet); size > 0; size = server.send(packet.clear())) {
      if (server.peer().equals(at)) {
        client.receive(packet.limit(size), serverAddress);
        hasHeard = true;
      }
    }
    return hasHeard;
  }

  private static List<byte[]> packets(QuicEngine engine) {
    List<byte[]> packets = new ArrayList<>();
    ByteBuffer packet = ByteBuffer.allocateDirect(QuicEngine.MIN_PACKET_BYTES);
    for (int size = engine.send(packet); size > 0; size = engine.send(packet)) {
      packets.add(new byte[size]);
      packet.get(0, packets.getLast());
    }
    return packets;
  }

  private static ByteBuffer direct(byte[] packet) {
    return ByteBuffer.allocateDirect(packet.length).put(packet).flip();
  }

  @Override
  public void close() throws IOException {
    server.free();
    peer.close();
    clientStack.close();
  }

  private record Acceptor(CompletableFuture<UdpConnection> opened) implements OpenAcceptor {
    @Override
    public QuicConnection.Listener accept(QuicConnection connection, InetAddress address) {
      return new QuicConnection.Listener() {
        @Override
        public void opened(Bytes certificate) {
          opened.complete((UdpConnection) connection);
        }

        @Override
        public void closed(LinkException cause) {
          opened.completeExceptionally(cause);
        }
      };
    }
  }
}
