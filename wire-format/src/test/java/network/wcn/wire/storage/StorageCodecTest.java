package network.wcn.wire.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import network.wcn.domain.Bytes;
import network.wcn.domain.Payload;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.map.DeadFields;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredField;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.reads.PageLimits;
import network.wcn.wire.Arbitraries;
import org.junit.jupiter.api.Test;

class StorageCodecTest {
  private static final long SEED = 20_260_201L;
  private static final int FRAME_LIMIT_BYTES = 8 << 20;

  private final Arbitraries any = new Arbitraries(SEED);

  private static StorageRequest afterTheWire(StorageRequest request) {
    return StorageCodec.decodeRequest(
        StorageCodec.method(request.operation()), StorageCodec.encodeRequest(request));
  }

  @Test
  void everyRequestComesBack() {
    for (int i = 0; i < 5_000; i++) {
      StorageRequest request =
          new StorageRequest(
              any.operation(),
              any.coin() ? OptionalLong.of(any.u64()) : OptionalLong.empty(),
              any.optional(any::trailer));
      assertEquals(request, afterTheWire(request), "seed " + SEED + ", round " + i);
    }
  }

  @Test
  void everyResponseComesBack() {
    for (int i = 0; i < 5_000; i++) {
      ResponseCase response = anyResponse();
      Bytes payload = StorageCodec.encodeResponse(response.response());
      assertEquals(
          response.response(),
          StorageCodec.decodeResponse(StorageCodec.method(response.operation()), payload),
          "seed " + SEED + ", round " + i);
    }
  }

  private record ResponseCase(Operation operation, StorageResponse response) {}

  private ResponseCase anyResponse() {
    Operation operation = any.operation();
    if (any.below(8) == 0) {
      Refusal.Code code = any.oneOf(List.of(Refusal.Code.values()));
      Refusal refusal = new Refusal(code, any.optional(() -> "größer als " + any.u64()));
      return new ResponseCase(operation, StorageResponse.of(refusal));
    }
    return switch (operation) {
      case Operation.Get _ -> anyRecordResponse(operation);
      case Operation.GetExp _ ->
          succeeded(operation, new Answer.Expires(any.optional(any::expiration)), anyHidden());
      case Operation.HCard _ ->
          succeeded(operation, new Answer.Cardinality(any.u64()), any.metadataOfMap());
      case Operation.HScan _ ->
          succeeded(
              operation,
              new Answer.Page(new MapPage(any.list(6, any::entry), any.coin())),
              any.metadataOfMap());
      case Operation.Write _ -> succeeded(operation, Answer.Done.INSTANCE, anyHidden());
      case Operation.Extension other -> throw new IllegalArgumentException("unexpected: " + other);
    };
  }

  private ResponseCase succeeded(Operation operation, Answer answer, ReplicaMetadata metadata) {
    return new ResponseCase(
        operation, new StorageResponse.Succeeded(answer, any.optional(() -> metadata)));
  }

  private ReplicaMetadata anyHidden() {
    return any.coin()
        ? new ReplicaMetadata.OfRecord(Optional.empty(), Optional.empty())
        : new ReplicaMetadata.OfRecord(
            Optional.of(any.header()),
            any.optional(any::bytes),
            any.optional(any::storedHeader),
            any.u64());
  }

  private ResponseCase anyRecordResponse(Operation operation) {
    RecordHeader header = any.header();
    boolean live = header.kind() == PayloadKind.VALUE && any.coin();
    ReplicaMetadata metadata =
        live ? new ReplicaMetadata.OfRecord(Optional.of(header), Optional.empty()) : anyHidden();
    return succeeded(
        operation, new Answer.Found(live ? Optional.of(live(header)) : Optional.empty()), metadata);
  }

  private LiveRecord live(RecordHeader header) {
    return new LiveRecord(any.bytes(), header.expiration(), header.version());
  }

  @Test
  void aFullPageOfTheSmallestAndTheGreatestEntriesFitsIntoOneFrame() {
    PageLimits limits = PageLimits.DEFAULT;
    assertTrue(sizeOfPage(limits.maxEntries(), 16) <= FRAME_LIMIT_BYTES);
    assertTrue(sizeOfPage(4, limits.maxBytes() / 4) <= FRAME_LIMIT_BYTES);
  }

  /** Returns the size of a page of as many live and dead entries, all of it in the fields. */
  private int sizeOfPage(int count, int fieldSize) {
    List<MapEntry> entries = new ArrayList<>();
    List<StoredField> fields = new ArrayList<>();
    Expiration last = new Expiration(-1L);
    RecordVersion newest = new RecordVersion(-1L);
    RecordHeader dead =
        new RecordHeader(PayloadKind.TOMBSTONE, new RecordVersion(-2L), last, newest);
    Bytes field = any.bytes(fieldSize);
    for (int i = 0; i < count; i++) {
      entries.add(new MapEntry(field, new LiveRecord(Bytes.empty(), last, newest)));
      if (count > 4) {
        fields.add(new StoredField(Bytes.of((byte) i), dead));
      }
    }
    ReplicaMetadata metadata =
        new ReplicaMetadata.OfPage(count, -1L, Optional.of(field), DeadFields.NONE, fields, -1L);
    Answer page = new Answer.Page(new MapPage(entries, true));
    return StorageCodec.encodeResponse(new StorageResponse.Succeeded(page, Optional.of(metadata)))
        .size();
  }

  @Test
  void aStreamIsNoOperation() {
    assertThrows(
        IllegalArgumentException.class,
        () -> StorageCodec.decodeRequest(StorageMethod.READ_DATA, any.bytes(100)));
    assertThrows(
        IllegalArgumentException.class,
        () -> StorageCodec.decodeResponse(StorageMethod.WRITE_DATA, Bytes.fromHex("0000")));
  }

  @Test
  void aPayloadHasTheSameRequestInThisProcessAndOverTheNetwork() {
    for (int i = 0; i < 1_000; i++) {
      var request =
          new StorageRequest(
              any.operation(), OptionalLong.of(any.u64()), any.optional(any::trailer));
      Payload payload = StoragePayloads.withRun(StoragePayloads.of(request), i);
      for (Payload received : List.of(payload, payload.encoded())) {
        assertEquals(
            request,
            StoragePayloads.readRequest(StorageCodec.method(request.operation()), received));
        assertEquals(OptionalLong.of(i), StoragePayloads.runOf(received));
      }
    }
  }

  @Test
  void aPayloadHasTheSameResponseInThisProcessAndOverTheNetwork() {
    for (int i = 0; i < 1_000; i++) {
      ResponseCase sent = anyResponse();
      Payload payload = StoragePayloads.of(sent.response());
      for (Operation asked :
          List.of(
              sent.operation(),
              new Operation.Batch(List.of(sent.operation(), sent.operation()), 1, true))) {
        StorageResponse overNetwork = StoragePayloads.readResponse(asked, payload.encoded());
        assertEquals(overNetwork, StoragePayloads.readResponse(asked, payload));
      }
      assertTrue(payload.encoded().size() <= 2 * payload.size(), "round " + i);
    }
  }
}
