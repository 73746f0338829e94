package network.wcn.domain.replication.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.draft.KeyDraft;
import network.wcn.domain.draft.Wanted;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Answer.Decided.Outcome;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Turn;
import network.wcn.domain.operation.UpdateId;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.quorum.ReadPlan;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Clients race for a lock on three replicas. One replica promises to the loser before it stores the
 * winner's commit, and the other promises afterwards but has missed that commit.
 */
class EarlyPromiseTest {
  private static final int CLIENT_SPACING_MICROS = 1_000;

  private final ReplicatedMap hash = new ReplicatedMap();

  EarlyPromiseTest() {
    hash.replicas.replicaCount = 3;
  }

  /** A log keeps a small value after its commit, and drops a large one. */
  @ParameterizedTest
  @ValueSource(ints = {2_048, 2_049})
  void aLockHasOneHolderAlthoughItsLogHasDroppedTheValue(int valueBytes) {
    Update winner = new Update(1, setIfAbsent("lock", valueBytes), List.of(0, 1, 2));
    Update loser = new Update(2, setIfAbsent("lock", 1), List.of(0, 2, 1));

    winner.deliverTo(0, 1, 0); // Two promises, and the first accept.
    loser.deliverTo(0);
    winner.deliverTo(1, 0); // The accept that also commits, and the commit.
    winner.loseFirstTo(2);
    winner.finish();
    loser.finish();

    assertThat(winner.outcome()).isEqualTo(Outcome.APPLIED);
    assertThat(loser.outcome()).isEqualTo(Outcome.CONFLICT);
  }

  @Test
  void aLockHasOneHolderAlthoughAConflictHasReplacedItsLog() {
    KeyDraft outdated = setIfAbsent("other", 1);
    assertThat(hash.store(outdated)).isTrue();
    Update winner = new Update(2, setIfAbsent("lock", 1), List.of(0, 1, 2));
    Update bystander = new Update(3, outdated, List.of(1, 2, 0));
    Update loser = new Update(4, setIfAbsent("lock", 2), List.of(0, 2, 1));

    winner.deliverTo(0, 1, 0);
    loser.deliverTo(0);
    winner.deliverTo(1, 0);
    winner.loseFirstTo(2);
    bystander.deliverTo(1, 2, 1); // It proposes the winner's log again.
    bystander.loseFirstTo(2);
    bystander.deliverTo(0, 2, 1); // Replica 0 rejects it, and the others accept it.
    bystander.loseFirstTo(2); // The commit.
    bystander.finish();
    loser.finish();

    assertThat(winner.outcome()).isEqualTo(Outcome.APPLIED);
    assertThat(loser.outcome()).isEqualTo(Outcome.CONFLICT);
  }

  private KeyDraft setIfAbsent(String name, int valueBytes) {
    return hash.draft(
        Wanted.NOTHING,
        map -> {
          assertThat(map.field(name).exists()).isFalse();
          map.field(name).set(Bytes.wrap(new byte[valueBytes]), Expiration.NEVER);
        });
  }

  /** An update whose requests wait until the test delivers them. A later client outbids it. */
  private final class Update {
    private final Coordination coordination;
    private final List<CoordinatorEffect.Ask> waiting = new ArrayList<>();
    private Optional<StorageResponse> response = Optional.empty();

    Update(long client, KeyDraft draft, List<Integer> nearestFirst) {
      RecordVersion time =
          new RecordVersion(hash.clientTime().micros() + client * CLIENT_SPACING_MICROS);
      Operation.UpdateKey request =
          new Operation.UpdateKey(
              draft.result().condition(),
              draft.result().change(),
              new UpdateId(client, 1, time),
              new Turn(time, 0));
      coordination =
          KeyCoordination.updating(
              request,
              /* hasHeaderTtls= */ true,
              hash.replicas
                  .contextOf(request)
                  .withPlan(new ReadPlan(nearestFirst, 2, Duration.ofMillis(80))));
      take(coordination.begin());
    }

    /** Delivers the oldest waiting request to each of these replicas in turn. */
    void deliverTo(int... replicas) {
      for (int replica : replicas) {
        CoordinatorEffect.Ask ask = removeFirstTo(replica);
        StorageResponse reply = hash.replicas.serve(replica, ask.message());
        take(coordination.onReply(ask.call(), new ReplicaReply.Answered(reply)));
      }
    }

    void loseFirstTo(int replica) {
      ReplicaReply lost = new ReplicaReply.Failed(ReplicaReply.Reason.BROKEN);
      take(coordination.onReply(removeFirstTo(replica).call(), lost));
    }

    void finish() {
      while (!waiting.isEmpty()) {
        deliverTo(waiting.getFirst().replica());
      }
    }

    Outcome outcome() {
      return ((Answer.Decided) ((StorageResponse.Succeeded) response.orElseThrow()).answer())
          .outcome();
    }

    private CoordinatorEffect.Ask removeFirstTo(int replica) {
      CoordinatorEffect.Ask first =
          waiting.stream().filter(ask -> ask.replica() == replica).findFirst().orElseThrow();
      waiting.remove(first);
      return first;
    }

    private void take(List<CoordinatorEffect> effects) {
      for (CoordinatorEffect effect : effects) {
        switch (effect) {
          case CoordinatorEffect.Ask ask -> waiting.add(ask);
          case CoordinatorEffect.Answer(var answer) -> response = Optional.of(answer);
          case CoordinatorEffect.WakeAfter _ -> {}
        }
      }
    }
  }
}
