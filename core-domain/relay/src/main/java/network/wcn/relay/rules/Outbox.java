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
 * <p>The outbox deduplicates messages, because wake-ups and mailbox reads can offer the same one
 * repeatedly. It is bounded: a message that does not fit stays in the mailbox, and its topic is
 * read again when there is room.
 */
public final class Outbox {
  /**
   * The maximum number of queued and unacknowledged messages. A topic that has none in the outbox
   * may still add one, so that busy topics cannot starve it.
   */
  public static final int CAPACITY = 256;

  /**
   * Once this many messages are queued, further ones keep their content in memory only if it is
   * small.
   */
  private static final int MAX_QUEUED_WITH_LARGE_CONTENT = 32;

  private static final int MAX_BATCH_MESSAGES = 16;
  private static final int MAX_BATCH_BYTES = 256 << 10;

  /**
   * An unacknowledged message is pushed again if its topic is read at least this long after the
   * push.
   */
  private static final long REDELIVER_AFTER_MICROS = 10_000_000L;

  /**
   * How long acknowledged IDs are kept. A read that began before the receipt was stored may still
   * offer the message.
   */
  private static final long KEEP_ACKNOWLEDGED_MICROS = 60_000_000L;

  private static final int MAX_ACKNOWLEDGED = 4096;

  // These three maps are keyed by push ID, and ordered oldest first.
  private final SequencedMap<Long, Message> queued = new LinkedHashMap<>();
  private final SequencedMap<Long, Pushed> pushed = new LinkedHashMap<>();
  private final SequencedMap<Long, Long> acknowledgedAtMicros = new LinkedHashMap<>();

  private final Set<Topic> overflowed = new LinkedHashSet<>();

  private record Pushed(Message message, long atMicros) {}

  /** Queues the undelivered messages that a read of a topic has found. */
  public void offerAll(Topic topic, List<Message> waiting, long nowMicros) {
    pruneAcknowledged(nowMicros);
    pushed
        .values()
        .removeIf(each ->
            each.message().topic().equals(topic)
                && nowMicros - each.atMicros() >= REDELIVER_AFTER_MICROS);
    overflowed.remove(topic);
    waiting.forEach(this::offer);
  }

  /** Records that a topic has more undelivered messages than were offered. */
  public void markOverflowed(Topic topic) {
    overflowed.add(topic);
  }

  /**
   * Offers the message of a wake-up. Returns false if its predecessor was missed, so that the topic
   * must be read instead.
   */
  public boolean offer(WakeUp wakeUp) {
    if (!overflowed.contains(wakeUp.message().topic())
        && !wakeUp.previous().map(this::contains).orElse(true)) {
      return false;
    }
    offer(wakeUp.message());
    return true;
  }

  private void offer(Message message) {
    if (contains(message.id()) || overflowed.contains(message.topic())) {
      return;
    }
    if (size() < CAPACITY || !busyTopics().contains(message.topic())) {
      boolean keepsContent = message.isSmall() || queued.size() < MAX_QUEUED_WITH_LARGE_CONTENT;
      queued.put(message.id().pushId(), keepsContent ? message : message.withoutContent());
    } else {
      overflowed.add(message.topic());
    }
  }

  private boolean contains(MessageId id) {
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

  /**
   * Moves a message from queued to pushed. Returns false if it must not be sent, because it has
   * left the queue or expired.
   */
  public boolean markPushed(Message message, long nowMicros) {
    long pushId = message.id().pushId();
    if (queued.remove(pushId) == null || message.isExpired(nowMicros)) {
      return false;
    }
    pushed.put(pushId, new Pushed(message.withoutContent(), nowMicros));
    return true;
  }

  /** Records an acknowledgement, and returns its message, or empty if the push ID is unknown. */
  public Optional<Message> acknowledge(long pushId, long nowMicros) {
    Optional<Message> message =
        Optional.ofNullable(pushed.remove(pushId))
            .map(Pushed::message)
            .or(() -> Optional.ofNullable(queued.remove(pushId)).map(Message::withoutContent));
    if (message.isPresent()) {
      acknowledgedAtMicros.put(pushId, nowMicros);
      pruneAcknowledged(nowMicros);
    }
    return message;
  }

  private void pruneAcknowledged(long nowMicros) {
    while (!acknowledgedAtMicros.isEmpty()
        && (acknowledgedAtMicros.size() > MAX_ACKNOWLEDGED
            || nowMicros - acknowledgedAtMicros.firstEntry().getValue()
                >= KEEP_ACKNOWLEDGED_MICROS)) {
      acknowledgedAtMicros.pollFirstEntry();
    }
  }

  /** Drops a queued message whose content is no longer stored. */
  public void drop(Message message) {
    queued.remove(message.id().pushId());
  }

  /** Drops the queued messages of a topic. Those that were pushed can still be acknowledged. */
  public void drop(Topic topic) {
    queued.values().removeIf(message -> message.topic().equals(topic));
    overflowed.remove(topic);
  }

  /** Drops pushed messages of unsubscribed topics whose acknowledgement is overdue. */
  public void prunePushed(Predicate<Topic> isUnsubscribed, long nowMicros) {
    pushed
        .values()
        .removeIf(each ->
            isUnsubscribed.test(each.message().topic())
                && nowMicros - each.atMicros() >= REDELIVER_AFTER_MICROS);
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
