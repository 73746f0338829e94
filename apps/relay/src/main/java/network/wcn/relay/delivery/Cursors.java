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
import network.wcn.relay.rules.Receipt;
import network.wcn.relay.rules.Topic;

/**
 * The cursors of this relay's clients. Acknowledgements change them in memory, and one write stores
 * those of a second. If that is lost, the messages come again.
 */
final class Cursors {
  static final Duration WRITE_DELAY = Duration.ofSeconds(1);

  /** Reading a few messages again is cheaper than storing that a cursor has passed them. */
  private static final int PASSED_MESSAGES_PER_WRITE = 8;

  private final Context context;
  private final Map<Key, Entry> entries = new HashMap<>();

  private record Key(Topic topic, ClientId client) {}

  Cursors(Context context) {
    this.context = context;
  }

  /** Returns a client's cursor in a topic. It stays in memory until {@link Entry#release}. */
  Entry acquire(Topic topic, ClientId client) {
    Entry entry = entries.computeIfAbsent(new Key(topic, client), Entry::new);
    entry.users++;
    return entry;
  }

  /** Notes that a client has received a message. */
  void receive(ClientId client, Message message) {
    Entry entry = acquire(message.topic(), client);
    entry.receive(message);
    entry.release();
  }

  boolean isStoring() {
    return entries.values().stream().anyMatch(entry -> entry.changes > 0 || entry.isWriting);
  }

  /** One cursor, which all connections of its client share. */
  final class Entry {
    private final Key key;

    /** For messages of relays of 0.4.0, which have no position. */
    private final List<Receipt> receipts = new ArrayList<>(0);

    private final List<Position> overtaking = new ArrayList<>(0);
    private Cursor cursor;

    /** Whether it includes the stored cursor, which a write replaces. */
    private boolean isRead;

    private boolean isWriting;
    private int changes;
    private int passedSinceWrite;
    private int users;

    private Entry(Key key) {
      this.key = key;
      this.cursor = Cursor.empty(key.client);
    }

    boolean isRead() {
      return isRead;
    }

    Cursor cursor() {
      return cursor;
    }

    /** Returns the scan for a read that begins now. */
    Backlog newBacklog(int maxMessages) {
      return new Backlog(cursor, context.nowMicros(), maxMessages, Set.copyOf(overtaking));
    }

    /** Takes what a read has found, and returns the messages that still wait. */
    List<Message> take(Backlog backlog) {
      cursor = cursor.merge(backlog.cursor());
      isRead = true;
      backlog.overtaking().ifPresentOrElse(overtaking::add, overtaking::clear);
      passedSinceWrite += backlog.passedCount();
      if (passedSinceWrite >= PASSED_MESSAGES_PER_WRITE) {
        changed();
      }
      return backlog.waiting().stream().filter(message -> !cursor.covers(message)).toList();
    }

    private void receive(Message message) {
      cursor = cursor.with(message);
      if (message.position().isEmpty()) {
        receipts.add(message.receiptOf(key.client));
      }
      changed();
    }

    /**
     * Publishers count by the stored cursor, so it is written long before they find the mailbox
     * full.
     */
    private void changed() {
      if (++changes > context.limits().maxMailboxMessages() / 4 || !receipts.isEmpty()) {
        write();
      } else if (changes == 1) {
        context.timers().after(WRITE_DELAY, this::write);
      }
    }

    void release() {
      if (--users == 0) {
        write();
      }
    }

    /** Stores what has changed; then forgets the cursor if nobody uses it. */
    private void write() {
      if (isWriting) {
        return;
      }
      if (changes == 0) {
        if (users == 0) {
          entries.remove(key, this);
        }
        return;
      }
      isWriting = true;
      changes = 0;
      passedSinceWrite = 0;
      List<Receipt> taken = List.copyOf(receipts);
      receipts.clear();
      var _ =
          Futures.outcome(new Hold(context, context.timers().nanos()).repeat(() -> store(taken)))
              .thenRun(() -> {
                isWriting = false;
                if (users == 0) {
                  write();
                } else if (changes > 0) {
                  context.timers().after(WRITE_DELAY, this::write);
                }
              });
    }

    private CompletableFuture<Boolean> store(List<Receipt> taken) {
      TopicStore store = context.store();
      CompletableFuture<?> read =
          isRead
              ? Futures.done()
              : store
                  .readHead(key.topic)
                  .thenAccept(head -> cursor = cursor.merge(head.cursorOf(key.client)));
      return read.thenCompose(
              _ -> Futures.inParallel(taken, receipt -> store.add(key.topic, receipt)))
          .thenCompose(_ -> store.add(key.topic, cursor, context.options().self()))
          .thenApply(_ -> true);
    }
  }
}
