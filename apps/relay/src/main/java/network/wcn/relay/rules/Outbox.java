package network.wcn.relay.rules;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The messages on their way through one connection: queued, then pushed, then acknowledged.
 *
 * <p>It lets a message pass once, however often wake-ups and reads of the mailbox offer it. It is
 * bounded: what does not fit stays in the mailbox, and its topic is read again when there is room.
 */
public final class Outbox {
  /**
   * Messages that are queued or unacknowledged. Beyond them, each other topic still has room for
   * one.
   */
  public static final int CAPACITY = 256;

  /** Behind so many queued messages, only small contents are kept in memory. */
  private static final int MAX_LARGER_CONTENTS = 32;

  private static final int MAX_BATCH_MESSAGES = 16;
  private static final int MAX_BATCH_BYTES = 256 << 10;

  /** A message without acknowledgement is pushed again when its topic is read after this time. */
  private static final long REPEAT_AFTER_MICROS = 10_000_000L;

  /** A read that began before a receipt was stored may still offer its message. */
  private static final long REMEMBER_MICROS = 60_000_000L;

  private static final int MAX_REMEMBERED = 4096;

  // All three by push ID, the oldest first.
  private final SequencedMap<Long, Message> queued = new LinkedHashMap<>();
  private final SequencedMap<Long, Pushed> pushed = new LinkedHashMap<>();
  private final SequencedMap<Long, Long> acknowledgedAtMicros = new LinkedHashMap<>();

  private final Set<Topic> overflowed = new LinkedHashSet<>();

  private record Pushed(Message message, long atMicros) {}

  /** Takes the messages that a read of a topic has found waiting. */
  public void offerAll(Topic topic, List<Message> waiting, long nowMicros) {
    forgetAcknowledged(nowMicros);
    pushed
        .values()
        .removeIf(each ->
            each.message().topic().equals(topic)
                && nowMicros - each.atMicros() >= REPEAT_AFTER_MICROS);
    overflowed.remove(topic);
    waiting.forEach(this::offer);
  }

  /** Notes that more messages wait in a topic than were offered. */
  public void overflow(Topic topic) {
    overflowed.add(topic);
  }

  /** Takes the message of a wake-up; returns false if its topic has to be read instead. */
  public boolean offer(WakeUp wakeUp) {
    if (!overflowed.contains(wakeUp.message().topic())
        && !wakeUp.previous().map(this::knows).orElse(true)) {
      return false;
    }
    offer(wakeUp.message());
    return true;
  }

  private void offer(Message message) {
    if (knows(message.id()) || overflowed.contains(message.topic())) {
      return;
    }
    if (size() < CAPACITY || !busyTopics().contains(message.topic())) {
      boolean keepsContent = message.isSmall() || queued.size() < MAX_LARGER_CONTENTS;
      queued.put(message.id().pushId(), keepsContent ? message : message.withoutContent());
    } else {
      overflowed.add(message.topic());
    }
  }

  private boolean knows(MessageId id) {
    long pushId = id.pushId();
    return queued.containsKey(pushId)
        || pushed.containsKey(pushId)
        || acknowledgedAtMicros.containsKey(pushId);
  }

  private Set<Topic> busyTopics() {
    return Stream.concat(queued.values().stream(), pushed.values().stream().map(Pushed::message))
        .map(Message::topic)
        .collect(Collectors.toSet());
  }

  private int size() {
    return queued.size() + pushed.size();
  }

  /** Returns the next messages to push: few enough to hold their contents in memory. */
  public List<Message> nextBatch(Set<Topic> heldBack) {
    List<Message> batch = new ArrayList<>();
    long bytes = 0;
    for (Message message : queued.values()) {
      if (batch.size() == MAX_BATCH_MESSAGES || bytes >= MAX_BATCH_BYTES) {
        break;
      }
      if (!heldBack.contains(message.topic())) {
        batch.add(message);
        bytes += message.sizeBytes();
      }
    }
    return batch;
  }

  /** Takes a message from the queue; returns whether it is still to be pushed. */
  public boolean push(Message message, long nowMicros) {
    long pushId = message.id().pushId();
    if (queued.remove(pushId) == null || message.isExpired(nowMicros)) {
      return false;
    }
    pushed.put(pushId, new Pushed(message.withoutContent(), nowMicros));
    return true;
  }

  /** Notes an acknowledgement, and returns its message unless that is unknown. */
  public Optional<Message> acknowledge(long pushId, long nowMicros) {
    Optional<Message> message =
        Optional.ofNullable(pushed.remove(pushId))
            .map(Pushed::message)
            .or(() -> Optional.ofNullable(queued.remove(pushId)).map(Message::withoutContent));
    if (message.isPresent()) {
      acknowledgedAtMicros.put(pushId, nowMicros);
      forgetAcknowledged(nowMicros);
    }
    return message;
  }

  private void forgetAcknowledged(long nowMicros) {
    while (!acknowledgedAtMicros.isEmpty()
        && (acknowledgedAtMicros.size() > MAX_REMEMBERED
            || nowMicros - acknowledgedAtMicros.firstEntry().getValue() >= REMEMBER_MICROS)) {
      acknowledgedAtMicros.pollFirstEntry();
    }
  }

  /** Drops a queued message whose content has left the network. */
  public void drop(Message message) {
    queued.remove(message.id().pushId());
  }

  /** Drops the queued messages of a topic. Those that were pushed can still be acknowledged. */
  public void drop(Topic topic) {
    queued.values().removeIf(message -> message.topic().equals(topic));
    overflowed.remove(topic);
  }

  /** Forgets pushes in topics that are no longer read, if no acknowledgement came in time. */
  public void forgetPushed(Predicate<Topic> isUnsubscribed, long nowMicros) {
    pushed
        .values()
        .removeIf(each ->
            isUnsubscribed.test(each.message().topic())
                && nowMicros - each.atMicros() >= REPEAT_AFTER_MICROS);
  }

  /** Returns the topics with messages that did not fit, if there is room for them now. */
  public List<Topic> topicsToRead() {
    if (overflowed.isEmpty() || size() <= CAPACITY / 2) {
      return List.copyOf(overflowed);
    }
    Set<Topic> busy = busyTopics();
    return overflowed.stream().filter(topic -> !busy.contains(topic)).toList();
  }
}
