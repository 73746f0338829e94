package io.netty.handler.codec.quic;

import java.nio.ByteBuffer;
import org.jspecify.annotations.NullMarked;

/** Gives the pointers that quiche takes. A wrong one would corrupt memory, so each is checked. */
@NullMarked
final class QuichePointers {
  private QuichePointers() {}

  /**
   * Returns the pointer to a connection, for one call.
   *
   * @throws IllegalStateException if the connection has been freed
   */
  static long of(QuicheQuicConnection connection) {
    if (connection.isFreed()) {
      throw new IllegalStateException("the connection has been freed");
    }
    return connection.address();
  }

  /**
   * Returns the pointer to the first byte of a buffer, whatever its position.
   *
   * @throws IllegalArgumentException if the buffer is on the heap
   */
  static long of(ByteBuffer buffer) {
    if (!buffer.isDirect()) {
      throw new IllegalArgumentException("quiche needs a direct buffer");
    }
    return Quiche.memoryAddressWithPosition(buffer) - buffer.position();
  }
}
