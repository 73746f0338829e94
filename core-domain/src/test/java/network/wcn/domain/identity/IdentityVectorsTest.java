package network.wcn.domain.identity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.Vectors;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Checks that keys, IDs and namespaces are read, printed and refused as by the reference
 * implementation.
 */
@Tag("key-generation")
class IdentityVectorsTest {
  private final JsonNode vectors = Vectors.read("identity.json");

  @TestFactory
  Stream<DynamicTest> clusterKeyTexts() {
    return texts(
        "encryption_key_texts",
        ClusterKey::parse,
        (vector, key) -> {
          assertEquals(Vectors.bytes(vector.get("key")), key.secretBytes());
          assertEquals(vector.get("key").textValue(), key.secretText());
        });
  }

  @TestFactory
  Stream<DynamicTest> peerIdTexts() {
    return texts(
        "peer_id_texts",
        PeerId::parse,
        (vector, peer) -> {
          assertEquals(Vectors.bytes(vector.get("bytes")), peer.multihash());
          assertEquals(vector.get("text").textValue(), peer.toString());
        });
  }

  @TestFactory
  Stream<DynamicTest> operatorIdTexts() {
    return texts(
        "operator_id_texts",
        OperatorId::parse,
        (vector, operator) -> assertEquals(vector.get("printed").textValue(), operator.toString()));
  }

  @TestFactory
  Stream<DynamicTest> namespaceTexts() {
    return texts(
        "namespace_texts",
        Namespace::parse,
        (vector, namespace) -> {
          Bytes bytes = Vectors.bytes(vector.get("bytes"));
          assertEquals(bytes, namespace.toBytes());
          assertEquals(namespace, Namespace.fromBytes(bytes));
          assertEquals(vector.get("index").intValue(), namespace.index());
        });
  }

  private <T> Stream<DynamicTest> texts(
      String group, Function<String, T> parse, BiConsumer<JsonNode, T> check) {
    return Vectors.each(vectors.get(group))
        .map(vector ->
            DynamicTest.dynamicTest(
                vector.get("note").textValue(),
                () -> {
                  String text = vector.get("text").textValue();
                  if (vector.get("accepted").booleanValue()) {
                    check.accept(vector, parse.apply(text));
                  } else if (group.equals("encryption_key_texts") && text.endsWith("\n")) {
                    // Unlike the reference, we take a key as it comes out of a file.
                    assertEquals(parse.apply(text.strip()), parse.apply(text));
                  } else {
                    assertThrows(IllegalArgumentException.class, () -> parse.apply(text));
                  }
                }));
  }
}
