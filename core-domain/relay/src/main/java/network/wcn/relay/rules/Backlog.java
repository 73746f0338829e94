package network.wcn.relay.rules;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Collects one client's undelivered messages during a read of a topic, and advances the client's
 * cursor past the others.
 *
 * <p>The cursor never passes an undelivered message, nor a time for which a write may still be in
 * flight (see {@link Message#SETTLING_MICROS}).
 */
public final class Backlog implements TopicScan {
  private final long beganAtMicros;
  private final int maxMessages;
  private final Set<Position> earlierGaps;
  private final Map<Long, Message> waiting = new LinkedHashMap<>();

  /** The highest message number read so far, by stream. */
  private final Map<Long, Integer> highestNumbers = new HashMap<>();

  private Cursor cursor;
  private int skippedCount;
  private long skippedUntilMicros;
  private long skippedExpireAtMicros;

  /** The cursor must not advance beyond this time. */
  private long stopMicros;

  private End end = End.WHOLE;
  private Optional<Position> gap = Optional.empty();

  /** Why the scan ended. */
  public enum End {
    /** The whole topic was read. */
    WHOLE,
    /** There are more undelivered messages than the limit. */
    FULL,
    /** A message was written during the read, and its predecessor may have been missed. */
    GAP
  }

  /**
   * @param known this relay's in-memory cursor, which may be ahead of the stored ones
   * @param beganAtMicros a time no later than the start of the read
   * @param earlierGaps the positions that earlier reads reported as {@link #gap}
   */
  public Backlog(Cursor known, long beganAtMicros, int maxMessages, Set<Position> earlierGaps) {
    this.earlierGaps = earlierGaps;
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
      if (!cursor.covers(message) && page.isWaitingFor(message, cursor.client())) {
        addWaiting(message);
      } else if (message.publishedAtMicros() < stopMicros) {
        skippedCount += message.publishedAtMicros() < cursor.untilMicros() ? 0 : 1;
        skippedUntilMicros = message.publishedAtMicros() + 1;
        skippedExpireAtMicros = Math.max(skippedExpireAtMicros, message.expiresAtMicros());
      }
      highestNumbers.merge(message.position().stream(), message.position().number(), Math::max);
    }
  }

  private void addWaiting(Message message) {
    stopMicros = Math.min(stopMicros, message.publishedAtMicros());
    if (waiting.size() == maxMessages) {
      end = End.FULL;
    } else if (mayFollowGap(message)) {
      end = End.GAP;
      gap = Optional.of(message.position());
    } else {
      waiting.putIfAbsent(message.id().pushId(), message);
    }
  }

  /**
   * Returns whether a recent message's predecessor may have been missed. A read is not a snapshot:
   * of two messages written during it, it may see only the second. The next read sees both.
   */
  private boolean mayFollowGap(Message message) {
    Position at = message.position();
    return !message.isPublishedBefore(beganAtMicros)
        && !earlierGaps.contains(at)
        && at.number() > highestNumbers.getOrDefault(at.stream(), -1) + 1;
  }

  @Override
  public OptionalLong fromMicros() {
    return end == End.WHOLE ? OptionalLong.of(cursor.untilMicros()) : OptionalLong.empty();
  }

  /** Returns the undelivered messages without duplicates, oldest first. */
  public List<Message> waiting() {
    return waiting.values().stream()
        .sorted(Comparator.comparingLong(Message::publishedAtMicros))
        .toList();
  }

  public End end() {
    return end;
  }

  /** Returns the position at which the read ended as {@link End#GAP}. */
  public Optional<Position> gap() {
    return gap;
  }

  /** Returns how many messages this read has advanced the {@link #cursor} past. */
  public int skippedCount() {
    return skippedCount;
  }

  public Cursor cursor() {
    return cursor.merge(
        new Cursor(cursor.client(), untilMicros(), List.of(), List.of(), skippedExpireAtMicros));
  }

  /**
   * Returns the time to which the cursor may advance. It is bounded by the messages' own
   * timestamps, so a fast clock cannot move the cursor past later messages.
   */
  private long untilMicros() {
    return Math.min(skippedUntilMicros, stopMicros);
  }
}
