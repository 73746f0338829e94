package network.wcn.domain.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.StorageResponse;
import org.junit.jupiter.api.Test;

class ReadLatencyTest {
  private static final long MILLI = 1_000_000;
  private static final Operation.Read GET = new Operation.Get(Namespace.SHARED, Bytes.utf8("key"));

  private long millisAfterManyReads(ReplicaReply reply, long tookMillis, long roundTripMillis) {
    ReadLatency latency = new ReadLatency();
    for (int read = 0; read < 100; read++) {
      latency.add(GET, reply, tookMillis * MILLI, roundTripMillis * MILLI);
    }
    return Math.ceilDiv(latency.expectedNanos(roundTripMillis * MILLI), MILLI);
  }

  @Test
  void theAverageApproachesWhatReadsTake() {
    ReplicaReply found =
        new ReplicaReply.Answered(StorageResponse.of(new Answer.Found(Optional.empty())));

    assertEquals(40, millisAfterManyReads(found, 40, 10));
  }

  @Test
  void aFailureCountsAsHalfASecondAndTwoRoundTrips() {
    assertEquals(
        700, millisAfterManyReads(new ReplicaReply.Failed(ReplicaReply.Reason.BROKEN), 1, 100));
  }
}
