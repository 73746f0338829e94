package network.wcn.adapter.quic.udp;

import java.net.InetSocketAddress;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import network.wcn.adapter.quic.QuicStack.Acceptor;
import network.wcn.adapter.quic.QuicStack.Parameters;
import network.wcn.domain.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * One socket of a server's UDP port. Routes each packet to its connection, and admits new
 * connections.
 *
 * <p>A connection is created only after the client has replied to a Retry packet, which validates
 * its address.
 *
 * @see "RFC 9000 section 17.2"
 */
final class ServerPort implements UdpSocket.Reader {
  private static final int VERSION = 1;
  private static final int VERSION_NEGOTIATION = 0;
  private static final int MAX_ID_BYTES = 20;
  private static final int LONG_HEADER = 0x80;
  private static final int TYPE_MASK = 0x30;
  private static final int RETRY_FIRST_BYTE = 0xf0;

  /** The first byte, the version, and the lengths of the two connection IDs. */
  private static final int LONG_HEADER_FIXED_BYTES = 7;

  // The public constants for the integrity tag of a Retry packet (RFC 9001 section 5.8).
  private static final int TAG_BYTES = 16;
  private static final SecretKeySpec RETRY_KEY =
      new SecretKeySpec(Bytes.fromHex("be0c690b9f66575a1d766b54e368c84e").unsafeArray(), "AES");
  private static final GCMParameterSpec RETRY_NONCE =
      new GCMParameterSpec(8 * TAG_BYTES, Bytes.fromHex("461599d35d632bf2239825bb").unsafeArray());

  private final UdpStack stack;
  private final UdpSocket socket;
  private final Parameters parameters;
  private final Acceptor acceptor;
  private final SocketGroup group;
  private final int index;

  /** The connections by {@link Route#ownId}. */
  private final Map<Long, UdpSocket.Reader> connections = new HashMap<>();

  /**
   * Creates the reader of one socket.
   *
   * @param index the socket's index in its group
   * @param parameters the transport parameters that connections announce
   * @param acceptor decides which clients may connect
   */
  ServerPort(
      UdpStack stack,
      UdpSocket socket,
      SocketGroup group,
      int index,
      Parameters parameters,
      Acceptor acceptor) {
    this.group = group;
    this.index = index;
    this.stack = stack;
    this.socket = socket;
    this.parameters = parameters;
    this.acceptor = acceptor;
  }

  @Override
  public void received(ByteBuffer packet, InetSocketAddress from) {
    UdpSocket.Reader connection;
    try {
      boolean hasLongHeader = (packet.get() & LONG_HEADER) != 0;
      connection = hasLongHeader ? find(packet, from) : connections.get(packet.getLong());
    } catch (BufferUnderflowException | NegativeArraySizeException unused) {
      return; // Not a QUIC packet.
    }
    if (connection != null) {
      connection.received(packet.position(0), from);
    }
  }

  /**
   * Finds or creates the connection of a packet with a long header, which handshake packets have.
   */
  private UdpSocket.@Nullable Reader find(ByteBuffer packet, InetSocketAddress from) {
    int version = packet.getInt();
    Bytes destinationId = readBytes(packet, packet.get());
    Bytes clientId = readBytes(packet, packet.get());
    UdpSocket.Reader known =
        destinationId.size() == Route.ID_BYTES ? connections.get(key(destinationId)) : null;
    if (known != null || packet.limit() < QuicEngine.MIN_PACKET_BYTES) {
      return known;
    }
    if (version == VERSION_NEGOTIATION) {
      return null;
    }
    if (version != VERSION) {
      reply(versionNegotiationPacket(clientId, destinationId), from);
      return null;
    }
    boolean isInitial = (packet.get(0) & TYPE_MASK) == 0;
    boolean areIdSizesValid = Math.max(destinationId.size(), clientId.size()) <= MAX_ID_BYTES;
    return isInitial && areIdSizesValid && !acceptor.ignores(from.getAddress())
        ? admit(clientId, destinationId, from, packet)
        : null;
  }

  private void reply(ByteBuffer packet, InetSocketAddress client) {
    socket.send(packet, socket.lastDestination().getAddress(), client);
  }

  private static Bytes readBytes(ByteBuffer in, int size) {
    byte[] bytes = new byte[size];
    in.get(bytes);
    return Bytes.wrap(bytes);
  }

  private static Long key(Bytes destinationId) {
    return ByteBuffer.wrap(destinationId.unsafeArray()).getLong();
  }

  /** Returns a Version Negotiation packet that lists the only version we support. */
  private static ByteBuffer versionNegotiationPacket(Bytes clientId, Bytes destinationId) {
    return ByteBuffer.allocate(
            LONG_HEADER_FIXED_BYTES + clientId.size() + destinationId.size() + Integer.BYTES)
        .put((byte) LONG_HEADER)
        .putInt(VERSION_NEGOTIATION)
        .put((byte) clientId.size())
        .put(clientId.unsafeArray())
        .put((byte) destinationId.size())
        .put(destinationId.unsafeArray())
        .putInt(VERSION)
        .flip();
  }

  /** Returns a Retry packet, with our new connection ID and a token for the client to send back. */
  private ByteBuffer retryPacket(Bytes clientId, Bytes destinationId, Bytes token) {
    ByteBuffer packet =
        ByteBuffer.allocate(
                LONG_HEADER_FIXED_BYTES
                    + clientId.size()
                    + Route.ID_BYTES
                    + token.size()
                    + TAG_BYTES)
            .put((byte) RETRY_FIRST_BYTE)
            .putInt(VERSION)
            .put((byte) clientId.size())
            .put(clientId.unsafeArray())
            .put((byte) Route.ID_BYTES)
            .put(group.newConnectionId().unsafeArray())
            .put(token.unsafeArray());
    try {
      Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
      cipher.init(Cipher.ENCRYPT_MODE, RETRY_KEY, RETRY_NONCE);
      cipher.updateAAD(Bytes.of((byte) destinationId.size()).concat(destinationId).unsafeArray());
      cipher.updateAAD(packet.array(), 0, packet.position());
      return packet.put(cipher.doFinal()).flip();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has AES-GCM", e);
    }
  }

  /** Creates a connection, or first sends a Retry packet to validate the client's address. */
  private UdpSocket.@Nullable Reader admit(
      Bytes clientId, Bytes destinationId, InetSocketAddress client, ByteBuffer in) {
    Bytes token = readBytes(in, readTokenLength(in));
    if (!RetryTokens.isRetryToken(token)) {
      // Clients cache NEW_TOKEN tokens by server name, so we may get another server's token.
      reply(
          retryPacket(clientId, destinationId, group.tokens.issue(destinationId, client)), client);
      return null;
    }
    // A client accepts only one Retry packet. So we ignore an invalid token, such as one from
    // before our restart, and the client times out and reconnects. A second Retry would only keep
    // it waiting.
    Optional<Bytes> firstId = group.tokens.check(token, client);
    if (firstId.isEmpty()
        || destinationId.size() != Route.ID_BYTES
        || !acceptor.admits(client.getAddress())) {
      return null;
    }
    // The client uses the connection ID from our Retry packet.
    Route route =
        new Route(
            /* isClient= */ false,
            destinationId,
            clientId,
            firstId.get(),
            socket.lastDestination(),
            client);
    UdpConnection connection;
    try {
      connection = new UdpConnection(stack, socket, route, parameters);
    } catch (RuntimeException e) {
      acceptor.abandoned(client.getAddress());
      throw e;
    }
    connections.put(key(destinationId), connection);
    group.setConnections(index, connections.size());
    connection.begin(
        acceptor.accept(connection, client.getAddress()), () -> removeConnection(destinationId));
    return connection;
  }

  private void removeConnection(Bytes destinationId) {
    connections.remove(key(destinationId));
    group.setConnections(index, connections.size());
  }

  /**
   * Reads the token's length, a variable-length integer whose first two bits give its size: 1, 2, 4
   * or 8 bytes.
   */
  private static int readTokenLength(ByteBuffer in) {
    int first = in.get() & 0xff;
    int size = first & 0x3f;
    for (int i = 1; i < 1 << (first >> 6); i++) {
      size = (size << 8) | (in.get() & 0xff);
    }
    return Math.min(size, in.remaining() + 1);
  }
}
