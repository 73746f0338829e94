package network.wcn.relay.rules;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** Finds the messages that wait for one client in a read of a topic, and moves its cursor on. */
public final class Backlog implements TopicScan {
  private final long beganAtMicros;
  private final int maxMessages;
  private final Map<Long, Message> waiting = new LinkedHashMap<>();

  /** The number of the latest message that was read of each stream. */
  private final Map<Long, Integer> numbers = new HashMap<>();

  private Cursor cursor;
  private long passedUntilMicros;
  private long passedExpireAtMicros;

  /** The cursor passes no message from this time on. */
  private long stopMicros;

  private End end = End.WHOLE;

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
   */
  public Backlog(Cursor known, long beganAtMicros, int maxMessages) {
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
    } else {
      waiting.putIfAbsent(message.id().pushId(), message);
    }
  }

  /**
   * A read is no snapshot. A time far ahead is of a wrong clock, and must not hold the topic up.
   */
  private boolean mayHaveOvertaken(Message message) {
    long lateMicros = message.publishedAtMicros() - beganAtMicros;
    return lateMicros > 0
        && lateMicros < Message.SETTLING_MICROS
        && message
            .position()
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

  /** Returns whether {@link #cursor} is beyond those that were known or stored. */
  public boolean hasMoved() {
    return untilMicros() > cursor.untilMicros();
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
