package network.wcn.domain.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import network.wcn.domain.Bytes;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Refusal;
import org.junit.jupiter.api.Test;

class ReplicaReplyTest {
  @Test
  void onlyAnAcknowledgementSaysThatAWriteWasTaken() {
    assertTrue(new ReplicaReply.Answered(StorageResponse.of(Answer.Done.INSTANCE)).isDone());
    assertFalse(new ReplicaReply.Answered(StorageResponse.of(new Answer.Cardinality(0))).isDone());
    assertFalse(new ReplicaReply.Answered(StorageResponse.of(Refusal.internal())).isDone());
    assertFalse(new ReplicaReply.Failed(ReplicaReply.Reason.TIMED_OUT).isDone());
  }

  @Test
  void aRefusalIsAResponse() {
    assertEquals(
        new StorageResponse.Refused(Refusal.internal()), StorageResponse.of(Refusal.internal()));
  }

  @Test
  void aPayloadIsComparedByItsXxh3() {
    assertEquals("2d06800538d394c2", ReplicaMetadata.hash(Bytes.empty()).toHex());
  }
}
