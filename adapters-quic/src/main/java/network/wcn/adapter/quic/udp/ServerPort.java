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
 * One socket of a server's UDP port: finds the connection of each packet.
 *
 * <p>A client gets a connection only when it has answered a Retry packet, which proves its address.
 *
 * @see "RFC 9000 section 17.2"
 */
final class ServerPort implements UdpSocket.Reader {
  private static final int VERSION = 1;
  private static final int VERSION_NEGOTIATION = 0;
  private static final int MAX_ID_BYTES = 20;
  private static final int LONG_HEADER = 0x80;
  private static final int TYPE = 0x30;
  private static final int RETRY = 0xf0;

  // What everybody computes the tag of a Retry packet with (RFC 9001 section 5.8).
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

  /** By {@link Route#ownId}. */
  private final Map<Long, UdpSocket.Reader> connections = new HashMap<>();

  /**
   * @param index of the socket in its group
   * @param parameters what connections announce
   * @param acceptor decides which clients may begin one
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
      boolean isLong = packet.get() < 0;
      connection = isLong ? find(packet, from) : connections.get(packet.getLong());
    } catch (BufferUnderflowException | NegativeArraySizeException _) {
      return; // Not a QUIC packet.
    }
    if (connection != null) {
      connection.received(packet.position(0), from);
    }
  }

  /** Finds the connection of a packet with a long header, as all have during a handshake. */
  private UdpSocket.@Nullable Reader find(ByteBuffer packet, InetSocketAddress from) {
    int version = packet.getInt();
    Bytes id = bytes(packet, packet.get());
    Bytes clientId = bytes(packet, packet.get());
    UdpSocket.Reader known = id.size() == Route.ID_BYTES ? connections.get(key(id)) : null;
    if (known != null || packet.limit() < QuicEngine.MIN_PACKET_BYTES) {
      return known;
    }
    if (version == VERSION_NEGOTIATION) {
      return null;
    }
    if (version != VERSION) {
      reply(offerVersion(clientId, id), from);
      return null;
    }
    boolean isInitial = (packet.get(0) & TYPE) == 0;
    boolean haveIdsLegalSizes = Math.max(id.size(), clientId.size()) <= MAX_ID_BYTES;
    return isInitial && haveIdsLegalSizes && !acceptor.ignores(from.getAddress())
        ? admit(clientId, id, from, packet)
        : null;
  }

  private void reply(ByteBuffer packet, InetSocketAddress client) {
    socket.send(packet, socket.lastDestination().getAddress(), client);
  }

  private static Bytes bytes(ByteBuffer in, int size) {
    byte[] bytes = new byte[size];
    in.get(bytes);
    return Bytes.wrap(bytes);
  }

  private static Long key(Bytes id) {
    return ByteBuffer.wrap(id.unsafeArray()).getLong();
  }

  /** Returns a packet that names the version that we speak. */
  private static ByteBuffer offerVersion(Bytes clientId, Bytes id) {
    return ByteBuffer.allocate(11 + clientId.size() + id.size())
        .put((byte) LONG_HEADER)
        .putInt(0)
        .put((byte) clientId.size())
        .put(clientId.unsafeArray())
        .put((byte) id.size())
        .put(id.unsafeArray())
        .putInt(VERSION)
        .flip();
  }

  /** Returns a packet that gives us a new ID, and a token for the client to send back. */
  private ByteBuffer retry(Bytes clientId, Bytes id, Bytes token) {
    ByteBuffer packet =
        ByteBuffer.allocate(7 + clientId.size() + Route.ID_BYTES + token.size() + TAG_BYTES)
            .put((byte) RETRY)
            .putInt(VERSION)
            .put((byte) clientId.size())
            .put(clientId.unsafeArray())
            .put((byte) Route.ID_BYTES)
            .put(group.newConnectionId().unsafeArray())
            .put(token.unsafeArray());
    try {
      Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
      cipher.init(Cipher.ENCRYPT_MODE, RETRY_KEY, RETRY_NONCE);
      cipher.updateAAD(Bytes.of((byte) id.size()).concat(id).unsafeArray());
      cipher.updateAAD(packet.array(), 0, packet.position());
      return packet.put(cipher.doFinal()).flip();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has AES-GCM", e);
    }
  }

  /** Makes a connection, or asks the client for a proof of its address first. */
  private UdpSocket.@Nullable Reader admit(
      Bytes clientId, Bytes id, InetSocketAddress client, ByteBuffer in) {
    Bytes token = bytes(in, size(in));
    if (!RetryTokens.isRetryToken(token)) {
      // Clients keep tokens by the server's name, and so send us those of others (NEW_TOKEN).
      reply(retry(clientId, id, group.tokens.issue(id, client)), client);
      return null;
    }
    // A client accepts only one Retry packet. If its token is from before our restart, a second one
    // would make it wait as for a slow server; silence makes it start over.
    Optional<Bytes> firstId = group.tokens.check(token, client);
    if (firstId.isEmpty() || id.size() != Route.ID_BYTES || !acceptor.admits(client.getAddress())) {
      return null;
    }
    // The client has taken the ID of our Retry packet.
    Route route = new Route(false, id, clientId, firstId.get(), socket.lastDestination(), client);
    UdpConnection made;
    try {
      made = new UdpConnection(stack, socket, route, parameters);
    } catch (RuntimeException e) {
      acceptor.abandoned(client.getAddress());
      throw e;
    }
    connections.put(key(id), made);
    group.setConnections(index, connections.size());
    made.begin(acceptor.accept(made, client.getAddress()), () -> forget(id));
    return made;
  }

  private void forget(Bytes id) {
    connections.remove(key(id));
    group.setConnections(index, connections.size());
  }

  /** Reads a number of 1, 2, 4 or 8 bytes, as its first two bits say. */
  private static int size(ByteBuffer in) {
    int first = in.get() & 0xff;
    int size = first & 0x3f;
    for (int i = 1; i < 1 << (first >> 6); i++) {
      size = (size << 8) | (in.get() & 0xff);
    }
    return Math.min(size, in.remaining() + 1);
  }
}
