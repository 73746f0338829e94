package network.wcn.wire.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.map.DeadFields;
import network.wcn.domain.map.FieldFilter;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredField;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.KeyView;
import network.wcn.domain.replication.LogStatus;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.RequestTrailer;
import network.wcn.domain.replication.RequestTrailer.Detail;
import network.wcn.domain.replication.RequestTrailer.Log.Stage;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import org.junit.jupiter.api.Test;

/** Pins the bytes that coordinators and replicas exchange since release 0.9.0. */
class ReplicaTrailersTest {

  private static final Operation READ =
      new Operation.GetExp(new RecordKey.Single(Namespace.SHARED, Bytes.utf8("k")));
  private static final Answer NOTHING = new Answer.Expires(Optional.empty());
  private static final RecordVersion FIVE = new RecordVersion(5);
  private static final Bytes NAME = Bytes.utf8("f");

  /**
   * Its bytes are 01 09 07 05: a value, its expiration, and the versions of the TTL and the value.
   */
  private static final RecordHeader RENEWED =
      new RecordHeader(PayloadKind.VALUE, FIVE, new Expiration(9), new RecordVersion(7));

  private static Bytes trailer(String body) {
    String hex = body.replace(" ", "");
    return Bytes.fromHex("f757434e01%02x%s".formatted(hex.length() / 2, hex));
  }

  private static void assertRequest(String body, RequestTrailer trailer) {
    var request = new StorageRequest(READ, OptionalLong.empty(), Optional.of(trailer));
    Bytes bytes = StorageCodec.encodeRequest(StorageRequest.ofClient(READ)).concat(trailer(body));

    assertEquals(bytes.toHex(), StorageCodec.encodeRequest(request).toHex());
    assertEquals(request, StorageCodec.decodeRequest(StorageMethod.GET_EXP, bytes));
  }

  private static StorageResponse responseWith(ReplicaMetadata metadata) {
    return new StorageResponse.Succeeded(NOTHING, Optional.of(metadata));
  }

  private static void assertResponse(String body, ReplicaMetadata metadata) {
    Bytes bytes = Bytes.fromHex("0000").concat(trailer(body));

    assertEquals(bytes.toHex(), StorageCodec.encodeResponse(responseWith(metadata)).toHex());
    assertEquals(responseWith(metadata), StorageCodec.decodeResponse(StorageMethod.GET_EXP, bytes));
  }

  @Test
  void aRecordEndsWithTheClockOfItsReplica() {
    assertResponse(
        "00 02 01090705 00 00 2a",
        new ReplicaMetadata.OfRecord(Optional.of(RENEWED), Optional.empty(), Optional.empty(), 42));
    assertResponse(
        "00 00 00 2a",
        new ReplicaMetadata.OfRecord(Optional.empty(), Optional.empty(), Optional.empty(), 42));
  }

  @Test
  void aRecordOfRelease080HasNoClock() {
    Bytes bytes = Bytes.fromHex("0000").concat(trailer("00 02 01090705 00"));

    assertEquals(
        responseWith(new ReplicaMetadata.OfRecord(Optional.of(RENEWED), Optional.empty())),
        StorageCodec.decodeResponse(StorageMethod.GET_EXP, bytes));
  }

  @Test
  void aPageHasADigestOfItsLiveAndItsDeadFields() {
    assertRequest(
        "09 02 01 00 012a",
        new RequestTrailer.Page(
            Detail.DIGEST, /* isCount= */ true, /* listsDead= */ false, OptionalLong.of(42)));
    assertResponse(
        "0c 02 03 010166 04010608 01 0166 01090705 00 0a",
        new ReplicaMetadata.OfPage(
            2,
            3,
            Optional.of(NAME),
            new DeadFields(4, Map.of(6L, 8L)),
            List.of(new StoredField(NAME, RENEWED)),
            10));
  }

  @Test
  void aPromiseHasTheLogAViewAndAClock() {
    var status = new LogStatus(FIVE, LogStatus.Holds.SOME, 3);
    var view =
        new KeyView(
            Optional.empty(),
            List.of(Optional.of(new StoredRecord(RENEWED, Bytes.utf8("v")))),
            List.of(),
            KeyView.End.END_OF_MAP,
            DeadFields.NONE,
            /* hasExpiredFields= */ true,
            6);
    String statusHex = "05 01 03";
    String viewHex = "00 01 01 01090705 00 0176 00 01 0000 01 06";
    var promise =
        new ReplicaMetadata.Promise(
            status,
            Optional.of(Bytes.fromHex("ab")),
            Optional.of(view),
            new RecordVersion(8),
            new RecordVersion(9),
            42);

    assertRequest("0a 05 01 2a", new RequestTrailer.View(FIVE, Detail.HEADERS, 42));
    assertResponse(
        "0e 00 01 01" + statusHex + "0101ab 01" + viewHex + "08 09 2a",
        new ReplicaMetadata.Vote(RecordVersion.NONE, /* isComplete= */ true, Optional.of(promise)));
    assertResponse("0d" + viewHex + statusHex + "2a", new ReplicaMetadata.OfKey(view, status, 42));
  }

  @Test
  void aLogIsSentWithItsStage() {
    Bytes log = Bytes.fromHex("ab");

    assertRequest("0b 05 01ab 00", new RequestTrailer.Log(FIVE, log, Stage.PROPOSED));
    assertRequest("0b 05 01ab 01", new RequestTrailer.Log(FIVE, log, Stage.COMPLETES_QUORUM));
    assertRequest("0b 05 01ab 02", new RequestTrailer.Log(FIVE, log, Stage.CHOSEN));
  }

  @Test
  void anOnlyReplicaIsToldTheModeOfItsNetwork() {
    assertRequest("0c 01", new RequestTrailer.Decide(/* isNative= */ true));
  }

  @Test
  void aScanOfFieldsHasAFilterAndACursor() {
    assertRequest(
        "0d 01 05 010166",
        new RequestTrailer.FieldScan(new FieldFilter.UpTo(FIVE), Optional.of(NAME)));
  }
}
