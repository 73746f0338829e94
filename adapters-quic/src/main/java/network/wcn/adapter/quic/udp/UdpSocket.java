package network.wcn.adapter.quic.udp;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.ConnectException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.PortUnreachableException;
import java.net.SocketException;
import java.net.SocketOption;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.util.ArrayDeque;
import java.util.List;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import network.wcn.adapter.quic.QuicStack;
import network.wcn.port.rpc.Priority;
import org.jspecify.annotations.Nullable;

/** Sends and receives the UDP packets of QUIC connections; never blocks the event thread. */
@SuppressWarnings("NullAway.Init") // read() sets the reader before any packet is delivered.
public final class UdpSocket implements QuicStack.ServerSocket, Runnable {
  /** Handles received packets, on the event thread. */
  public interface Reader {
    /** Called with a received packet. The buffer is only valid during the call. */
    void received(ByteBuffer packet, InetSocketAddress from);

    /** Called on a socket error such as ICMP "port unreachable", which anybody can forge. */
    default void refused(IOException cause) {}
  }

  private static final Logger LOG = System.getLogger(UdpSocket.class.getName());
  private static final int BUFFER_BYTES = 4 * 1024 * 1024;
  private static final int PACKETS_PER_ROUND = 128;
  private static final int MAX_UNSENT_PACKETS = 1_000;
  private static final long CLOSE_WAIT_SECONDS = 10;
  private static final int TOS_EXPEDITED_FORWARDING = 0xb8;
  private static final int TOS_LOWER_EFFORT = 0x04;

  private record Packet(ByteBuffer bytes, InetAddress from, InetSocketAddress to) {}

  private final UdpStack stack;
  private final DatagramChannel channel;
  private final InetSocketAddress address;
  private final Datagrams datagrams;
  private final Queue<Packet> unsent = new ArrayDeque<>();
  private Reader reader;
  private @Nullable SelectionKey selectionKey;
  private boolean isMtuModeSet;

  /**
   * Wraps a channel.
   *
   * @param channel a bound, non-blocking channel
   * @param descriptor the channel's file descriptor, if it is known
   */
  UdpSocket(UdpStack stack, DatagramChannel channel, OptionalInt descriptor) throws IOException {
    this.stack = stack;
    this.channel = channel;
    this.address = (InetSocketAddress) channel.getLocalAddress();
    this.datagrams =
        descriptor.isPresent() && address.getAddress().isAnyLocalAddress()
            ? ForeignFunctions.require()
                .withPacketInfo(channel, descriptor.getAsInt(), address.getAddress())
            : new Datagrams.Portable(channel, address.getAddress());
    descriptor.ifPresent(this::ignoreIcmp);
  }

  private void ignoreIcmp(int descriptor) {
    isMtuModeSet = true;
    if (!ForeignFunctions.require().ignoreIcmp(descriptor, address.getAddress())) {
      LOG.log(Level.WARNING, "ICMP messages can limit the size of packets from {0}", address);
    }
  }

  /**
   * Makes a client socket ignore the path MTU from ICMP messages. This is done only after sending a
   * minimum-size packet has failed, because finding the descriptor is slow and calls native code,
   * which most clients never need.
   */
  private void ignoreIcmpFromNowOn() {
    if (isMtuModeSet || !ForeignFunctions.hasLinuxSockets()) {
      return;
    }
    isMtuModeSet = true;
    try {
      ignoreIcmp(ForeignFunctions.require().findDescriptor(address, List.of()));
    } catch (IOException | LinkageError e) {
      LOG.log(Level.WARNING, "ICMP messages can limit the size of packets from " + address, e);
    }
  }

  /** Opens a socket that talks only to {@code peer}. */
  static UdpSocket connect(
      UdpStack stack, InetSocketAddress localAddress, InetSocketAddress peer, Priority priority)
      throws IOException {
    DatagramChannel channel = open(peer.getAddress(), priority);
    try {
      bind(channel, localAddress);
      channel.connect(peer);
      return new UdpSocket(stack, channel, OptionalInt.empty());
    } catch (IOException | RuntimeException e) {
      channel.close();
      throw e;
    }
  }

  /** Returns a channel of the family of {@code address} that is not bound yet. */
  static DatagramChannel open(InetAddress address, Priority priority) throws IOException {
    DatagramChannel channel = openChannel(address);
    try {
      channel.configureBlocking(false);
      channel.setOption(StandardSocketOptions.SO_RCVBUF, BUFFER_BYTES);
      channel.setOption(StandardSocketOptions.SO_SNDBUF, BUFFER_BYTES);
      channel.setOption(StandardSocketOptions.IP_TOS, typeOfService(priority));
      forbidFragmentation(channel);
      return channel;
    } catch (IOException | RuntimeException e) {
      channel.close();
      throw e;
    }
  }

  /**
   * Sets "don't fragment", so that an oversized packet is dropped. The option is looked up by name,
   * because a program may run without the module {@code jdk.net}.
   */
  @SuppressWarnings("unchecked")
  private static void forbidFragmentation(DatagramChannel channel) throws IOException {
    for (SocketOption<?> option : channel.supportedOptions()) {
      if (option.name().equals("IP_DONTFRAGMENT")) {
        channel.setOption((SocketOption<Boolean>) option, true);
      }
    }
  }

  /**
   * Binds to {@code localAddress}. Any wildcard address means the wildcard of the channel's family.
   */
  static void bind(DatagramChannel channel, InetSocketAddress localAddress) throws IOException {
    channel.bind(
        localAddress.getAddress().isAnyLocalAddress()
            ? new InetSocketAddress(localAddress.getPort())
            : localAddress);
  }

  /**
   * Opens a channel. A channel for {@code ::} also accepts IPv4, and is IPv4-only on a machine
   * without IPv6.
   */
  private static DatagramChannel openChannel(InetAddress address) throws IOException {
    if (!(address instanceof Inet6Address)) {
      return DatagramChannel.open(StandardProtocolFamily.INET);
    }
    try {
      return DatagramChannel.open(StandardProtocolFamily.INET6);
    } catch (UnsupportedOperationException e) {
      if (address.isAnyLocalAddress()) {
        return DatagramChannel.open(StandardProtocolFamily.INET);
      }
      throw new SocketException("this machine has no IPv6", e);
    }
  }

  /** Returns the IP type of service, which Linux also uses to send urgent packets first. */
  private static int typeOfService(Priority priority) {
    return switch (priority) {
      case HIGH -> TOS_EXPEDITED_FORWARDING;
      case LOW -> TOS_LOWER_EFFORT;
    };
  }

  /** Starts passing received packets to a reader. */
  public void read(Reader packetReader) {
    reader = packetReader;
    stack.execute(() -> {
      try {
        selectionKey = channel.register(stack.selector, SelectionKey.OP_READ, this);
      } catch (ClosedChannelException unused) {
        // The socket was closed in the meantime, so there is nothing to read.
      }
    });
  }

  /** Returns our address. */
  public InetSocketAddress address() {
    return address;
  }

  /** Returns the local address to which the last received packet was sent. */
  InetSocketAddress lastDestination() {
    return new InetSocketAddress(datagrams.lastDestination(), address.getPort());
  }

  @Override
  public int port() {
    return address.getPort();
  }

  /**
   * Sends queued packets and reads received ones, when the selector reports the socket as ready.
   */
  @Override
  public void run() {
    if (!unsent.isEmpty()) {
      sendWaiting();
    }
    for (int i = 0; i < PACKETS_PER_ROUND && channel.isOpen(); i++) {
      try {
        InetSocketAddress from = datagrams.receive(stack.packetIn.clear());
        if (from == null) {
          return;
        }
        reader.received(stack.packetIn.flip(), from);
      } catch (PortUnreachableException | ConnectException | NoRouteToHostException e) {
        reader.refused(e);
      } catch (IOException e) {
        LOG.log(Level.DEBUG, "a packet was refused on its way, perhaps for its size", e);
      }
    }
  }

  /** Sends a packet, or drops it if the send queue is full. */
  public void send(ByteBuffer packet, InetSocketAddress to) {
    send(packet, address.getAddress(), to);
  }

  /** Sends a packet from one of this machine's addresses. */
  void send(ByteBuffer packet, InetAddress from, InetSocketAddress to) {
    if (unsent.isEmpty() && trySend(packet, from, to)) {
      return;
    }
    if (unsent.size() < MAX_UNSENT_PACKETS && selectionKey != null && selectionKey.isValid()) {
      unsent.add(new Packet(ByteBuffer.allocate(packet.remaining()).put(packet).flip(), from, to));
      selectionKey.interestOps(SelectionKey.OP_READ | SelectionKey.OP_WRITE);
    }
  }

  /** Returns false if the socket's buffer is full. A packet that causes an error counts as sent. */
  private boolean trySend(ByteBuffer packet, InetAddress from, InetSocketAddress to) {
    int size = packet.remaining();
    ByteBuffer direct =
        packet.isDirect() ? packet : stack.packetCopy.clear().put(packet.duplicate()).flip();
    try {
      return sendWithRetry(direct, from, to);
    } catch (IOException e) {
      // A large packet may merely exceed the interface's MTU, which is not a peer failure.
      if (size <= QuicEngine.MIN_PACKET_BYTES || e instanceof PortUnreachableException) {
        reader.refused(e);
      }
      return true;
    }
  }

  /** Retries once, because the error may come from an ICMP message about an earlier packet. */
  private boolean sendWithRetry(ByteBuffer packet, InetAddress from, InetSocketAddress to)
      throws IOException {
    try {
      return datagrams.send(packet, from, to);
    } catch (PortUnreachableException | ConnectException | NoRouteToHostException e) {
      throw e;
    } catch (IOException unused) {
      if (packet.remaining() <= QuicEngine.MIN_PACKET_BYTES) {
        ignoreIcmpFromNowOn();
      }
      return datagrams.send(packet, from, to);
    }
  }

  private void sendWaiting() {
    for (Packet next = unsent.peek(); next != null; next = unsent.peek()) {
      if (!trySend(next.bytes, next.from, next.to)) {
        return;
      }
      unsent.remove();
    }
    if (selectionKey != null && selectionKey.isValid()) {
      selectionKey.interestOps(SelectionKey.OP_READ);
    }
  }

  @Override
  public void close() {
    CountDownLatch portReleased = new CountDownLatch(1);
    stack.execute(() -> {
      try {
        sendWaiting();
        channel.close();
        stack.poll(); // The port is only released once the selector has run.
      } catch (IOException e) {
        LOG.log(Level.WARNING, "closing a socket failed", e);
      }
      portReleased.countDown();
    });
    if (!stack.isCurrent()) {
      try {
        portReleased.await(CLOSE_WAIT_SECONDS, TimeUnit.SECONDS);
      } catch (InterruptedException unused) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
