package network.wcn.tck.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.DatagramSocket;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TestPortsTest {
  @Test
  void noOutgoingSocketCanGetAReservedPort() {
    TestPorts.Range ephemeral = TestPorts.ephemeralRange();

    int port = TestPorts.reserve();

    assertFalse(port >= ephemeral.first() && port <= ephemeral.last(), () -> "got " + port);
  }

  @Test
  void aWiderEphemeralRangeLeavesFewerBlocks() {
    assertEquals(
        List.of(10_000, 10_256), TestPorts.blocksOutside(new TestPorts.Range(10_512, 60_999)));
  }

  @Test
  void twoHoldersOfLocksNeverGetTheSamePort() {
    Set<Integer> seen = new HashSet<>();
    for (TestPorts holder : List.of(new TestPorts(), new TestPorts())) {
      for (int round = 0; round < 3; round++) {
        int first = holder.take(100);
        for (int port = first; port < first + 100; port++) {
          assertTrue(seen.add(port), "twice: " + port);
        }
      }
    }
  }

  @Test
  void aPortOfAnotherProgramIsSkipped() throws IOException {
    TestPorts ports = new TestPorts();

    try (DatagramSocket other = new DatagramSocket(ports.take(1) + 1)) {
      assertNotEquals(other.getLocalPort(), ports.take(1));
    }
  }

  @Test
  void morePortsThanABlockHasAreRefused() {
    assertThrows(IllegalArgumentException.class, () -> TestPorts.reserve(TestPorts.MAX_COUNT + 1));
  }
}
