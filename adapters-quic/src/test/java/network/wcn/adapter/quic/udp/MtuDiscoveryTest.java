package network.wcn.adapter.quic.udp;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import java.util.List;
import java.util.OptionalInt;
import network.wcn.adapter.quic.netty.NettyStack;
import network.wcn.port.rpc.Priority;
import network.wcn.wire.handshake.IssuedCertificate;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Asks Linux how a server's socket treats path MTUs; {@code LowPathMtuIT} shows the effect. */
class MtuDiscoveryTest {
  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1", "0.0.0.0", "::"})
  void aServersSocketIgnoresWhatIcmpSaysOfThePath(String bound) throws IOException {
    InetAddress address = InetAddress.ofLiteral(bound);
    SecretKey key = SecretKey.random();
    try (UdpStack stack = new NettyStack(IssuedCertificate.issue(key));
        DatagramChannel channel = UdpSocket.open(address, Priority.HIGH)) {
      UdpSocket.bind(channel, new InetSocketAddress(address, 0));
      int descriptor =
          SocketDescriptors.find((InetSocketAddress) channel.getLocalAddress(), List.of());

      UdpSocket socket = new UdpSocket(stack, channel, OptionalInt.of(descriptor));

      assertProbes(descriptor, SocketAddresses.IPV4, MtuDiscovery.IP_MTU_DISCOVER);
      if (socket.address().getAddress() instanceof Inet6Address) {
        assertProbes(descriptor, SocketAddresses.IPV6, MtuDiscovery.IPV6_MTU_DISCOVER);
      }
    }
  }

  private static void assertProbes(int descriptor, SocketAddresses family, int option) {
    try (Arena memory = Arena.ofConfined()) {
      MemorySegment mode = memory.allocate(JAVA_INT);
      MemorySegment size = memory.allocateFrom(JAVA_INT, Integer.BYTES);
      assertTrue(LinuxSockets.getOption(descriptor, family.level(), option, mode, size));
      assertEquals(MtuDiscovery.PROBE, mode.get(JAVA_INT, 0));
    }
  }
}
