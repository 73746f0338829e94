package network.wcn.wire.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Answer.Decided.Outcome;
import network.wcn.domain.operation.Condition;
import network.wcn.domain.operation.CountedTtls;
import network.wcn.domain.operation.ListedKey;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Turn;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.record.TimeToLive;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.RequestTrailer;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import org.junit.jupiter.api.Test;

/** The bytes are written from docs/internals/protocol.md. */
class ExtensionCodecTest {
  private static final RecordKey KEY = new RecordKey.Single(Namespace.SHARED, Bytes.utf8("k"));
  private static final RecordVersion FIVE = new RecordVersion(5);

  private static String trailer(String body) {
    String hex = body.replace(" ", "");
    return "f757434e01%02x%s".formatted(hex.length() / 2, hex);
  }

  private static void assertRequest(String body, Operation operation, RequestTrailer... trailer) {
    StorageRequest request =
        new StorageRequest(operation, OptionalLong.empty(), Stream.of(trailer).findAny());
    Bytes bytes =
        StorageCodec.encodeRequest(StorageRequest.ofClient(new Operation.GetExp(KEY)))
            .concat(Bytes.fromHex(trailer(body)));
    assertEquals(StorageMethod.GET_EXP, StorageCodec.method(operation));
    assertEquals(bytes.toHex(), StorageCodec.encodeRequest(request).toHex());
    assertEquals(request, StorageCodec.decodeRequest(StorageMethod.GET_EXP, bytes));
  }

  private static void assertResponse(String body, Answer answer, ReplicaMetadata... metadata) {
    StorageResponse response = new StorageResponse.Succeeded(answer, Stream.of(metadata).findAny());
    assertEquals("0000" + trailer(body), StorageCodec.encodeResponse(response).toHex());
    assertEquals(
        response,
        StorageCodec.decodeResponse(StorageMethod.GET_EXP, Bytes.fromHex("0000" + trailer(body))));
  }

  @Test
  void requestsAreAPlainReadToWhoKnowsNoTrailer() {
    assertRequest(
        "04 05 01 0176 06 00 00 07 00",
        new Operation.Conditional(
            new Operation.Set(KEY, Bytes.utf8("v"), new Expiration(6), FIVE), Condition.ABSENT, 7));
    assertRequest(
        "04 05 00 04 010168 07 00",
        new Operation.Conditional(
            new Operation.Del(KEY, FIVE),
            new Condition(new RecordVersion(4), Optional.of(Bytes.utf8("h"))),
            7));
    assertRequest(
        "05 02 03 01 00010900",
        new Operation.ListKeys(Namespace.SHARED, KEY.key(), new ShardId(2), 3),
        new RequestTrailer.Read(RequestTrailer.Detail.HEADERS, 9, RequestTrailer.Scope.ALL));
    assertRequest(
        "03 00",
        new Operation.GetExp(KEY),
        new RequestTrailer.Write(/* allowsLongLifetime= */ true, RecordVersion.NONE));
    assertRequest(
        "08 05",
        new Operation.GetExp(KEY),
        new RequestTrailer.Write(/* allowsLongLifetime= */ false, FIVE));
  }

  @Test
  void answersFollowAnAbsentExpiration() {
    assertResponse("05 00 05", new Answer.Decided(Outcome.APPLIED, FIVE));
    assertResponse("05 00 05 09", new Answer.Decided(Outcome.APPLIED, FIVE, 9));
    assertResponse("05 01 00", Answer.Decided.CONFLICT);
    assertResponse(
        "06 01 016b0109 808004",
        new Answer.Keys(List.of(new ListedKey(KEY.key(), true, 9)), ShardId.COUNT));
    assertResponse(
        "0e 05 01 00",
        new Answer.Expires(Optional.empty()),
        new ReplicaMetadata.Vote(FIVE, true, Optional.empty()));
  }

  @Test
  void theTimeTellsALimitOnlyIfItIsNotThirtyDays() {
    Bytes unlimited = Bytes.fromHex("0105ffffffffffffffff7f");
    assertEquals(unlimited, TimeCodec.encode(OptionalLong.of(5), TimeToLive.UNLIMITED));
    assertEquals(TimeToLive.UNLIMITED, TimeCodec.decodeMaxTtl(unlimited));
    assertEquals(TimeToLive.MAX, TimeCodec.decodeMaxTtl(Bytes.fromHex("0105")));
  }

  private static final Operation.Set EXACT =
      new Operation.Set(KEY, Bytes.utf8("v"), Expiration.ofUnixMillis(5_009), FIVE);
  private static final Operation.Set ROUNDED =
      new Operation.Set(KEY, Bytes.utf8("v"), new Expiration(6), FIVE);

  /** Encodes it twice, because equality ignores details. */
  private static void assertExtends(Operation known, String more, Operation operation) {
    String hex =
        StorageCodec.encodeRequest(StorageRequest.ofClient(known)).toHex() + more.replace(" ", "");
    StorageRequest decoded =
        StorageCodec.decodeRequest(StorageCodec.method(known), Bytes.fromHex(hex));
    assertEquals(hex, StorageCodec.encodeRequest(StorageRequest.ofClient(operation)).toHex());
    assertEquals(hex, StorageCodec.encodeRequest(decoded).toHex());
  }

  @Test
  void detailsHintsAndBatchesFollowWhatOlderNodesRead() {
    assertExtends(ROUNDED, "f757434e02 01 09", EXACT);
    assertExtends(
        new Operation.Conditional(ROUNDED, Condition.ABSENT, 7),
        "f757434e02 01 09 f757434e03 03 05 08 04",
        new Operation.Update(EXACT, Condition.ABSENT, 7, new Turn(FIVE, 8), 4));
    assertExtends(
        new Operation.Conditional(ROUNDED, Condition.ABSENT, 7),
        "f757434e02 01 09 f757434e03 07 05 08 04 01 9127 03",
        new Operation.Update(
            EXACT,
            Condition.ABSENT,
            7,
            new Turn(FIVE, 8),
            4,
            new CountedTtls(new TreeMap<>(Map.of(5_009L, 3L)))));
    assertExtends(
        new Operation.Get(KEY),
        "f757434e04 27 01 01 01 01 22"
            + Namespace.SHARED.toBytes().toHex()
            + "016b 0176 06 05 f757434e02 01 09",
        new Operation.Batch(List.of(new Operation.Get(KEY), EXACT), 1, true));
  }

  @Test
  void aPlainResponseAnswersTheFirstPartOfABatch() {
    var batch = new Operation.Batch(List.of(EXACT, new Operation.GetExp(KEY)), 1, false);
    Bytes whole = Bytes.fromHex("00" + "f757434e040b" + "01" + "09" + "0106" + "f757434e020109");

    assertEquals(
        StorageResponse.of(new Answer.Batch(List.of(Answer.Done.INSTANCE))),
        StorageCodec.decodeResponse(batch, whole.slice(0, 1)));
    assertEquals(whole, StorageCodec.encodeResponse(StorageCodec.decodeResponse(batch, whole)));
  }

  @Test
  void repairsTransfersAndBackupsKeepTheMillisecond() {
    StoredRecord record = EXACT.incoming().orElseThrow();
    Bytes repair =
        StorageCodec.encodeRequest(
            new StorageRequest(
                EXACT,
                OptionalLong.empty(),
                Optional.of(new RequestTrailer.Repair(record.header()))));
    DataItem.Frame frame = DataItem.Frame.of(KEY, record);

    assertEquals("01017606010500" + "f709", frame.value().toHex());
    for (Optional<StoredRecord> copy :
        List.of(frame.record(), StorageCodec.decodeRequest(StorageMethod.SET, repair).incoming())) {
      assertEquals(5_009, copy.orElseThrow().header().expiration().unixMillis());
    }
  }
}
