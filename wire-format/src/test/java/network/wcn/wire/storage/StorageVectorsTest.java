package network.wcn.wire.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.Vectors;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Checks that recorded messages of the storage API are read and written as by the reference
 * implementation.
 */
class StorageVectorsTest {
  private static final String FILE = "storage-rpc.json";

  @TestFactory
  Stream<DynamicTest> everyMessageReadsAndWritesAsInTheReference() {
    return Vectors.cases(FILE, "encodings")
        .map(vector ->
            DynamicTest.dynamicTest(
                vector.get("type").textValue(),
                () -> {
                  StorageMessages.Kind kind = StorageMessages.kind(vector.get("type").textValue());
                  Bytes payload = Vectors.hex(vector, "hex");
                  Object expected = kind.expected().apply(vector.get("fields"));
                  assertEquals(expected, kind.decode().apply(payload));
                  // Codes outside of the protocol are understood, but not ours to write.
                  if (!StorageMessages.hasUnknownCode(vector)) {
                    assertEquals(payload, kind.encode().apply(expected));
                  }
                }));
  }

  @TestFactory
  Stream<DynamicTest> oddPayloadsAreTakenOrRefusedAsInTheReference() {
    return Vectors.cases(FILE, "decoding")
        .map(vector ->
            DynamicTest.dynamicTest(
                vector.get("type").textValue() + ": " + vector.get("note").textValue(),
                () -> check(vector)));
  }

  private static void check(JsonNode vector) {
    StorageMessages.Kind kind = StorageMessages.kind(vector.get("type").textValue());
    Bytes payload = Vectors.hex(vector, "hex");
    if (vector.get("accepted").booleanValue()) {
      assertEquals(kind.expected().apply(vector.get("fields")), kind.decode().apply(payload));
    } else {
      assertThrows(MalformedMessageException.class, () -> kind.decode().apply(payload));
    }
  }

  @Test
  void callsHaveTheIdsOfTheReference() {
    JsonNode ids = Vectors.read(FILE).get("rpc_ids");
    assertEquals(ids.size() + 2, Api.COORDINATOR.methods().size(), "PresentToken and GetTime");
    ids.properties()
        .forEach(id ->
            assertEquals(
                id.getKey().replace("_", ""),
                Api.REPLICA
                    .method(id.getValue().intValue())
                    .orElseThrow()
                    .name()
                    .toLowerCase(Locale.ROOT)));
    Vectors.cases(FILE, "unknown_rpc_ids")
        .map(id -> Api.COORDINATOR.method(id.get("id").intValue()))
        .forEach(
            ours -> assertTrue(ours.isEmpty() || ours.get().equals(StorageMethod.PRESENT_TOKEN)));
  }

  @Test
  void shardsAreSelectedBehindWhatTheReferenceReads() {
    ReadDataRequest all = new ReadDataRequest(1, 1L << 60, 3);
    ShardSet some = ShardSet.ALL.filter(shard -> shard.index() % 7 == 0);
    ReadDataRequest selective = new ReadDataRequest(1, 1L << 60, 3, Optional.of(some));

    Bytes encoded = DataTransferCodec.encodeRequest(selective);

    assertTrue(encoded.startsWith(DataTransferCodec.encodeRequest(all)));
    assertEquals(selective, DataTransferCodec.decodeRequest(encoded));
    ReadDataMessage yes = new ReadDataMessage.Accepted(true);
    assertEquals(yes, DataTransferCodec.decodeMessage(DataTransferCodec.encodeMessage(yes)));
  }

  @Test
  void oneByteBehindTheShardsAsksForThemEvenIfTheyAreIncomplete() {
    ReadDataRequest request = new ReadDataRequest(1, 2, 3, Optional.of(ShardSet.ALL), true);
    Bytes encoded = Bytes.fromHex("010203" + "f757434e01" + "8140" + "ff".repeat(8_192) + "01");

    assertEquals(encoded, DataTransferCodec.encodeRequest(request));
    assertEquals(request, DataTransferCodec.decodeRequest(encoded));
  }

  @Test
  void everyOperationNamesTheCallThatReadsIt() {
    long checked =
        Vectors.cases(FILE, "encodings")
            .filter(v -> v.get("type").textValue().endsWith(".request"))
            .filter(v -> !v.get("type").textValue().startsWith("read_data"))
            .peek(vector -> {
              String name = vector.get("type").textValue().replace(".request", "");
              Operation operation = StorageMessages.request(name, vector.get("fields")).operation();
              assertEquals(StorageMessages.method(name), StorageCodec.method(operation));
            })
            .count();
    assertTrue(checked > 80, "checked " + checked);
  }

  @Test
  void aRangeThatEndsBeforeItStartsIsEmptyAndNoError() {
    ReadDataRequest request = DataTransferCodec.decodeRequest(Bytes.fromHex("050400"));
    assertTrue(request.isEmpty());
    assertFalse(new ReadDataRequest(5, 5, 0).isEmpty());
    assertFalse(new ReadDataRequest(0, -1L, 0).isEmpty());
  }

  @Test
  void aRequestWithoutTrailerHasNone() {
    Bytes payload = Bytes.fromHex("b9b115f7e998daf88f5fced472e8068b2f8535bd070361626301ac02");
    StorageRequest request = StorageCodec.decodeRequest(StorageMessages.method("get"), payload);
    assertTrue(request.trailer().isEmpty());
  }
}
