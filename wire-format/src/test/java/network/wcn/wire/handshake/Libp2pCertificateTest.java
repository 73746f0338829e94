package network.wcn.wire.handshake;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.Random;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.PeerId;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.Vectors;
import network.wcn.wire.identity.SecretKey;
import org.bouncycastle.asn1.ASN1EncodableVector;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.RSAPublicKey;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.ECNamedCurveTable;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.util.SubjectPublicKeyInfoFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class Libp2pCertificateTest {
  private static final Instant NOW = Instant.parse("2026-02-09T00:00:00Z");

  static Stream<JsonNode> certificates() {
    return Vectors.cases("handshake.json", "certificates");
  }

  @Tag("certificates")
  @ParameterizedTest
  @MethodSource("certificates")
  void judgesCertificatesLikeTheReference(JsonNode recorded) {
    byte[] der = Vectors.hex(recorded, "der").toArray();
    if (recorded.required("accepted").asBoolean()) {
      PeerId expected = PeerId.parse(recorded.required("peer_id_text").asText());
      assertEquals(expected, Libp2pCertificate.verify(der, NOW).peer());
    } else {
      assertThrows(
          MalformedMessageException.class,
          () -> Libp2pCertificate.verify(der, NOW),
          recorded.required("note").asText());
    }
  }

  @Test
  void ourOwnCertificateProvesTheKeyThatSignedIt() {
    SecretKey identity = key(1);
    IssuedCertificate issued = IssuedCertificate.issue(identity);

    assertEquals(identity.peerId(), Libp2pCertificate.verify(issued.der().toArray(), NOW).peer());
  }

  @Test
  void everyCertificateHasAKeyOfItsOwn() {
    SecretKey identity = key(1);

    assertNotEquals(
        IssuedCertificate.issue(identity).der(), IssuedCertificate.issue(identity).der());
  }

  @Test
  void someoneElsesPeerIdCannotBeClaimed() {
    SecretKey victim = key(1);
    SecretKey thief = key(2);
    byte[] forged = IssuedCertificate.issue(victim.publicKey(), thief).der().toArray();

    assertThrows(MalformedMessageException.class, () -> Libp2pCertificate.verify(forged, NOW));
  }

  @Test
  void noChangeOfAByteIsEverTakenForAnotherPeer() {
    long seed = System.nanoTime();
    Random random = new Random(seed);
    SecretKey identity = key(1);
    byte[] good = IssuedCertificate.issue(identity).der().toArray();
    PeerId peer = identity.peerId();
    for (int i = 0; i < 2_000; i++) {
      byte[] changed = good.clone();
      for (int n = random.nextInt(3); n >= 0; n--) {
        changed[random.nextInt(changed.length)] = (byte) random.nextInt(256);
      }
      try {
        assertEquals(peer, Libp2pCertificate.verify(changed, NOW).peer(), "seed " + seed);
      } catch (MalformedMessageException expected) {
        assertNotEquals("", expected.getMessage());
      }
    }
  }

  /** To check whether a modulus is a prime takes the library up to 100 ms, for any unknown peer. */
  @Test
  void anRsaModulusIsNotChecked() throws Exception {
    BigInteger prime = BigInteger.probablePrime(1_024, new Random(1));
    SubjectPublicKeyInfo key =
        new SubjectPublicKeyInfo(
            new AlgorithmIdentifier(PKCSObjectIdentifiers.rsaEncryption, DERNull.INSTANCE),
            new RSAPublicKey(prime, BigInteger.valueOf(65_537)));

    assertFalse(Libp2pCertificate.hasKeyThatSigned(certificate(key), new byte[3], new byte[128]));
  }

  /** Checking a curve that somebody made up can take even longer. */
  @Test
  void onlyCurvesWithANameAreTaken() throws Exception {
    ECDomainParameters unnamed = new ECDomainParameters(ECNamedCurveTable.getByName("secp256r1"));
    byte[] certificate =
        certificate(
            SubjectPublicKeyInfoFactory.createSubjectPublicKeyInfo(
                new ECPublicKeyParameters(unnamed.getG(), unnamed)));

    assertThrows(
        MalformedMessageException.class,
        () -> Libp2pCertificate.hasKeyThatSigned(certificate, new byte[3], new byte[70]));
  }

  /** Returns as much of a certificate as is needed to find its key. */
  private static byte[] certificate(SubjectPublicKeyInfo key) throws IOException {
    ASN1EncodableVector fields = new ASN1EncodableVector();
    for (int i = 0; i < 6; i++) {
      fields.add(DERNull.INSTANCE);
    }
    fields.add(key);
    return new DERSequence(new DERSequence(fields)).getEncoded();
  }

  private static SecretKey key(int number) {
    byte[] seed = new byte[SecretKey.SIZE_BYTES];
    seed[0] = (byte) number;
    return new SecretKey(Bytes.wrap(seed));
  }
}
