package network.wcn.wire.identity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import network.wcn.domain.Bytes;
import network.wcn.domain.verified.Signatures;
import org.junit.jupiter.api.Test;

class CachingSignaturesTest {
  private static final SecretKey KEY = SecretKey.random();
  private static final Bytes ROOT = Bytes.utf8("root");
  private static final Bytes SIGNATURE = KEY.sign(ROOT);

  private int checks;
  private final Signatures signatures =
      new CachingSignatures((key, message, signature) -> {
        checks++;
        return signature.size() > 0 && SecretKey.verify(key, message, signature);
      });

  @Test
  void aSharedSignatureIsCheckedOnce() {
    assertTrue(signatures.verifyShared(KEY.publicKey(), ROOT, SIGNATURE));
    assertTrue(signatures.verifyShared(KEY.publicKey(), ROOT, SIGNATURE));
    assertEquals(1, checks);
  }

  @Test
  void aResultHoldsForNoOtherKeyMessageOrSignature() {
    assertTrue(signatures.verifyShared(KEY.publicKey(), ROOT, SIGNATURE));

    assertFalse(signatures.verifyShared(SecretKey.random().publicKey(), ROOT, SIGNATURE));
    assertFalse(signatures.verifyShared(KEY.publicKey(), Bytes.utf8("other"), SIGNATURE));
    assertFalse(signatures.verifyShared(KEY.publicKey(), ROOT, KEY.sign(Bytes.utf8("other"))));
  }

  @Test
  void aFloodOfForgeriesTakesBoundedMemory() {
    assertTrue(signatures.verifyShared(KEY.publicKey(), ROOT, SIGNATURE));
    for (int i = 0; i < CachingSignatures.MAX_RESULTS; i++) {
      assertFalse(signatures.verifyShared(KEY.publicKey(), Bytes.utf8("root " + i), Bytes.empty()));
    }
    checks = 0;

    assertTrue(signatures.verifyShared(KEY.publicKey(), ROOT, SIGNATURE));
    assertEquals(1, checks);
  }
}
