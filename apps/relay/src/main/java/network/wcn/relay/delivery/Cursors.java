package network.wcn.relay.delivery;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import network.wcn.relay.rules.Backlog;
import network.wcn.relay.rules.ClientId;
import network.wcn.relay.rules.Cursor;
import network.wcn.relay.rules.Message;
import network.wcn.relay.rules.Position;
import network.wcn.relay.rules.Topic;

/**
 * Caches the cursors of this relay's clients, and writes them back to the store.
 *
 * <p>An acknowledgement updates the cursor in memory, and one write stores a second's worth of
 * updates. If that write is lost, the messages are delivered again.
 */
final class Cursors {
  static final Duration WRITE_DELAY = Duration.ofSeconds(1);

  /**
   * A read must skip this many messages before the advanced cursor is stored. Rereading a few
   * messages is cheaper than a write.
   */
  private static final int SKIPPED_MESSAGES_PER_WRITE = 8;

  private final Context context;
  private final Map<Key, Entry> entries = new HashMap<>();

  private record Key(Topic topic, ClientId client) {}

  Cursors(Context context) {
    this.context = context;
  }

  /** Returns a client's cursor in a topic. It stays in memory until {@link Entry#release}. */
  Entry acquire(Topic topic, ClientId client) {
    Entry entry = entries.computeIfAbsent(new Key(topic, client), Entry::new);
    entry.referenceCount++;
    return entry;
  }

  /** Records that a client has received a message. */
  void markReceived(ClientId client, Message message) {
    Entry entry = acquire(message.topic(), client);
    entry.markReceived(message);
    entry.release();
  }

  boolean hasPendingWrites() {
    return entries.values().stream()
        .anyMatch(entry -> entry.unwrittenChanges > 0 || entry.isWriting);
  }

  /** One cursor, which all connections of its client share. */
  final class Entry {
    private final Key key;

    /** The positions at which recent reads ended as {@link Backlog.End#GAP}. */
    private final List<Position> gaps = new ArrayList<>(0);

    private Cursor cursor;

    /**
     * Whether {@code cursor} includes the stored cursor. If not, it must be read before a write
     * replaces it.
     */
    private boolean isLoaded;

    private boolean isWriting;
    private int unwrittenChanges;
    private int skippedSinceWrite;
    private int referenceCount;

    private Entry(Key key) {
      this.key = key;
      this.cursor = Cursor.empty(key.client);
    }

    boolean isLoaded() {
      return isLoaded;
    }

    Cursor cursor() {
      return cursor;
    }

    /** Returns the scan for a read that begins now. */
    Backlog newBacklog(int maxMessages) {
      return new Backlog(cursor, context.nowMicros(), maxMessages, Set.copyOf(gaps));
    }

    /**
     * Merges the result of a read into the cursor, and returns the messages that are still
     * undelivered.
     */
    List<Message> applyRead(Backlog backlog) {
      cursor = cursor.merge(backlog.cursor());
      isLoaded = true;
      backlog.gap().ifPresentOrElse(gaps::add, gaps::clear);
      skippedSinceWrite += backlog.skippedCount();
      if (skippedSinceWrite >= SKIPPED_MESSAGES_PER_WRITE) {
        scheduleWrite();
      }
      return backlog.waiting().stream().filter(message -> !cursor.covers(message)).toList();
    }

    private void markReceived(Message message) {
      cursor = cursor.with(message);
      scheduleWrite();
    }

    /**
     * Schedules a write, or starts it at once after many changes. Publishers count undelivered
     * messages from the stored cursor, so a stale one would make the mailbox look full.
     */
    private void scheduleWrite() {
      if (++unwrittenChanges > context.limits().maxMailboxMessages() / 4) {
        write();
      } else if (unwrittenChanges == 1) {
        context.timers().after(WRITE_DELAY, this::write);
      }
    }

    void release() {
      if (--referenceCount == 0) {
        write();
      }
    }

    /** Stores pending changes, then evicts the cursor from the cache if it has no users. */
    private void write() {
      if (isWriting) {
        return;
      }
      if (unwrittenChanges == 0) {
        if (referenceCount == 0) {
          entries.remove(key, this);
        }
        return;
      }
      isWriting = true;
      unwrittenChanges = 0;
      skippedSinceWrite = 0;
      var _ =
          Futures.outcome(new RequestRetrier(context, context.timers().nanos()).retry(this::store))
              .thenRun(() -> {
                isWriting = false;
                if (referenceCount == 0) {
                  write();
                } else if (unwrittenChanges > 0) {
                  context.timers().after(WRITE_DELAY, this::write);
                }
              });
    }

    private CompletableFuture<Boolean> store() {
      TopicStore store = context.store();
      CompletableFuture<?> read =
          isLoaded
              ? Futures.done()
              : store
                  .readHead(key.topic)
                  .thenAccept(head -> cursor = cursor.merge(head.cursorOf(key.client)));
      return read.thenCompose(_ -> store.add(key.topic, cursor, context.options().self()))
          .thenApply(_ -> true);
    }
  }
}
