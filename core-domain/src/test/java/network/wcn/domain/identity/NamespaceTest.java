package network.wcn.domain.identity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import network.wcn.domain.Bytes;
import network.wcn.domain.Vectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class NamespaceTest {
  private static final Bytes PUBLIC_KEY =
      Bytes.fromHex("fc51cd8e6218a1a38da47ed00230f0580816ed13ba3303ac5deb911548908025");

  @Tag("private-namespace")
  @Test
  void aPrivateNamespaceIsMadeOfItsPublicKey() {
    JsonNode recorded = Vectors.read("incentives-auth.json").at("/auth/keyNamespace21");

    assertEquals(Vectors.bytes(recorded), Namespace.ofKey(PUBLIC_KEY).toBytes());
  }

  @Test
  void twoKeysHaveDifferentNamespaces() {
    assertNotEquals(Namespace.ofKey(PUBLIC_KEY), Namespace.ofKey(Bytes.wrap(new byte[32])));
  }

  @Test
  void theSharedNamespaceIsAllZeros() {
    assertEquals(Bytes.wrap(new byte[21]), Namespace.SHARED.toBytes());
  }

  @Test
  void aVerifiedNamespaceIsKnownByBothItsPrefixAndItsIndex() {
    Namespace verified = Namespace.verifiedOfKey(Bytes.fromHex("07".repeat(32)));

    assertTrue(verified.isVerified());
    assertFalse(new Namespace(verified.operator(), 255).isVerified());
    assertFalse(new Namespace(OperatorId.ZERO, verified.index()).isVerified());
  }

  @Test
  void aNamespacePrintsAsItIsRead() {
    String text = "0x" + "ab".repeat(20) + "/7";

    assertEquals(text, Namespace.parse(text).toString());
  }

  @Test
  void anIndexIsOneByteOf21() {
    assertThrows(IllegalArgumentException.class, () -> new Namespace(OperatorId.ZERO, 256));
    assertThrows(
        IllegalArgumentException.class, () -> Namespace.fromBytes(Bytes.wrap(new byte[22])));
  }
}
