package network.wcn.domain.atomic.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import network.wcn.domain.draft.KeyDraft;
import network.wcn.domain.draft.Wanted;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.replication.coordination.ReplicatedMap;
import network.wcn.domain.replication.coordination.SteppedRequest;
import org.junit.jupiter.api.Test;

class StampTest {
  private static final List<Integer> REPLICAS = List.of(0, 1, 2);
  private static final Operation READ =
      new Operation.ReadKey(Wanted.STAMP.selectionOf(ReplicatedMap.KEY));

  private final ReplicatedMap hash = new ReplicatedMap();

  private static long stampIn(Answer answer) {
    return ((Answer.Snapshot) answer).snapshot().stamp();
  }

  @Test
  void aHashThatExpiresWhileItsStampIsReadDiffersFromOneThatHasNeverExisted() {
    hash.replicas.replicaCount = 3;
    long ofUnusedKey = stampIn(hash.answerOf(READ));
    hash.hset("field", Expiration.NEVER);
    KeyDraft withTtl = hash.draft(Wanted.NOTHING, map -> map.expire(hash.in(1)));
    SteppedRequest update = SteppedRequest.update(hash, 1, withTtl, REPLICAS);
    update.deliverTo(0, 1); // The promises.
    hash.replicas.now += 2;
    SteppedRequest read = SteppedRequest.of(hash, READ, REPLICAS);

    read.deliverTo(0, 1);
    update.finish();
    read.finishWithRetries();

    assertThat(stampIn(read.answer())).isNotEqualTo(ofUnusedKey);
  }
}
