package com.example.mailbox;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import network.wcn.client.Records;

/**
 * Keeps a relay's messages until their recipient acknowledges them or they expire.
 *
 * <p>Each topic is a map, and each message one of its fields with a time to live of its own. A map
 * returns fields of equal length in the order of their bytes, so IDs that begin with the time give
 * the oldest message first.
 */
final class Mailbox {
  /** A message that waits. */
  record Message(String id, String text) {}

  private static final Logger LOG = System.getLogger(Mailbox.class.getName());

  private final Records records;
  private final AtomicLong lastMillis = new AtomicLong();

  Mailbox(Records records) {
    this.records = records;
  }

  /** Stores a message, and returns its ID once a majority of the replicas has it on disk. */
  String send(String topic, String text, Duration ttl) {
    long millis = lastMillis.updateAndGet(last -> Math.max(last + 1, System.currentTimeMillis()));
    String id = "%012x-%s".formatted(millis, UUID.randomUUID());
    records.hset(topic, id, text, ttl);
    return id;
  }

  /**
   * Returns up to {@code maxCount} of the oldest messages. They stay until acknowledged. One that
   * cannot be decrypted is logged, and holds up no other.
   */
  List<Message> fetch(String topic, int maxCount) {
    Records readable = records.skippingUnreadable(e -> LOG.log(Level.WARNING, e.getMessage()));
    return readable.hscan(topic, maxCount, Optional.empty()).entries().stream()
        .map(entry -> new Message(entry.field().toUtf8(), entry.record().value().toUtf8()))
        .toList();
  }

  /** Deletes messages that were delivered. Doing so twice is harmless. */
  void acknowledge(String topic, List<Message> messages) {
    records.hmdel(topic, messages.stream().map(Message::id).toArray(String[]::new));
  }

  /** Returns how many messages wait. */
  long count(String topic) {
    return records.hcard(topic);
  }
}
