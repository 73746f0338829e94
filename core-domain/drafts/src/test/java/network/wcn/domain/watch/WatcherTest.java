package network.wcn.domain.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import network.wcn.domain.Bytes;
import network.wcn.domain.draft.LoadedKey;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.map.MapHeader;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.KeySnapshot;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.WatchPoll;
import network.wcn.domain.operation.WatchReply;
import network.wcn.domain.operation.WatchReply.Status;
import network.wcn.domain.record.MapKey;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WatcherTest {
  private static final MapKey KEY = new MapKey(Namespace.SHARED, Bytes.utf8("key"));
  private static final List<Integer> REPLICAS = List.of(0, 1, 2);

  private final Watcher watcher = new Watcher(Namespace.SHARED);
  private final Map<Integer, Watcher.Call> polls = new TreeMap<>();
  private final Deque<Watcher.Call> reads = new ArrayDeque<>();
  private final List<WatchUpdate> events = new ArrayList<>();
  private long nowNanos;
  private long epoch;

  @BeforeEach
  void startAWatchWhoseFirstReadIsInFlight() {
    watcher.add(new Watch(KEY, /* includesMap= */ true), nowNanos);
    takeEffects();
    REPLICAS.forEach(replica -> reply(replica, Status.LISTENING));
  }

  private void takeEffects() {
    for (Watcher.Effect effect : watcher.takeEffects(nowNanos)) {
      switch (effect) {
        case Watcher.Report report -> events.add(report.event());
        case Watcher.Call call when call.operation() instanceof Operation.Poll poll ->
            polls.put(poll.poll().replica(), call);
        case Watcher.Call call -> reads.add(call);
      }
    }
  }

  private void reply(int replica, Status status, Long... changed) {
    WatchReply reply = new WatchReply(status, 7, 0, List.of(changed), epoch, REPLICAS);
    watcher.onAnswer(
        Objects.requireNonNull(polls.remove(replica)), new Answer.Polled(reply), nowNanos);
    takeEffects();
  }

  /** Answers the read in flight with an absent key, and returns the replicas that it could use. */
  private List<Integer> answerRead() {
    Watcher.Call read = reads.remove();
    watcher.onAnswer(
        read, new Answer.Snapshot(LoadedKey.guess(KEY, Optional.empty()).snapshot()), nowNanos);
    takeEffects();
    return ((Operation.ReadWatched) read.operation()).replicas();
  }

  /** Answers reads until none is due, with a map that is either too large for a read or absent. */
  private void answerReads(boolean isLarge, long stamp) {
    while (!reads.isEmpty()) {
      Watcher.Call read = reads.remove();
      boolean hasStamp = ((Operation.ReadWatched) read.operation()).selection().hasStamp();
      KeySnapshot snapshot =
          new KeySnapshot(
                  /* unixMillis= */ 0,
                  MapHeader.NONE,
                  List.of(Optional.empty()),
                  List.of(),
                  /* isWholeMap= */ !isLarge && !hasStamp)
              .withStamp(hasStamp ? stamp : 0);
      watcher.onAnswer(read, new Answer.Snapshot(snapshot), nowNanos);
      passSeconds(0);
    }
  }

  private void passSeconds(int seconds) {
    nowNanos += Duration.ofSeconds(seconds).toNanos();
    watcher.onTick(nowNanos);
    takeEffects();
  }

  @Test
  void aReportDuringAReadCausesOneMoreAndAnEqualStateIsNotRepeated() {
    REPLICAS.forEach(replica -> reply(replica, Status.LISTENING, WatchPoll.hashOf(KEY.key())));

    assertThat(reads).hasSize(1);
    assertEquals(REPLICAS, answerRead());
    assertEquals(REPLICAS, answerRead());
    assertThat(reads).isEmpty();
    assertThat(events).hasSize(1);
  }

  @Test
  void theKeyIsReadAgainWithoutAReplicaWhoseSessionIsLost() {
    assertEquals(REPLICAS, answerRead());

    reply(1, Status.LOST);

    assertEquals(List.of(0, 2), answerRead());
  }

  @Test
  void aReplicaThatStaysDownCausesNoFurtherReads() {
    reply(1, Status.LOST);
    assertEquals(REPLICAS, answerRead());
    assertEquals(List.of(0, 2), answerRead());

    passSeconds(1);
    reply(1, Status.LOST);

    assertThat(reads).isEmpty();
  }

  @Test
  void aNewEpochCausesOneReadEvenIfNodesDisagreeOnIt() {
    assertEquals(REPLICAS, answerRead());

    for (int replica : REPLICAS) {
      epoch = 1 - epoch;
      reply(replica, Status.LISTENING);
    }

    assertEquals(REPLICAS, answerRead());
    assertThat(reads).isEmpty();
  }

  @Test
  void aLargeMapWhoseFieldsExpireIsReportedAsAbsent() {
    answerReads(/* isLarge= */ true, /* stamp= */ 1);

    passSeconds(2);
    answerReads(/* isLarge= */ false, /* stamp= */ 3);

    assertThat(((WatchUpdate.State) events.getLast()).isAbsent()).isTrue();
  }

  @Test
  void anUnchangedLargeMapIsReportedOnceAndCheckedWithoutItsFields() {
    answerReads(/* isLarge= */ true, /* stamp= */ 1);

    passSeconds(2);

    assertThat(((Operation.ReadWatched) reads.element().operation()).selection().hasStamp())
        .isTrue();
    assertThat(events).hasSize(1);
  }

  @Test
  void silenceMakesTheWatchUnsureOnceAndAReadMakesItSureAgain() {
    assertEquals(REPLICAS, answerRead());

    passSeconds(3);
    passSeconds(3);
    passSeconds(3);
    assertEquals(List.of(), answerRead());

    assertEquals(
        List.of(
            events.getFirst(),
            new WatchUpdate.Unsure("the network has not answered in time"),
            events.getFirst()),
        events);
  }
}
