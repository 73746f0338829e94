package network.wcn.relay.rules;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Finds the messages that wait for one client in a read of a topic, and moves its cursor on. */
public final class Backlog implements TopicScan {
  private final long beganAtMicros;
  private final int maxMessages;
  private final Set<Position> seenEarlier;
  private final Map<Long, Message> waiting = new LinkedHashMap<>();

  /** The number of the latest message that was read of each stream. */
  private final Map<Long, Integer> numbers = new HashMap<>();

  private Cursor cursor;
  private int passedCount;
  private long passedUntilMicros;
  private long passedExpireAtMicros;

  /** The cursor passes no message from this time on. */
  private long stopMicros;

  private End end = End.WHOLE;
  private Optional<Position> overtaking = Optional.empty();

  /** Why no further message is found. */
  public enum End {
    WHOLE,
    /** More wait than were asked for. */
    FULL,
    /** A message came during the read, and the one before it may have been missed. */
    OVERTAKEN
  }

  /**
   * @param known what this relay knows beyond the stored cursors
   * @param beganAtMicros no later than the read begins
   * @param seenEarlier the messages that earlier reads have found {@link #overtaking}
   */
  public Backlog(Cursor known, long beganAtMicros, int maxMessages, Set<Position> seenEarlier) {
    this.seenEarlier = seenEarlier;
    this.cursor = known;
    this.beganAtMicros = beganAtMicros;
    this.maxMessages = maxMessages;
    this.stopMicros = beganAtMicros - Message.SETTLING_MICROS;
  }

  @Override
  public void add(TopicState page) {
    cursor = cursor.merge(page.cursorOf(cursor.client()));
    for (Message message : page.messages()) {
      if (end != End.WHOLE) {
        return;
      }
      if (!cursor.covers(message) && page.waits(message, cursor.client())) {
        keep(message);
      } else if (message.position().isPresent() && message.publishedAtMicros() < stopMicros) {
        passedCount += message.publishedAtMicros() < cursor.untilMicros() ? 0 : 1;
        passedUntilMicros = message.publishedAtMicros() + 1;
        passedExpireAtMicros = Math.max(passedExpireAtMicros, message.expiresAtMicros());
      }
      message.position().ifPresent(at -> numbers.merge(at.stream(), at.number(), Math::max));
    }
  }

  private void keep(Message message) {
    stopMicros = Math.min(stopMicros, message.publishedAtMicros());
    if (waiting.size() == maxMessages) {
      end = End.FULL;
    } else if (mayHaveOvertaken(message)) {
      end = End.OVERTAKEN;
      overtaking = message.position();
    } else {
      waiting.putIfAbsent(message.id().pushId(), message);
    }
  }

  /**
   * A read is not a snapshot: of two messages that are written during it, it may see only the
   * second. The next read sees both.
   */
  private boolean mayHaveOvertaken(Message message) {
    return !message.isPublishedBefore(beganAtMicros)
        && message
            .position()
            .filter(at -> !seenEarlier.contains(at))
            .filter(at -> at.number() > numbers.getOrDefault(at.stream(), -1) + 1)
            .isPresent();
  }

  @Override
  public OptionalLong fromMicros() {
    return end == End.WHOLE ? OptionalLong.of(cursor.untilMicros()) : OptionalLong.empty();
  }

  /** Returns them each once, the oldest first. */
  public List<Message> waiting() {
    return waiting.values().stream()
        .sorted(Comparator.comparingLong(Message::publishedAtMicros))
        .toList();
  }

  public End end() {
    return end;
  }

  /** Returns the message at which the read ended as {@link End#OVERTAKEN}. */
  public Optional<Position> overtaking() {
    return overtaking;
  }

  /** Returns by how many messages {@link #cursor} is beyond those that were known or stored. */
  public int passedCount() {
    return passedCount;
  }

  public Cursor cursor() {
    return cursor.merge(
        new Cursor(cursor.client(), untilMicros(), List.of(), List.of(), passedExpireAtMicros));
  }

  /**
   * It follows the times of messages, so a clock that is ahead does not carry it past later ones.
   */
  private long untilMicros() {
    return Math.min(passedUntilMicros, stopMicros);
  }
}
