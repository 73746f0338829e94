package network.wcn.relay.wake;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.EventLoop;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import network.wcn.domain.Bytes;
import network.wcn.port.metrics.Metrics;
import network.wcn.relay.rules.ClientId;
import network.wcn.relay.rules.Content;
import network.wcn.relay.rules.Message;
import network.wcn.relay.rules.Position;
import network.wcn.relay.rules.Publication;
import network.wcn.relay.rules.RelayAddress;
import network.wcn.relay.rules.Topic;
import network.wcn.relay.rules.WakeUp;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class WakeUpPortTest {
  private static final ClientId CLIENT = new ClientId(Bytes.fromHex("11".repeat(32)));
  private static final Bytes KEY = Bytes.fromHex("22".repeat(32));
  private static final Message LARGEST =
      Message.of(
          new Publication(
              new Topic("a".repeat(64)),
              new Content(Bytes.utf8("x".repeat(Message.MAX_INLINE_BYTES)), 1, Bytes.empty()),
              30),
          CLIENT,
          1,
          new Position(2, 3));
  private static final WakeUp WAKE_UP = new WakeUp(CLIENT, LARGEST, Optional.of(LARGEST.id()));

  private final WakeUpCodec codec = new WakeUpCodec();
  private final EventLoop thread =
      new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory()).next();
  private final InetSocketAddress anyPort =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
  private final WakeUpPort port = new WakeUpPort(thread, anyPort, KEY, Metrics.none());

  @AfterEach
  void stop() {
    var _ = thread.shutdownGracefully(0, 0, TimeUnit.SECONDS);
  }

  private static Bytes receive(DatagramSocket socket) throws IOException {
    DatagramPacket packet = new DatagramPacket(new byte[20_000], 20_000);
    socket.receive(packet);
    return Bytes.of(packet.getData(), 0, packet.getLength());
  }

  @Test
  void anUnconfirmedWakeUpIsRepeatedInOnePacket() throws IOException {
    try (DatagramSocket peer = new DatagramSocket(anyPort)) {
      Bytes location = WakeUpPort.location((InetSocketAddress) peer.getLocalSocketAddress());
      thread.execute(() -> port.send(new RelayAddress(location, KEY), WAKE_UP));
      Bytes first = receive(peer);
      Bytes second = receive(peer);
      assertEquals(Optional.of(WAKE_UP.shortened()), codec.open(second, KEY));
      assertEquals(Optional.of(WAKE_UP), codec.open(first, KEY));
      assertTrue(second.size() + Message.MAX_SMALL_BYTES + 8 <= 1280, "size " + second.size());
    }
  }

  @Test
  void onlyAWakeUpWithTheKeyOfTheRouteIsTakenAndConfirmed() throws IOException {
    List<WakeUp> taken = new CopyOnWriteArrayList<>();
    port.start(taken::add);
    Bytes good = codec.seal(WAKE_UP, port.address().key(), KEY.slice(0, 12));
    Bytes wrongKey = codec.seal(WAKE_UP, KEY, CLIENT.publicKey().slice(0, 12));
    try (DatagramSocket peer = new DatagramSocket(anyPort)) {
      for (Bytes packet : List.of(Bytes.of((byte) 1), wrongKey, good.slice(0, 500), good)) {
        peer.send(
            new DatagramPacket(
                packet.toArray(), packet.size(), WakeUpPort.socketAddress(port.address())));
      }
      assertEquals(WakeUpCodec.confirmation(good), receive(peer));
      assertEquals(List.of(WAKE_UP), taken);
    }
  }
}
