package network.wcn.domain.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeEndpointTest {
  @Test
  void addressesReadAndPrint() {
    Ipv4Address address = Ipv4Address.parse("203.0.113.255");
    assertEquals("203.0.113.255", address.toString());
    assertEquals(Bytes.fromHex("cb0071ff"), address.toBytes());
    assertEquals(address, Ipv4Address.fromBytes(address.toBytes()));
  }

  @Tag("node-addresses")
  @Test
  void malformedAddressesAreRefused() {
    for (String text :
        List.of("", "1.2.3", "1.2.3.4.5", "1.2.3.256", "01.2.3.4", "1.2.3.", "1.2.3.-4", "::1")) {
      assertThrows(IllegalArgumentException.class, () -> Ipv4Address.parse(text), text);
    }
  }

  @Test
  void portsAreSixteenBits() {
    assertEquals(65_535, endpoint(65_535).primaryPort());
    assertThrows(IllegalArgumentException.class, () -> endpoint(65_536));
    assertThrows(IllegalArgumentException.class, () -> endpoint(-1));
  }

  private static NodeEndpoint endpoint(int port) {
    return new NodeEndpoint(
        ViewFixture.peer(1, 1), new Ipv4Address(0), Optional.empty(), port, 3011);
  }

  @Test
  void longNamesAreReadButNotWritten() {
    List<NodeEndpoint> nodes = List.of(endpoint(1), endpoint(2));
    NodeOperator operator = new NodeOperator(ViewFixture.id(1), "é".repeat(17), nodes, List.of());

    assertThrows(IllegalArgumentException.class, operator::requireWritable);
  }

  @Tag("two-nodes")
  @Test
  void anOperatorOnAChainRunsTwoNodes() {
    NodeOperator one = new NodeOperator(ViewFixture.id(1), "one", List.of(endpoint(1)), List.of());

    assertThrows(IllegalArgumentException.class, one::requireNodesForChain);
    assertThrows(IllegalArgumentException.class, () -> one.withNodes(List.of()));
  }

  @ParameterizedTest
  @CsvSource({
    "10.255.0.1, true, false",
    "100.127.0.1, true, false",
    "100.128.0.1, false, false",
    "127.0.0.1, true, false",
    "172.31.0.1, true, false",
    "172.32.0.1, false, false",
    "192.168.0.1, true, false",
    "0.1.2.3, false, true",
    "169.254.0.1, false, true",
    "223.1.0.1, false, false",
    "240.0.0.1, false, true"
  })
  void anAddressIsPrivateReservedOrPublic(String text, boolean isPrivate, boolean isReserved) {
    Ipv4Address address = Ipv4Address.parse(text);

    assertEquals(isPrivate, address.isPrivate());
    assertEquals(isReserved, address.isReserved());
    assertEquals(text, address.toString());
  }

  @Test
  void twoNodesAndANameOf32BytesFitAChain() {
    var operator =
        new NodeOperator(
            ViewFixture.id(1), "x".repeat(32), List.of(endpoint(1), endpoint(2)), List.of());

    assertEquals(operator, operator.requireNodesForChain().requireWritable());
  }
}
