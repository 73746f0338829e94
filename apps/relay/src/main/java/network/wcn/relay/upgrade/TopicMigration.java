package network.wcn.relay.upgrade;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import network.wcn.client.Records;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapEntry;
import network.wcn.relay.delivery.TopicStore;
import network.wcn.relay.rules.ClientId;
import network.wcn.relay.rules.Content;
import network.wcn.relay.rules.Cursor;
import network.wcn.relay.rules.Message;
import network.wcn.relay.rules.MessageId;
import network.wcn.relay.rules.Position;
import network.wcn.relay.rules.RelayAddress;
import network.wcn.relay.rules.Topic;
import network.wcn.relay.rules.TopicState;
import network.wcn.relay.store.NetworkStore;
import network.wcn.relay.store.TopicRecords;

/**
 * Converts a topic's {@linkplain Format1Record messages and receipts of format 1} into messages and
 * cursors of format 2, when a read first meets them.
 *
 * <p>It writes the cursors, writes the messages, deletes the old messages, and deletes the
 * receipts, in this order. After each step, relays of 0.8.0 find the same messages waiting. A
 * message keeps its push ID, by which relays recognize duplicates. So the steps can be repeated
 * after a crash, and several relays can take them at once.
 */
public final class TopicMigration implements NetworkStore.Migration {
  private static final int MAX_PARALLEL_CALLS = 32;
  private static final long SECOND_MICROS = 1_000_000;

  /** The writer of the converted cursors. No relay has this location, so none replaces them. */
  private static final RelayAddress WRITER =
      new RelayAddress(Bytes.wrap(new byte[RelayAddress.LOCATION_SIZE_BYTES]), Bytes.empty());

  private final Records records;

  public TopicMigration(Records records) {
    this.records = records;
  }

  @Override
  public void convert(TopicStore store, Topic topic, List<MapEntry> entries, TopicState head) {
    List<Format1Record> all = entries.stream().map(Format1Record::of).toList();
    List<Format1Record> receipts = all.stream().filter(Format1Record::isReceipt).toList();
    Map<ClientId, Cursor> cursors = new HashMap<>();
    receipts.forEach(receipt -> cursors.merge(receipt.client(), cursorOf(receipt), Cursor::merge));
    Map<MessageId, List<ClientId>> receivers =
        receipts.stream()
            .collect(
                Collectors.groupingBy(
                    Format1Record::id,
                    Collectors.mapping(Format1Record::client, Collectors.toList())));

    Map<Format1Record, Message> waiting = new LinkedHashMap<>();
    long previousMicros = 0;
    for (Format1Record old : messagesInOrder(all)) {
      List<ClientId> received = receivers.getOrDefault(old.id(), List.of());
      OptionalLong passed =
          passedUntil(messageAt(old.publishedAtMicros(), topic, old), received, head);
      if (passed.isPresent()) {
        // A cursor says nothing about messages of format 1, so the new time must not lie before it.
        previousMicros =
            Math.max(old.publishedAtMicros(), Math.max(passed.getAsLong(), previousMicros + 1));
        Message message = messageAt(previousMicros, topic, old);
        waiting.put(old, message);
        received.forEach(client -> cursors.computeIfPresent(client, (_, was) -> was.with(message)));
      }
    }

    inParallel(
        cursors.values(),
        cursor -> store.add(topic, cursor.merge(head.cursorOf(cursor.client())), WRITER).join());
    inParallel(waiting.entrySet(), each -> write(store, each.getKey(), each.getValue()));
    delete(topic, all.stream().filter(old -> !old.isReceipt()).toList());
    delete(topic, receipts);
  }

  private static List<Format1Record> messagesInOrder(List<Format1Record> all) {
    return all.stream()
        .filter(Format1Record::isMessage)
        .sorted(Comparator.comparingLong(Format1Record::publishedAtMicros))
        .toList();
  }

  private static Cursor cursorOf(Format1Record receipt) {
    long untilMicros = receipt.expiresAtMicros();
    Cursor.Recent recent = new Cursor.Recent(receipt.id().pushId(), untilMicros);
    return new Cursor(receipt.client(), 0, List.of(), List.of(recent), untilMicros);
  }

  /**
   * Returns the time of the furthest cursor of a client that still has to get a message, or empty
   * if the message waits for nobody.
   */
  private static OptionalLong passedUntil(
      Message message, List<ClientId> receivers, TopicState head) {
    if (receivers.isEmpty()) {
      return OptionalLong.of(head.receivedUntil(message.publisher()));
    }
    List<Cursor> received =
        receivers.stream().map(each -> Cursor.empty(each).with(message)).toList();
    return new TopicState(List.of(), received, head.routes(), OptionalLong.empty())
        .subscribersAwaiting(message).stream()
            .mapToLong(client -> head.cursorOf(client).untilMicros())
            .max();
  }

  /** Returns the message without its content. It is a stream of its own, so it follows no gap. */
  private static Message messageAt(long micros, Topic topic, Format1Record old) {
    long ttlSeconds = Math.max(1, Math.ceilDiv(old.expiresAtMicros() - micros, SECOND_MICROS));
    return new Message(
        topic,
        old.id(),
        old.client(),
        micros,
        micros + ttlSeconds * SECOND_MICROS,
        old.sizeBytes(),
        Optional.empty(),
        new Position(old.id().pushId(), 0));
  }

  /** A separate content is left to expire, because a relay of 0.8.0 may be about to read it. */
  private void write(TopicStore store, Format1Record old, Message message) {
    Bytes contentKey = TopicRecords.key(message.topic()).concat(old.field());
    Optional<Content> content =
        TopicRecords.content(old.inlineContent())
            .or(() ->
                records.get(contentKey).map(LiveRecord::value).flatMap(TopicRecords::content));
    content.ifPresent(found -> store.add(message.withContent(found), found).join());
  }

  private void delete(Topic topic, List<Format1Record> old) {
    inParallel(old, each -> records.hdel(TopicRecords.key(topic), each.field()));
  }

  private static <T> void inParallel(Collection<T> items, Consumer<T> call) {
    var _ =
        items.stream()
            .gather(
                Gatherers.mapConcurrent(
                    MAX_PARALLEL_CALLS,
                    item -> {
                      call.accept(item);
                      return item;
                    }))
            .toList();
  }
}
