package network.wcn.relay.rules;

import static network.wcn.relay.rules.Examples.APP;
import static network.wcn.relay.rules.Examples.OTHER_TOPIC;
import static network.wcn.relay.rules.Examples.SECOND;
import static network.wcn.relay.rules.Examples.TOPIC;
import static network.wcn.relay.rules.Examples.WALLET;
import static network.wcn.relay.rules.Examples.message;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OutboxTest {
  private static final long START = 1_000 * SECOND;
  private static final Message FIRST = message("first", START);
  private static final Message SECOND_MESSAGE = message("second", START + 1);
  private static final Message ELSEWHERE = message(OTHER_TOPIC, APP, "elsewhere", START);

  private final Outbox outbox = new Outbox();
  private long now = START;

  private static List<Message> messages(int count) {
    return IntStream.range(0, count).mapToObj(n -> message("m" + n, START)).toList();
  }

  private void read(Message... waiting) {
    outbox.offerAll(waiting[0].topic(), List.of(waiting), now);
  }

  private List<Message> pushAll() {
    List<Message> pushed = new ArrayList<>();
    for (List<Message> batch = outbox.nextBatch(Set.of());
        !batch.isEmpty();
        batch = outbox.nextBatch(Set.of())) {
      batch.stream().filter(message -> outbox.markPushed(message, now)).forEach(pushed::add);
    }
    return pushed;
  }

  private Optional<Message> acknowledge(Message message) {
    return outbox.acknowledge(message.id().pushId(), now);
  }

  @Test
  void atMost256PushesWaitForTheirAcknowledgement() {
    List<Message> waiting = messages(300);
    outbox.offerAll(TOPIC, waiting, now);
    assertEquals(waiting.subList(0, 256), pushAll());

    assertTrue(outbox.offer(new WakeUp(WALLET, FIRST, Optional.empty())));
    assertEquals(List.of(), pushAll());
  }

  @Test
  void whatDidNotFitIsReadAgainWhenHalfOfTheRoomIsFree() {
    List<Message> waiting = messages(300);
    outbox.offerAll(TOPIC, waiting, now);
    List<Message> pushed = pushAll();

    pushed.subList(0, 127).forEach(this::acknowledge);
    assertEquals(List.of(), outbox.topicsToRead());
    acknowledge(pushed.get(127));
    assertEquals(List.of(TOPIC), outbox.topicsToRead());

    outbox.offerAll(TOPIC, waiting, now);
    assertEquals(waiting.subList(256, 300), pushAll());
    pushed.forEach(this::acknowledge);
    assertEquals(List.of(), outbox.topicsToRead());
  }

  @Test
  void aMessagePassesOnceHoweverOftenItIsOffered() {
    read(FIRST, FIRST);
    read(FIRST);
    assertEquals(List.of(FIRST), pushAll());

    read(FIRST);
    assertEquals(List.of(), pushAll());
    assertEquals(Optional.of(FIRST.withoutContent()), acknowledge(FIRST));
    read(FIRST);
    assertEquals(List.of(), pushAll());
    assertEquals(Optional.empty(), acknowledge(FIRST));
  }

  @Test
  void aPushWithoutAcknowledgementIsRepeatedWhenItsTopicIsReadAfterTenSeconds() {
    read(FIRST);
    read(ELSEWHERE);
    pushAll();

    now = START + 10 * SECOND - 1;
    read(FIRST);
    assertEquals(List.of(), pushAll());
    now++;
    read(FIRST);
    assertEquals(List.of(FIRST), pushAll());
    assertEquals(Optional.of(ELSEWHERE.withoutContent()), acknowledge(ELSEWHERE));
  }

  @Test
  void aLateAcknowledgementSavesTheRepetition() {
    read(FIRST);
    pushAll();
    now += 10 * SECOND;
    read(FIRST);

    assertEquals(Optional.of(FIRST.withoutContent()), acknowledge(FIRST));
    assertEquals(List.of(), pushAll());
  }

  @Test
  void anAcknowledgementIsRememberedForAMinute() {
    read(FIRST);
    acknowledge(FIRST);

    now = START + 60 * SECOND - 1;
    read(FIRST);
    assertEquals(List.of(), pushAll());
    now++;
    read(FIRST);
    assertEquals(List.of(FIRST), pushAll());
  }

  @Test
  void onlyTheLatest4096AcknowledgementsAreRemembered() {
    List<Message> all = messages(4_097);
    for (Message message : all) {
      outbox.offer(new WakeUp(WALLET, message, Optional.empty()));
      acknowledge(message);
    }

    all.subList(0, 2)
        .forEach(message -> outbox.offer(new WakeUp(WALLET, message, Optional.empty())));
    assertEquals(List.of(all.getFirst()), pushAll());
  }

  @Test
  void aWakeUpThatFollowsAMissedOneAsksForARead() {
    WakeUp second = new WakeUp(WALLET, SECOND_MESSAGE, Optional.of(FIRST.id()));
    assertFalse(outbox.offer(second));
    assertEquals(List.of(), pushAll());

    assertTrue(outbox.offer(new WakeUp(WALLET, FIRST, Optional.empty())));
    assertTrue(outbox.offer(second));
    assertEquals(List.of(FIRST, SECOND_MESSAGE), pushAll());
  }

  @Test
  void aBatchHasAtMost16Messages() {
    outbox.offerAll(TOPIC, messages(20), now);

    assertEquals(messages(16), outbox.nextBatch(Set.of()));
  }

  @Test
  void aBatchEndsOnceItHas256KiB() {
    Message half = message("x".repeat(128 << 10), START);
    Message otherHalf = message("y".repeat(128 << 10), START);
    read(half, otherHalf, FIRST);

    assertEquals(List.of(half, otherHalf), outbox.nextBatch(Set.of()));
  }

  @Test
  void aMessageThatExpiresInTheQueueIsNotPushed() {
    read(FIRST, SECOND_MESSAGE);
    now = START + 300 * SECOND;

    assertEquals(List.of(SECOND_MESSAGE), pushAll());
  }

  @Test
  void aDroppedMessageIsNotPushed() {
    read(FIRST, SECOND_MESSAGE);
    outbox.drop(FIRST);

    assertFalse(outbox.markPushed(FIRST, now));
    assertEquals(List.of(SECOND_MESSAGE), pushAll());
  }

  @Test
  void ofADroppedTopicOnlyWhatWasPushedIsLeft() {
    read(FIRST);
    pushAll();
    read(ELSEWHERE);
    outbox.offerAll(TOPIC, messages(300), now);

    outbox.drop(TOPIC);

    assertEquals(List.of(ELSEWHERE), pushAll());
    assertEquals(List.of(), outbox.topicsToRead());
    assertEquals(Optional.of(FIRST.withoutContent()), acknowledge(FIRST));
  }

  @Test
  void pushesOfAnUnsubscribedTopicAreForgottenAfterTenSeconds() {
    read(FIRST, SECOND_MESSAGE);
    read(ELSEWHERE);
    pushAll();

    outbox.prunePushed(TOPIC::equals, START + 10 * SECOND - 1);
    assertEquals(Optional.of(FIRST.withoutContent()), acknowledge(FIRST));
    outbox.prunePushed(TOPIC::equals, START + 10 * SECOND);
    assertEquals(Optional.empty(), acknowledge(SECOND_MESSAGE));
    assertEquals(Optional.of(ELSEWHERE.withoutContent()), acknowledge(ELSEWHERE));
  }

  @Test
  void aTopicThatIsNeverAcknowledgedLeavesRoomForEachOther() {
    Message next = message(OTHER_TOPIC, APP, "next", START + 1);
    outbox.offerAll(TOPIC, messages(300), now);
    pushAll();

    read(ELSEWHERE, next);

    assertEquals(List.of(ELSEWHERE), pushAll());
    assertEquals(List.of(), outbox.topicsToRead());
    acknowledge(ELSEWHERE);
    assertEquals(List.of(OTHER_TOPIC), outbox.topicsToRead());
  }

  @Test
  void aLongQueueHoldsFewLargerContents() {
    outbox.offerAll(
        TOPIC,
        IntStream.range(0, 40).mapToObj(n -> message(n + "x".repeat(1_000), START)).toList(),
        now);
    read(message("x".repeat(1_000), START));

    assertEquals(
        32 + 1, pushAll().stream().filter(message -> message.inline().isPresent()).count());
  }
}
