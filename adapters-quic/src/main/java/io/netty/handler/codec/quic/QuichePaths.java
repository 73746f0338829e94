package io.netty.handler.codec.quic;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.LongSupplier;
import network.wcn.adapter.quic.udp.LostPathDetector;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Passes packets to and from a quiche connection, and handles changes of the client's address.
 *
 * <p>Quiche creates a path for each IP address and port that it sees, never removes a path, and
 * drops packets that would need more than {@link #MAX_PATHS}. This class therefore hides the real
 * addresses, and gives quiche one alias address per IP address:
 *
 * <ul>
 *   <li><b>A new port</b> (NAT rebinding) stays on the same path. Packets are sent to the port of
 *       the last packet that was authentic and not a duplicate.
 *   <li><b>A new IP address</b> gets a new path, which quiche validates. An address that failed
 *       validation gets another new path if it is seen again.
 *   <li><b>When no path is left</b>, packets from a new address are still read, but nothing is sent
 *       there. Once {@link #isLost} is true, the connection must be closed.
 * </ul>
 *
 * @see "RFC 9000 sections 8.2 and 9.3"
 */
@NullMarked
final class QuichePaths {
  static final int MAX_PATHS = 5;

  /** The alias of our own address, on all paths. */
  static final InetSocketAddress OWN_ALIAS = alias(MAX_PATHS);

  static final InetSocketAddress FIRST_ALIAS = alias(0);

  private static final int NO_PATH = -1;

  /** The last byte of an alias's IP address is the number of its path. */
  private static final int PATH_OFFSET = 3;

  private static final int TARGET_PATH_OFFSET =
      Quiche.QUICHE_SEND_INFO_OFFSETOF_TO + Quiche.SOCKADDR_IN_OFFSETOF_SIN_ADDR + PATH_OFFSET;

  private final QuicheQuicConnection connection;
  private final LongSupplier clock;

  /** The peer's real address on each path. */
  private final List<InetSocketAddress> addresses = new ArrayList<>();

  private final BitSet failedPaths = new BitSet();
  private final LostPathDetector detector = new LostPathDetector();

  /** The path that the peer used most recently. */
  private int currentPath;

  /** The address to which the client moved when no path was left, or null. */
  private @Nullable InetSocketAddress unreachableAddress;

  /** The {@code quiche_recv_info} from which quiche reads the path of a received packet. */
  private final ByteBuffer receiveInfo;

  private int receiveInfoPath;

  /** The {@code quiche_send_info} to which quiche writes the path of an outgoing packet. */
  private final ByteBuffer sendInfo;

  QuichePaths(QuicheQuicConnection connection, InetSocketAddress peer, LongSupplier clock) {
    this.connection = connection;
    this.clock = clock;
    addresses.add(peer);
    connection.init(OWN_ALIAS, FIRST_ALIAS, unused -> {});
    receiveInfo = connection.nextRecvInfo();
    sendInfo = connection.nextSendInfo();
  }

  private static InetSocketAddress alias(int path) {
    return new InetSocketAddress("127.0.0." + path, 1);
  }

  /**
   * Passes a received packet to quiche, and returns quiche's result code.
   *
   * @param mayMigrate whether the peer may change its address, as only a client that has completed
   *     the handshake may
   */
  int receive(ByteBuffer packet, InetSocketAddress from, boolean mayMigrate) {
    int result;
    if (!mayMigrate || from.equals(addresses.get(currentPath))) {
      detector.onPacketOnKnownPath();
      result = receiveOn(currentPath, packet);
    } else {
      result = receiveFromOtherAddress(packet, from);
    }
    takeEvents();
    return result;
  }

  private int receiveFromOtherAddress(ByteBuffer packet, InetSocketAddress from) {
    int path = pathOf(from.getAddress());
    if (path != NO_PATH) {
      detector.onPacketOnKnownPath();
    }
    long acceptedBefore = stats().recv();
    int result = receiveOn(path == NO_PATH ? currentPath : path, packet);
    if (stats().recv() == acceptedBefore) {
      return result; // Quiche rejected the packet, which may be forged or replayed.
    }
    if (path != NO_PATH) {
      switchToPath(path, from);
    } else if (detector.isLostAfterPacketElsewhere(clock.getAsLong())) {
      unreachableAddress = from;
    }
    return result;
  }

  /** Returns the path of an IP address, or else the next free one, or else {@link #NO_PATH}. */
  private int pathOf(InetAddress address) {
    for (int path = 0; path < addresses.size(); path++) {
      if (!failedPaths.get(path) && addresses.get(path).getAddress().equals(address)) {
        return path;
      }
    }
    return addresses.size() < MAX_PATHS ? addresses.size() : NO_PATH;
  }

  private void switchToPath(int path, InetSocketAddress address) {
    if (path == addresses.size()) {
      addresses.add(address);
    } else {
      addresses.set(path, address);
    }
    currentPath = path;
  }

  private int receiveOn(int path, ByteBuffer packet) {
    long pointer = QuichePointers.of(connection);
    if (path != receiveInfoPath) {
      receiveInfoPath = path;
      QuicheRecvInfo.setRecvInfo(receiveInfo, alias(path), OWN_ALIAS);
    }
    return Quiche.quiche_conn_recv(
        pointer, QuichePointers.of(packet), packet.limit(), QuichePointers.of(receiveInfo));
  }

  /** Drains quiche's unbounded queue of path events. Must be called after packets and timeouts. */
  void takeEvents() {
    if (addresses.size() == 1) {
      return; // The first path has no events.
    }
    for (long event = nextEvent(); event > 0; event = nextEvent()) {
      try {
        if (Quiche.quiche_path_event_type(event) == Quiche.QUICHE_PATH_EVENT_FAILED_VALIDATION) {
          Object[] ownAndPeer = Quiche.quiche_path_event_failed_validation(event);
          onValidationFailed(
              ((InetSocketAddress) ownAndPeer[1]).getAddress().getAddress()[PATH_OFFSET]);
        }
      } finally {
        Quiche.quiche_path_event_free(event);
      }
    }
  }

  private long nextEvent() {
    return Quiche.quiche_conn_path_event_next(QuichePointers.of(connection));
  }

  private void onValidationFailed(int path) {
    failedPaths.set(path);
    if (path == currentPath) {
      currentPath = 0; // The handshake validated the first path.
    }
  }

  /**
   * Lets quiche write a packet of at most {@code maxBytes}, and returns its size or an error code.
   */
  int send(ByteBuffer packet, int maxBytes) {
    return Quiche.quiche_conn_send(
        QuichePointers.of(connection),
        QuichePointers.of(packet),
        Math.min(maxBytes, packet.capacity()),
        QuichePointers.of(sendInfo));
  }

  /** Returns the address to which the last written packet must be sent. */
  InetSocketAddress destination() {
    if (unreachableAddress != null) {
      return unreachableAddress;
    }
    long unused = QuichePointers.of(connection); // Throws if the send info has been freed.
    int path = sendInfo.get(TARGET_PATH_OFFSET);
    // An invalid packet can create a path in quiche without being accepted.
    return addresses.get(path < addresses.size() ? path : currentPath);
  }

  /** Returns whether the client has moved to an address for which no path is left. */
  boolean isLost() {
    return unreachableAddress != null;
  }

  /** Returns the smoothed round-trip time of the active path, or 0 if there is none. */
  long roundTripNanos() {
    long paths = stats().pathsCount();
    for (int i = 0; i < paths; i++) {
      Object[] values = Quiche.quiche_conn_path_stats(QuichePointers.of(connection), i);
      QuicheQuicConnectionPathStats path =
          values == null ? null : new QuicheQuicConnectionPathStats(values);
      if (path != null && path.active()) {
        return path.rtt();
      }
    }
    return 0;
  }

  /** Returns the statistics summed over all paths. Too slow to call for each packet. */
  QuicheQuicConnectionStats stats() {
    long[] values = Quiche.quiche_conn_stats(QuichePointers.of(connection));
    if (values == null) {
      throw new IllegalStateException("there is no memory for quiche's statistics");
    }
    return new QuicheQuicConnectionStats(values);
  }
}
