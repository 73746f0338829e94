package network.wcn.relay.rules;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What one client has received in a topic. Its size does not grow with the topic's history.
 *
 * <p>A cursor only advances, and any two cursors of a client can be merged. If entries are dropped
 * to bound its size, their messages are at worst delivered again.
 *
 * @param untilMicros all messages before this time have been delivered
 * @param spans the later messages that the client has received
 * @param recent the most recently received messages, oldest first, for detecting duplicates
 * @param expiresAtMicros when all of these messages have expired
 */
public record Cursor(
    ClientId client,
    long untilMicros,
    List<Span> spans,
    List<Recent> recent,
    long expiresAtMicros) {
  static final int MAX_RECENT = 128;
  static final int MAX_SPANS = 512;

  /**
   * The messages of a stream from {@code first} to {@code last}, and the publication time of the
   * last one.
   */
  public record Span(long stream, int first, int last, long lastAtMicros) {
    boolean contains(Position position) {
      return stream == position.stream() && first <= position.number() && position.number() <= last;
    }
  }

  /**
   * A received message. The same push ID counts as a duplicate if it is published before {@code
   * untilMicros}.
   */
  public record Recent(long pushId, long untilMicros) {}

  public static Cursor empty(ClientId client) {
    return new Cursor(client, 0, List.of(), List.of(), 0);
  }

  /**
   * Returns whether the cursor is past a message: the client has received it, or does not get it
   * because another client has.
   */
  public boolean covers(Message message) {
    return !message.publisher().equals(client)
        && (message.publishedAtMicros() < untilMicros || lists(message));
  }

  /**
   * Returns whether a message is in {@code spans} or {@code recent}. Unlike {@link #covers}, this
   * ignores {@code untilMicros}, and so does not depend on a relay's clock.
   */
  public boolean lists(Message message) {
    long pushId = message.id().pushId();
    for (Recent each : recent) {
      if (each.pushId == pushId && message.publishedAtMicros() < each.untilMicros) {
        return true;
      }
    }
    return spans.stream().anyMatch(span -> span.contains(message.position()));
  }

  public boolean lists(MessageId id) {
    long pushId = id.pushId();
    return recent.reversed().stream().anyMatch(each -> each.pushId == pushId);
  }

  /** Returns the cursor after the client has received a message. */
  public Cursor with(Message message) {
    long until = message.repeatableUntilMicros();
    List<Recent> latest = new ArrayList<>(last(recent, MAX_RECENT - 1));
    latest.add(new Recent(message.id().pushId(), until));
    List<Span> all = new ArrayList<>(spans);
    Position at = message.position();
    all.add(new Span(at.stream(), at.number(), at.number(), message.publishedAtMicros()));
    return new Cursor(
        client, untilMicros, joined(all, untilMicros), latest, Math.max(expiresAtMicros, until));
  }

  public Cursor merge(Cursor other) {
    long until = Math.max(untilMicros, other.untilMicros);
    Set<Recent> own = new HashSet<>(recent);
    List<Recent> both =
        Stream.concat(other.recent.stream().filter(each -> !own.contains(each)), recent.stream())
            .toList();
    return new Cursor(
        client,
        until,
        joined(Stream.concat(spans.stream(), other.spans.stream()).toList(), until),
        last(both, MAX_RECENT),
        Math.max(expiresAtMicros, other.expiresAtMicros));
  }

  /** Joins spans that touch, and drops those that end before {@code untilMicros}. */
  private static List<Span> joined(List<Span> spans, long untilMicros) {
    List<Span> joined = new ArrayList<>();
    for (Span next :
        spans.stream()
            .sorted(Comparator.comparingLong(Span::stream).thenComparingInt(Span::first))
            .toList()) {
      if (joined.isEmpty()
          || joined.getLast().stream != next.stream
          || next.first > joined.getLast().last + 1) {
        joined.add(next);
      } else {
        Span before = joined.removeLast();
        joined.add(
            new Span(
                next.stream,
                before.first,
                Math.max(before.last, next.last),
                Math.max(before.lastAtMicros, next.lastAtMicros)));
      }
    }
    joined.removeIf(span -> span.lastAtMicros < untilMicros);
    joined.sort(Comparator.comparingLong(Span::lastAtMicros));
    return last(joined, MAX_SPANS);
  }

  private static <T> List<T> last(List<T> all, int count) {
    return List.copyOf(all.subList(Math.max(0, all.size() - count), all.size()));
  }
}
