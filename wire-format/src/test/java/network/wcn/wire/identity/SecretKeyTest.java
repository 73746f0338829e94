package network.wcn.wire.identity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.PeerId;
import network.wcn.wire.Vectors;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

class SecretKeyTest {
  private static final Bytes SEED = Bytes.wrap(new byte[32]);
  private static final String SEED_BASE64 = "AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=";

  @TestFactory
  Stream<DynamicTest> keysDeriveTheirPublicForms() {
    return Vectors.cases("identity.json", "keys")
        .map(vector ->
            DynamicTest.dynamicTest(
                vector.get("peer_id_text").textValue(), () -> checkKey(vector)));
  }

  private static void checkKey(JsonNode vector) {
    SecretKey key = new SecretKey(Vectors.hex(vector, "seed"));
    assertEquals(vector.get("secret_key_base64").textValue(), key.secretText());
    assertEquals(key, SecretKey.parse(vector.get("secret_key_base64").textValue()));
    assertEquals(Vectors.hex(vector, "public_key"), key.publicKey());

    PeerId peer = key.peerId();
    assertEquals(Optional.of(key.publicKey()), peer.publicKey());
    assertEquals(Vectors.hex(vector, "peer_id_bytes"), peer.multihash());
    assertEquals(vector.get("peer_id_text").textValue(), peer.toString());
    assertEquals(Vectors.hex(vector, "ff1_tweak"), peer.digest());

    Bytes message = Vectors.hex(vector, "signed_message");
    Bytes signature = key.sign(message);
    assertEquals(Vectors.hex(vector, "signature"), signature);
    assertTrue(SecretKey.verify(key.publicKey(), message, signature));
    assertFalse(SecretKey.verify(key.publicKey(), message.concat(Bytes.of((byte) 0)), signature));
  }

  @TestFactory
  Stream<DynamicTest> textsAreReadAsTheReferenceReadsThem() {
    return Vectors.cases("identity.json", "secret_key_texts")
        .map(vector ->
            DynamicTest.dynamicTest(vector.get("note").textValue(), () -> checkText(vector)));
  }

  private static void checkText(JsonNode vector) {
    String text = vector.get("text").textValue();
    if (vector.get("accepted").booleanValue()) {
      SecretKey key = SecretKey.parse(text);
      assertEquals(vector.get("peer_id_text").textValue(), key.peerId().toString());
      assertEquals(text, key.secretText());
    } else if (!text.equals(text.strip())) {
      // Unlike the reference, we take a key as it comes out of a file.
      assertEquals(text.strip(), SecretKey.parse(text).secretText());
    } else {
      assertThrows(IllegalArgumentException.class, () -> SecretKey.parse(text));
    }
  }

  @Test
  void aKeyPrintsItsPeerIdOnly() {
    assertEquals(
        "SecretKey(of 12D3KooWDpJ7As7BWAwRMfu1VU2WCqNjvq387JEYKDBj4kx6nXTN)",
        new SecretKey(SEED).toString());
  }

  @Test
  void aRefusedTextIsNotRepeated() {
    IllegalArgumentException refusal =
        assertThrows(IllegalArgumentException.class, () -> SecretKey.parse(SEED_BASE64 + "="));
    assertFalse(refusal.toString().contains("AAAA"), refusal.toString());
  }

  @Test
  void keysCompareByContent() {
    byte[] other = new byte[32];
    other[31] = 1;
    assertEquals(new SecretKey(SEED), SecretKey.parse(SEED_BASE64));
    assertNotEquals(new SecretKey(SEED), new SecretKey(Bytes.wrap(other)));
  }

  @Test
  void malformedSignaturesAndPublicKeysVerifyNothing() {
    SecretKey key = new SecretKey(SEED);
    Bytes signature = key.sign(SEED);
    assertFalse(SecretKey.verify(key.publicKey(), SEED, signature.slice(0, 63)));
    assertFalse(SecretKey.verify(key.publicKey(), SEED, Bytes.empty()));
    assertFalse(SecretKey.verify(key.publicKey().slice(0, 31), SEED, signature));
    byte[] offTheCurve = new byte[32];
    offTheCurve[0] = 2;
    assertFalse(SecretKey.verify(Bytes.wrap(offTheCurve), SEED, signature));
  }
}
