package network.wcn.adapter.quic;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** A UDP proxy for tests that treats the packets of one client as a bad network does. */
final class BadNetwork implements AutoCloseable {
  private static final int MAX_PACKET_BYTES = 10_000;
  private static final int IP_AND_UDP_HEADER_BYTES = 28;

  private final InetSocketAddress server;
  private final DatagramSocket front;
  private final ScheduledExecutorService later = Executors.newScheduledThreadPool(1);
  private final Random random = new Random(18);
  private volatile double trouble;
  private volatile DatagramSocket back;
  private volatile boolean isSilent;
  private volatile int maxPayloadBytes = MAX_PACKET_BYTES;
  private volatile int delayMillis;
  private final AtomicInteger firstBytes = new AtomicInteger();
  private final AtomicInteger largestRequestBytes = new AtomicInteger();
  private final AtomicInteger largestAnswerBytes = new AtomicInteger();
  private volatile SocketAddress client = new InetSocketAddress(0);

  /**
   * @param trouble the share of packets that are lost; as many are repeated, late or changed
   */
  BadNetwork(int serverPort, double trouble) throws SocketException {
    this.server = new InetSocketAddress(InetAddress.getLoopbackAddress(), serverPort);
    this.trouble = trouble;
    this.front = new DatagramSocket(0, InetAddress.getLoopbackAddress());
    this.back = new DatagramSocket();
    Thread.ofVirtual().start(this::forwardToServer);
    Thread.ofVirtual().start(() -> forwardToClient(back));
  }

  /** Returns where the client finds the server. */
  int port() {
    return front.getLocalPort();
  }

  /** Changes the share of packets that are lost, repeated, late or changed. */
  void trouble(double share) {
    trouble = share;
  }

  /** Swallows every packet, or no longer. */
  void silence(boolean silent) {
    isSilent = silent;
  }

  /** Drops, without a word, what does not fit into an IPv4 packet of that size. */
  void limitMtu(int mtu) {
    maxPayloadBytes = mtu - IP_AND_UDP_HEADER_BYTES;
  }

  /** Delays every packet by half of {@code roundTrip}. */
  void delay(Duration roundTrip) {
    delayMillis = (int) roundTrip.toMillis() / 2;
  }

  /** Returns the size of the very first packet. */
  int firstPacketBytes() {
    return firstBytes.get();
  }

  /** Returns the largest size that packets of both directions have reached. */
  int largestBytesOfBothDirections() {
    return Math.min(largestRequestBytes.get(), largestAnswerBytes.get());
  }

  /** Sends the client a packet without a byte, as if from the server. */
  void sendEmptyPacket() {
    send(new DatagramPacket(new byte[0], 0, client), true);
  }

  /** Gives the client a new source port, as a router does that forgot the old one. */
  void changeSourcePort() throws SocketException {
    changeSource(InetAddress.getLoopbackAddress());
  }

  /** Gives the client a new source port at an address of this machine. */
  void changeSource(InetAddress address) throws SocketException {
    DatagramSocket old = back;
    DatagramSocket next = new DatagramSocket(0, address);
    back = next;
    Thread.ofVirtual().start(() -> forwardToClient(next));
    old.close();
  }

  private void forwardToServer() {
    while (!front.isClosed()) {
      DatagramPacket packet = receive(front);
      if (packet != null) {
        client = packet.getSocketAddress();
        treat(packet, server, false);
      }
    }
  }

  private void forwardToClient(DatagramSocket from) {
    while (!from.isClosed()) {
      DatagramPacket packet = receive(from);
      if (packet != null) {
        treat(packet, client, true);
      }
    }
  }

  private static @Nullable DatagramPacket receive(DatagramSocket socket) {
    DatagramPacket packet = new DatagramPacket(new byte[MAX_PACKET_BYTES], MAX_PACKET_BYTES);
    try {
      socket.receive(packet);
      return packet;
    } catch (IOException _) {
      return null;
    }
  }

  private synchronized void treat(DatagramPacket packet, SocketAddress to, boolean isAnswer) {
    firstBytes.compareAndSet(0, packet.getLength());
    if (isSilent || packet.getLength() > maxPayloadBytes || random.nextDouble() < trouble) {
      return;
    }
    (isAnswer ? largestAnswerBytes : largestRequestBytes)
        .accumulateAndGet(packet.getLength(), Math::max);
    byte[] bytes = Arrays.copyOf(packet.getData(), packet.getLength());
    if (random.nextDouble() < trouble) {
      bytes[random.nextInt(bytes.length)] ^= 1;
    }
    int copies = random.nextDouble() < trouble ? 2 : 1;
    for (int i = 0; i < copies; i++) {
      int millis = delayMillis + (random.nextDouble() < trouble ? random.nextInt(20) : 0);
      DatagramPacket sent = new DatagramPacket(bytes, bytes.length, to);
      if (millis == 0) {
        send(sent, isAnswer);
      } else {
        var _ = later.schedule(() -> send(sent, isAnswer), millis, TimeUnit.MILLISECONDS);
      }
    }
  }

  private void send(DatagramPacket packet, boolean isAnswer) {
    try {
      (isAnswer ? front : back).send(packet);
    } catch (IOException _) {
      // Lost, as on any network.
    }
  }

  @Override
  public void close() {
    front.close();
    back.close();
    later.shutdownNow();
  }
}
