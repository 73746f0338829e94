package network.wcn.adapter.quic.udp;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicIntegerArray;
import network.wcn.adapter.quic.QuicStack;
import network.wcn.domain.Bytes;
import network.wcn.port.rpc.Priority;

/**
 * The sockets of a server's UDP port, one for each event loop. A new connection goes to the loop
 * with the fewest connections, and {@code PacketSteering} keeps its packets there.
 *
 * <p>The first socket is bound without {@code SO_REUSEPORT}, and gets that option only afterwards.
 * Binding a port that is in use therefore fails, even if another of our servers holds it. Where
 * packets cannot be steered, the port has one socket, on the first loop. Safe for use by many
 * threads.
 */
final class SocketGroup implements QuicStack.ServerSocket {
  private static final Logger LOG = System.getLogger(SocketGroup.class.getName());

  /** Shared, because the reply to a Retry packet may arrive on a different socket. */
  final RetryTokens tokens = new RetryTokens();

  private final List<UdpSocket> sockets;

  /** The number of connections of each socket. */
  private final AtomicIntegerArray connectionCounts;

  private SocketGroup(List<UdpSocket> sockets) {
    this.sockets = List.copyOf(sockets);
    this.connectionCounts = new AtomicIntegerArray(sockets.size());
  }

  /**
   * Binds {@code localAddress} and begins to accept connections.
   *
   * @throws IOException if the address cannot be bound
   */
  static SocketGroup listen(
      List<UdpStack> stacks,
      InetSocketAddress localAddress,
      QuicStack.Parameters parameters,
      QuicStack.Acceptor acceptor)
      throws IOException {
    List<UdpSocket> sockets = bind(stacks, localAddress, parameters.priority());
    SocketGroup group = new SocketGroup(sockets);
    for (int index = 0; index < sockets.size(); index++) {
      UdpSocket socket = sockets.get(index);
      socket.read(new ServerPort(stacks.get(index), socket, group, index, parameters, acceptor));
    }
    return group;
  }

  private static List<UdpSocket> bind(
      List<UdpStack> stacks, InetSocketAddress localAddress, Priority priority) throws IOException {
    DatagramChannel channel = UdpSocket.open(localAddress.getAddress(), priority);
    try {
      UdpSocket.bind(channel, localAddress);
      if (ForeignFunctions.hasLinuxSockets()) {
        try {
          return bindRemainingSockets(stacks, channel, priority);
        } catch (IOException | LinkageError e) {
          LOG.log(
              Level.WARNING,
              "one event loop serves this port, and peers that dial a second address of this"
                  + " machine get no answer unless the server is bound to it: {0}",
              e.toString());
        }
      }
      return List.of(new UdpSocket(stacks.getFirst(), channel, OptionalInt.empty()));
    } catch (IOException | RuntimeException e) {
      channel.close();
      throw e;
    }
  }

  /** Returns a socket for each stack, or only the first if packets cannot be steered. */
  private static List<UdpSocket> bindRemainingSockets(
      List<UdpStack> stacks, DatagramChannel channel, Priority priority) throws IOException {
    InetSocketAddress bound = (InetSocketAddress) channel.getLocalAddress();
    List<Integer> descriptors =
        new ArrayList<>(List.of(ForeignFunctions.require().findDescriptor(bound, List.of())));
    UdpSocket first =
        new UdpSocket(stacks.getFirst(), channel, OptionalInt.of(descriptors.getFirst()));
    List<UdpSocket> sockets = new ArrayList<>(List.of(first));
    if (stacks.size() == 1) {
      return sockets;
    }
    List<DatagramChannel> extraChannels = new ArrayList<>();
    try {
      channel.setOption(StandardSocketOptions.SO_REUSEPORT, true);
      for (UdpStack stack : stacks.subList(1, stacks.size())) {
        DatagramChannel next = UdpSocket.open(bound.getAddress(), priority);
        extraChannels.add(next);
        next.setOption(StandardSocketOptions.SO_REUSEPORT, true);
        UdpSocket.bind(next, bound);
        descriptors.add(ForeignFunctions.require().findDescriptor(bound, descriptors));
        sockets.add(new UdpSocket(stack, next, OptionalInt.of(descriptors.getLast())));
      }
      ForeignFunctions.require().steerPackets(descriptors.getFirst(), sockets.size());
      return sockets;
    } catch (IOException | UnsupportedOperationException e) {
      for (DatagramChannel next : extraChannels) {
        next.close();
      }
      LOG.log(Level.WARNING, "only one event loop serves {0}: {1}", bound, e.toString());
      return List.of(first);
    }
  }

  /** Returns an ID that steers a new connection to the socket with the fewest connections. */
  Bytes newConnectionId() {
    int count = sockets.size();
    // Start at a random socket, so that clients that connect simultaneously are spread too.
    int start = ThreadLocalRandom.current().nextInt(count);
    int leastLoaded = start;
    for (int i = 1; i < count; i++) {
      int index = (start + i) % count;
      if (connectionCounts.get(index) < connectionCounts.get(leastLoaded)) {
        leastLoaded = index;
      }
    }
    return newId(leastLoaded, count);
  }

  /** Returns a random connection ID whose packets go to socket {@code index} of {@code sockets}. */
  private static Bytes newId(int index, int sockets) {
    Bytes id = Route.newId();
    while (Byte.toUnsignedInt(id.unsafeArray()[0]) % sockets != index) {
      id = Route.newId();
    }
    return id;
  }

  /** Records how many connections socket {@code index} has. */
  void setConnections(int index, int count) {
    connectionCounts.set(index, count);
  }

  @Override
  public int port() {
    return sockets.getFirst().port();
  }

  @Override
  public void close() {
    // Close in reverse order, since the kernel gives a closed socket's index to the last one.
    sockets.reversed().forEach(UdpSocket::close);
  }
}
