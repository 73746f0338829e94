package network.wcn.embedded;

import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/**
 * Consecutive free ports. A socket on the last one keeps other embedded servers away, even those of
 * other JVMs.
 */
record PortBlock(int base, ServerSocket lock) implements AutoCloseable {
  private static final int SIZE = 50;

  /** The blocks end below 32,768, where Linux begins to choose ports for outgoing connections. */
  private static final int FIRST_PORT = 28_000;

  private static final int COUNT = 95;

  static PortBlock reserve() throws IOException {
    int start = ThreadLocalRandom.current().nextInt(COUNT);
    for (int i = 0; i < COUNT; i++) {
      int base = FIRST_PORT + SIZE * ((start + i) % COUNT);
      try {
        ServerSocket lock = new ServerSocket(base + SIZE - 1, 1, InetAddress.getLoopbackAddress());
        if (IntStream.range(base, lock.getLocalPort()).allMatch(PortBlock::isFree)) {
          return new PortBlock(base, lock);
        }
        lock.close();
      } catch (BindException _) {
        // Another server has this block.
      }
    }
    throw new IOException(
        "no %d consecutive ports are free between %d and %d"
            .formatted(SIZE, FIRST_PORT, FIRST_PORT + SIZE * COUNT));
  }

  private static boolean isFree(int port) {
    try (ServerSocket _ = new ServerSocket(port);
        DatagramSocket _ = new DatagramSocket(port)) {
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
