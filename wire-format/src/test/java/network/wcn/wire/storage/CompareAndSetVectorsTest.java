package network.wcn.wire.storage;

import static network.wcn.wire.storage.RecordedReplicas.NOW;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Condition;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Turn;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.wire.Vectors;
import network.wcn.wire.storage.RecordedReplicas.Call;
import org.junit.jupiter.api.Test;

/** Checks that a client exchanges the same bytes with a node as in release 0.6.0. */
class CompareAndSetVectorsTest {
  private static final JsonNode CASES = Vectors.read("compare-and-set.json").required("cases");
  private static final Namespace NAMESPACE = Namespace.parse("0x" + "11".repeat(20) + "/7");
  private static final RecordKey KEY = new RecordKey.Single(NAMESPACE, Bytes.utf8("key"));
  private static final RecordKey FIELD =
      new RecordKey.Field(NAMESPACE, Bytes.utf8("key"), Bytes.utf8("field"));
  private static final Expiration LATER = new Expiration(NOW + 3_600);
  private static final Operation CREATE =
      new Operation.Conditional(set(KEY, "one", 0), Condition.ABSENT, 7);

  /** What {@link #CREATE} writes: its version is five minutes before the request. */
  private static final Condition IS_ONE =
      new Condition(version(-300_000_000), Optional.of(ReplicaMetadata.hash(Bytes.utf8("one"))));

  private static final Operation CREATE_AGAIN =
      new Operation.Conditional(set(KEY, "two", 10), Condition.ABSENT, 8);
  private static final Operation UPDATE =
      new Operation.Update(
          new Operation.Set(
              KEY, Bytes.utf8("two"), Expiration.ofUnixMillis(NOW * 1_000 + 60_250), version(10)),
          IS_ONE,
          8,
          new Turn(version(5), 40),
          7);

  private final RecordedReplicas three = new RecordedReplicas(3);
  private final RecordedReplicas single = new RecordedReplicas(1);

  private static RecordVersion version(int micros) {
    return new RecordVersion(NOW * 1_000_000 + micros);
  }

  private static Operation.Set set(RecordKey key, String value, int micros) {
    return new Operation.Set(key, Bytes.utf8(value), LATER, version(micros));
  }

  private static Call callOf(JsonNode call) {
    return new Call(
        call.required("method").asInt(),
        call.required("request").asText(),
        call.required("response").asText());
  }

  private static void assertClientCall(String name, List<Call> actual) {
    Call recorded = callOf(CASES.required(name).required("calls").get(0));
    assertEquals(recorded.method(), actual.getFirst().method(), name);
    assertEquals(recorded.request(), actual.getFirst().request(), name);
    assertEquals(withoutVersion(recorded), withoutVersion(actual.getFirst()), name);
  }

  /** Releases choose different versions for a write. */
  private static Object withoutVersion(Call call) {
    StorageResponse response =
        StorageCodec.decodeResponse(StorageMethod.GET_EXP, Bytes.fromHex(call.response()));
    return response instanceof StorageResponse.Succeeded(Answer.Decided decided, _)
        ? decided.outcome()
        : response;
  }

  @Test
  void aRecordIsCreatedAndDeleted() {
    assertClientCall("create", three.run(CREATE));
    assertClientCall(
        "delete",
        three.run(new Operation.Conditional(new Operation.Del(KEY, version(10)), IS_ONE, 8)));
  }

  @Test
  void aConflict() {
    assertClientCall("create", three.run(CREATE));
    assertClientCall("conflict", three.run(CREATE_AGAIN));
  }

  @Test
  void anUpdateWithAMillisecond() {
    assertClientCall("create", three.run(CREATE));
    assertClientCall("update", three.run(UPDATE));
  }

  @Test
  void anUpdateThatLoses() {
    assertClientCall("create", three.run(CREATE));
    assertClientCall(
        "lost_update",
        three.run(
            new Operation.Update(
                set(KEY, "two", 10), Condition.ABSENT, 8, new Turn(version(5), 40), 0)));
  }

  @Test
  void aFieldUsesTheMethodsOfMaps() {
    assertClientCall(
        "field", three.run(new Operation.Conditional(set(FIELD, "one", 0), Condition.ABSENT, 7)));
  }

  @Test
  void aKeyWithAMapIsInUse() {
    Operation ifUnused = new Operation.Conditional(set(KEY, "one", 0), Condition.UNUSED, 7);
    RecordedReplicas withMap = new RecordedReplicas(3);
    withMap.store(FIELD, StoredRecord.value(Bytes.utf8("one"), LATER, version(-10)));

    assertClientCall("no_map", three.run(ifUnused));
    assertClientCall("map", withMap.run(ifUnused));
  }

  @Test
  void aRejectedPrepareIsRepeated() {
    three.promise(new MapKey(NAMESPACE, KEY.key()), version(100));

    assertClientCall("rejected_prepare", three.run(CREATE));
  }

  @Test
  void aRejectedAcceptIsRepeated() {
    three.rival = Optional.of(version(100));

    assertClientCall("rejected_accept", three.run(CREATE));
  }

  @Test
  void anIncompleteReplicaIsPassedOver() {
    three.isIncomplete = true;

    assertClientCall("incomplete", three.run(CREATE));
  }

  @Test
  void theOnlyReplicaDecidesAlone() {
    assertClientCall("local_create", single.run(CREATE));
    assertClientCall("local_update", single.run(UPDATE));
  }

  @Test
  void theOnlyReplicaReportsAConflict() {
    assertClientCall("local_create", single.run(CREATE));
    assertClientCall("local_conflict", single.run(CREATE_AGAIN));
  }

  @Test
  void aDeclinedDecisionIsFollowedByABallot() {
    single.isIncomplete = true;

    assertClientCall("local_declined", single.run(CREATE));
  }

  /** Its promise would be for a log that this release does not read. */
  @Test
  void aBallotOfTheRecordLogGetsNoVote() {
    Call prepare = callOf(CASES.required("create").required("calls").get(1));
    StorageRequest request =
        StorageCodec.decodeRequest(StorageMethod.GET_EXP, Bytes.fromHex(prepare.request()));

    assertEquals(StorageResponse.of(new Answer.Expires(Optional.empty())), three.serve(0, request));
  }
}
