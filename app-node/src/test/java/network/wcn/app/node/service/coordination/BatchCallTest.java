package network.wcn.app.node.service.coordination;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.port.rpc.InboundCall;
import network.wcn.port.time.Deadline;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.storage.StorageCodec;
import org.junit.jupiter.api.Test;

class BatchCallTest {
  private static final Operation GET = new Operation.Get(Namespace.SHARED, Bytes.utf8("k"));
  private static final StorageResponse ABSENT =
      StorageResponse.of(new Answer.Found(Optional.empty()));
  private static final StorageResponse THROTTLED =
      StorageResponse.of(Refusal.throttled("slow down"));

  private int startedCount;
  private int releasedCount;

  private static StorageResponse found(int size) {
    return StorageResponse.of(
        new Answer.Found(
            Optional.of(
                new LiveRecord(
                    Bytes.wrap(new byte[size]), Expiration.NEVER, new RecordVersion(1)))));
  }

  /** Runs two stages of two parts, and returns how many parts the client finds answered. */
  private int answeredCount(boolean stopsIfFound, StorageResponse... responses) {
    var batch = new Operation.Batch(Collections.nCopies(4, GET), 2, stopsIfFound);
    Call call =
        new Call(
            SecretKey.random().peerId(),
            StorageMethod.GET,
            Bytes.empty(),
            new Deadline(0),
            new ArrayList<>());
    new BatchCall(
            call,
            batch,
            (part, _) ->
                part.answer(
                    StorageCodec.encodeResponse(responses[startedCount++]), () -> releasedCount++))
        .runStage();

    assertEquals(
        List.of(1, responses.length, responses.length),
        List.of(call.sent.size(), startedCount, releasedCount));
    return StorageCodec.decodeResponse(batch, call.sent.getFirst())
            instanceof StorageResponse.Succeeded(Answer.Batch(var answers), _)
        ? answers.size()
        : 0;
  }

  @Test
  void aMissRunsBothStages() {
    assertEquals(4, answeredCount(true, ABSENT, found(1), ABSENT, ABSENT));
  }

  @Test
  void aHitSkipsTheSecondStage() {
    assertEquals(2, answeredCount(true, found(1), ABSENT));
  }

  @Test
  void aRefusedFirstPartRefusesTheBatch() {
    assertEquals(0, answeredCount(false, THROTTLED, ABSENT));
  }

  @Test
  void aLaterRefusalLeavesTheRestToTheClient() {
    assertEquals(1, answeredCount(false, ABSENT, THROTTLED));
  }

  @Test
  void aResponseEndsBeforeThePartThatDoesNotFit() {
    assertEquals(2, answeredCount(false, found(200_000), ABSENT, found(200_000), ABSENT));
  }

  private record Call(
      PeerId peer, RpcMethod method, Bytes request, Deadline deadline, List<Bytes> sent)
      implements InboundCall {
    @Override
    public void answer(Bytes response) {
      sent.add(response);
    }

    @Override
    public void fail() {
      throw new AssertionError("the call has no answer");
    }
  }
}
