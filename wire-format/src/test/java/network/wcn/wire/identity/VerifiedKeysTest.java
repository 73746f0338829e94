package network.wcn.wire.identity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.verified.NamespaceOwner;
import network.wcn.domain.verified.SignedRecord;
import network.wcn.wire.Vectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class VerifiedKeysTest {
  private static final String FILE = "verified-records.json";
  private static final JsonNode VECTORS = Vectors.read(FILE);
  private static final SecretKey KEY = new SecretKey(Vectors.hex(VECTORS, "secret_key"));
  private static final NamespaceOwner OWNER =
      VerifiedKeys.ownerOf(KEY, new ClusterKey(Vectors.hex(VECTORS, "cluster_key")));

  static Stream<JsonNode> records() {
    return Vectors.cases(FILE, "records");
  }

  @Test
  void aKeyHasAnotherNamespaceInEachNetwork() {
    ClusterKey other = new ClusterKey(KEY.publicKey());

    assertEquals(Vectors.hex(VECTORS, "namespace"), OWNER.namespace().toBytes());
    assertTrue(OWNER.namespace().isVerified());
    assertNotEquals(OWNER.namespace(), VerifiedKeys.ownerOf(KEY, other).namespace());
  }

  private static Operation.Write writeOf(JsonNode vector) {
    MapKey map = new MapKey(OWNER.namespace(), Vectors.hex(vector, "key"));
    RecordKey key =
        Vectors.optionalHex(vector, "field")
            .<RecordKey>map(map::field)
            .orElse(new RecordKey.Single(map.namespace(), map.key()));
    RecordVersion version = new RecordVersion(vector.get("version").asLong());
    Expiration expiration = new Expiration(vector.get("expiration").asLong());
    return Vectors.optionalHex(vector, "value")
        .<Operation.Write>map(value -> new Operation.Set(key, value, expiration, version))
        .orElseGet(() -> new Operation.Del(key, version));
  }

  private static void assertSigned(JsonNode vector, SignedRecord signed) {
    Bytes envelope = Vectors.hex(vector, "envelope");

    assertEquals(envelope, signed.toWrite().value());
    assertEquals(
        Optional.of(signed.content()),
        SignedRecord.verify(signed.key(), signed.version(), envelope, VerifiedKeys.SIGNATURES)
            .map(SignedRecord::content));
  }

  @ParameterizedTest
  @MethodSource("records")
  void recordsAreSignedAsTheProtocolSays(JsonNode vector) {
    Operation.Write write = writeOf(vector);

    assertSigned(
        vector,
        write instanceof Operation.Set set ? OWNER.sign(set) : OWNER.sign((Operation.Del) write));
  }

  @Test
  void aBatchIsSignedAsTheProtocolSays() {
    List<JsonNode> batch = Vectors.cases(FILE, "batch").toList();

    List<SignedRecord> signed =
        OWNER.signTogether(batch.stream().map(VerifiedKeysTest::writeOf).toList());

    assertEquals(3, signed.size());
    for (int i = 0; i < batch.size(); i++) {
      assertSigned(batch.get(i), signed.get(i));
    }
  }
}
