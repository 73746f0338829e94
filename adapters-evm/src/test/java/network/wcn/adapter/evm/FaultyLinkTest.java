package network.wcn.adapter.evm;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import org.junit.jupiter.api.Test;

/** Checks that a link forwards nothing after a cut, which the outage tests depend on. */
class FaultyLinkTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final int ROUNDS = 200;

  @Test
  void aCutEndsAConnectionThatIsStillBeingSetUp() throws IOException {
    try (ServerSocket target = new ServerSocket(0, ROUNDS, LOOPBACK)) {
      Thread.ofVirtual().start(() -> echoOneByteOfEachConnection(target));
      for (int round = 0; round < ROUNDS; round++) {
        try (FaultyLink link = new FaultyLink(target.getLocalPort());
            Socket established = connect(link)) {
          assertTrue(isAnswered(established));
          try (Socket fresh = connect(link)) {
            link.cut();

            assertFalse(isAnswered(fresh), "answered after the cut in round " + round);
          }
        }
      }
    }
  }

  private static Socket connect(FaultyLink link) throws IOException {
    return new Socket(LOOPBACK, link.url("http").getPort());
  }

  private static boolean isAnswered(Socket socket) throws IOException {
    try {
      socket.getOutputStream().write(1);
      return socket.getInputStream().read() >= 0;
    } catch (SocketException _) {
      return false;
    }
  }

  private static void echoOneByteOfEachConnection(ServerSocket server) {
    while (!server.isClosed()) {
      try (Socket socket = server.accept()) {
        socket.getOutputStream().write(socket.getInputStream().readNBytes(1));
      } catch (IOException _) {
        // The link was cut, or the test has ended.
      }
    }
  }
}
