package network.wcn.adapter.quic.kwik;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import tech.kwik.core.generic.InvalidIntegerEncodingException;
import tech.kwik.core.generic.VariableLengthInteger;

/**
 * Splits a datagram into its packets, so that a packet that cannot be decrypted does not prevent
 * reading the following ones.
 *
 * @see "RFC 9000 sections 12.2 and 17"
 */
final class CoalescedPackets {
  private static final int LONG_HEADER_BIT = 0x80;
  private static final int LONG_TYPE_MASK = 0x30;
  private static final int LONG_TYPE_SHIFT = 4;
  private static final List<Type> LONG_TYPES =
      List.of(Type.INITIAL, Type.ZERO_RTT, Type.HANDSHAKE, Type.RETRY);

  enum Type {
    INITIAL,
    ZERO_RTT,
    HANDSHAKE,
    RETRY,
    ONE_RTT
  }

  /** A packet that is still encrypted. Its bytes begin at position 0. */
  record Packet(Type type, ByteBuffer bytes) {}

  private CoalescedPackets() {}

  /** Returns the packets up to the first one whose header is malformed. */
  static List<Packet> of(ByteBuffer datagram) {
    List<Packet> packets = new ArrayList<>(1);
    try {
      for (ByteBuffer rest = datagram.slice(); rest.hasRemaining(); rest = rest.slice()) {
        Type type = type(rest.get());
        if (type == Type.ONE_RTT || type == Type.RETRY) {
          // These packet types have no length field, so they fill the rest of the datagram.
          rest.position(rest.limit());
        } else {
          skipLongPacket(type, rest);
        }
        packets.add(new Packet(type, rest.slice(0, rest.position())));
      }
    } catch (BufferUnderflowException | InvalidIntegerEncodingException unused) {
      // The rest is not a packet.
    }
    return packets;
  }

  private static Type type(byte first) {
    return (first & LONG_HEADER_BIT) == 0
        ? Type.ONE_RTT
        : LONG_TYPES.get((first & LONG_TYPE_MASK) >> LONG_TYPE_SHIFT);
  }

  private static void skipLongPacket(Type type, ByteBuffer in)
      throws InvalidIntegerEncodingException {
    skip(Integer.BYTES, in); // Version
    skip(Byte.toUnsignedInt(in.get()), in); // Destination Connection ID
    skip(Byte.toUnsignedInt(in.get()), in); // Source Connection ID
    if (type == Type.INITIAL) {
      skip(VariableLengthInteger.parseLong(in), in); // Token
    }
    skip(VariableLengthInteger.parseLong(in), in); // Packet Number and Payload
  }

  private static void skip(long bytes, ByteBuffer in) {
    if (bytes > in.remaining()) {
      throw new BufferUnderflowException();
    }
    in.position(in.position() + (int) bytes);
  }
}
