package network.wcn.domain.pubsub;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import network.wcn.domain.Bytes;
import network.wcn.domain.draft.KeyDraft;
import network.wcn.domain.draft.RecordDraft;

/**
 * The recent messages of a namespace, and the subscriptions of its gateways, under one key. Each
 * change is an atomic update of that key, so all gateways see the messages in one order.
 *
 * <p>Messages are stored in numbered batches. Their fields form a ring, so they leave no growing
 * trail of tombstones. A gateway watches the {@link Head}, which is the key's single record, and
 * reads the batches after the last one that it has delivered. A batch that has expired or was
 * overwritten shows as a gap.
 *
 * <p>The subscriptions only serve to count receivers. A gateway lists its own under a lease, so
 * they disappear if it dies.
 *
 * @see "docs/internals/protocol.md#pubsub"
 */
public final class MessageLog {
  /** The key of format 1. Another format would get another key. */
  public static final Bytes KEY = Bytes.of((byte) 0xff).concat(Bytes.utf8("wcnpubsub1"));

  /** The size of the largest batch, and of the largest list of one gateway's subscriptions. */
  public static final int MAX_BYTES = 2 << 20;

  /** How long a gateway's subscriptions count after it has listed them. */
  public static final Duration LEASE = Duration.ofSeconds(30);

  static final int RING_SIZE = 16_384;

  private static final Duration BATCH_TTL = Duration.ofMinutes(1);
  private static final Duration HEAD_TTL = Duration.ofDays(1);

  private MessageLog() {}

  /** A gateway's entry in the head. {@code revision} changes with its list of subscriptions. */
  public record Listing(long gateway, long revision, long leaseEndUnixMillis) {}

  /** The number of the latest batch, and the gateways that have subscriptions. */
  public record Head(long lastBatch, List<Listing> gateways) {
    public Head {
      gateways = List.copyOf(gateways);
    }

    public static Head decode(Bytes stored) {
      return parse(
          stored,
          in ->
              new Head(
                  in.getLong(),
                  readAll(
                      in, rest -> new Listing(rest.getLong(), rest.getLong(), rest.getLong()))));
    }

    /**
     * Returns whether the batches after {@code earlier} are sure to have higher numbers. A restore
     * can take the log back, and with it the lease that {@code gateway} had in that head.
     */
    public boolean continues(Head earlier, long gateway) {
      return lastBatch >= earlier.lastBatch && leaseEndOf(gateway) >= earlier.leaseEndOf(gateway);
    }

    private long leaseEndOf(long gateway) {
      return gateways.stream()
          .filter(each -> each.gateway == gateway)
          .mapToLong(Listing::leaseEndUnixMillis)
          .findAny()
          .orElse(0);
    }

    private void storeIn(KeyDraft draft) {
      ByteBuffer out =
          ByteBuffer.allocate(Long.BYTES * (1 + 3 * gateways.size())).putLong(lastBatch);
      gateways.forEach(each ->
          out.putLong(each.gateway).putLong(each.revision).putLong(each.leaseEndUnixMillis));
      draft.single().set(Bytes.wrap(out.array()), HEAD_TTL);
    }
  }

  /**
   * Returns the head without the gateways whose leases have ended. A new log counts from the time,
   * so it repeats no number of a deleted one.
   */
  public static Head head(KeyDraft draft) {
    long now = draft.roughUnixMillis();
    Head stored = draft.single().value().map(Head::decode).orElse(new Head(now * 1_000, List.of()));
    return new Head(
        stored.lastBatch,
        stored.gateways.stream().filter(each -> each.leaseEndUnixMillis > now).toList());
  }

  /** Appends one batch, and returns the new head. */
  public static Head append(KeyDraft draft, List<Message> messages) {
    Head before = head(draft);
    Head after = new Head(before.lastBatch + 1, before.gateways);
    ByteBuffer out =
        ByteBuffer.allocate(Long.BYTES + messages.stream().mapToInt(Message::sizeBytes).sum())
            .putLong(after.lastBatch);
    messages.forEach(message -> message.write(out));
    draft.map().field(fieldOfBatch(after.lastBatch)).set(Bytes.wrap(out.array()), BATCH_TTL);
    after.storeIn(draft);
    return after;
  }

  /**
   * Replaces a gateway's subscriptions and renews its lease. Returns the new head: every later
   * batch is published after these subscriptions.
   *
   * @param subscribers the number of connections for each subscription
   */
  public static Head list(
      KeyDraft draft, long gateway, long revision, Map<Subscription, Integer> subscribers) {
    Head before = head(draft);
    List<Listing> gateways = new ArrayList<>(before.gateways);
    gateways.removeIf(each -> each.gateway == gateway);
    RecordDraft field = draft.map().field(fieldOfGateway(gateway));
    if (subscribers.isEmpty()) {
      field.delete();
    } else {
      ByteBuffer out =
          ByteBuffer.allocate(
              subscribers.keySet().stream().mapToInt(MessageLog::listedBytes).sum());
      subscribers.forEach((subscription, count) -> {
        subscription.write(out);
        out.putInt(count);
      });
      field.set(Bytes.wrap(out.array()), LEASE);
      gateways.add(new Listing(gateway, revision, draft.roughUnixMillis() + LEASE.toMillis()));
    }
    Head after = new Head(before.lastBatch, gateways);
    after.storeIn(draft);
    return after;
  }

  /** Returns how much of {@link #MAX_BYTES} a subscription takes in its gateway's list. */
  public static int listedBytes(Subscription subscription) {
    return subscription.sizeBytes() + Integer.BYTES;
  }

  public static Bytes fieldOfBatch(long number) {
    return Bytes.utf8("m" + Math.floorMod(number, RING_SIZE));
  }

  public static Bytes fieldOfGateway(long gateway) {
    return Bytes.utf8("g" + Long.toHexString(gateway));
  }

  /** Returns the messages in a stored field, or empty if it holds another batch than this one. */
  public static Optional<List<Message>> decodeBatch(long number, Bytes stored) {
    return parse(
        stored,
        in -> in.getLong() == number ? Optional.of(readAll(in, Message::read)) : Optional.empty());
  }

  /** Returns the number of connections for each subscription of a gateway. */
  public static Map<Subscription, Integer> decodeSubscriptions(Bytes stored) {
    Map<Subscription, Integer> subscribers = new LinkedHashMap<>();
    parse(stored, in -> readAll(in, rest -> Map.entry(Subscription.read(rest), rest.getInt())))
        .forEach(entry -> subscribers.put(entry.getKey(), entry.getValue()));
    return subscribers;
  }

  private static <T> List<T> readAll(ByteBuffer in, Function<ByteBuffer, T> element) {
    List<T> elements = new ArrayList<>();
    while (in.hasRemaining()) {
      elements.add(element.apply(in));
    }
    return elements;
  }

  private static <T> T parse(Bytes stored, Function<ByteBuffer, T> parser) {
    try {
      return parser.apply(ByteBuffer.wrap(stored.unsafeArray()));
    } catch (BufferUnderflowException | IndexOutOfBoundsException e) {
      throw new DamagedException(e);
    }
  }

  /** Thrown if something other than a gateway has written the key. */
  public static final class DamagedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    DamagedException(RuntimeException cause) {
      super(
          "the key of pub/sub is damaged; delete it with wcn client del-key hex:" + KEY.toHex(),
          cause);
    }
  }
}
