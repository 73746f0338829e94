package network.wcn.client;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import network.wcn.client.internal.Futures;
import network.wcn.client.internal.operation.NamespaceOperations;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;

/**
 * Collects reads and plain writes, and sends them in one call where the node supports that. They
 * are not atomic. They run in any order, except that {@link #then} or {@link #ifAbsent} can divide
 * them into two stages. A retry repeats both stages. Not thread-safe.
 *
 * <pre>{@code
 * Pipeline call = records.pipeline();
 * Supplier<Optional<LiveRecord>> own = call.get(records.at("settings:ada"));
 * Supplier<Optional<LiveRecord>> shared = call.ifAbsent().get(records.at("settings"));
 * call.run();
 * Optional<LiveRecord> settings = own.get().or(shared);
 * }</pre>
 *
 * <p>The supplier that a read returns throws {@link IllegalStateException} if its read has not run.
 */
public final class Pipeline {
  private final NamespaceOperations operations;

  /**
   * The operations to send. They are created only at sending time, because getting the version for
   * a write may block.
   */
  private final List<Supplier<Operation>> parts = new ArrayList<>();

  private boolean hasWrites;
  private List<Answer> answers = List.of();
  private int firstStageSize;
  private boolean stopsIfFound;

  Pipeline(NamespaceOperations operations) {
    this.operations = operations;
  }

  /** Adds a {@link RecordHandle#get}. */
  public Supplier<Optional<LiveRecord>> get(RecordHandle record) {
    return read(new Operation.Get(keyOf(record)), answer -> operations.found(record.key(), answer));
  }

  /** Adds a {@link RecordHandle#getExp}. */
  public Supplier<Optional<Expiration>> getExp(RecordHandle record) {
    return read(
        new Operation.GetExp(keyOf(record)), answer -> ((Answer.Expires) answer).expiration());
  }

  /**
   * Adds a read of whether a record exists, even if it is unreadable. This client's next write is
   * ordered after it.
   */
  public Supplier<Boolean> exists(RecordHandle record) {
    return read(
        new Operation.Get(keyOf(record)), answer -> ((Answer.Found) answer).record().isPresent());
  }

  /**
   * Adds a read of a page of a map, with all values left empty. So it also lists unreadable fields.
   */
  public Supplier<MapPage> fields(Bytes key, int count, Optional<Bytes> cursor) {
    return read(
        new Operation.HScan(operations.namespace(), key, count, cursor),
        answer -> withoutValues(((Answer.Page) answer).page()));
  }

  private static MapPage withoutValues(MapPage page) {
    return new MapPage(
        page.entries().stream()
            .map(entry ->
                new MapEntry(
                    entry.field(),
                    new LiveRecord(
                        Bytes.empty(), entry.record().expiration(), entry.record().version())))
            .toList(),
        page.hasNext());
  }

  /** Adds a {@link RecordHandle#set}. */
  public void set(RecordHandle record, Bytes value, Expiration expiration) {
    write(record, key -> operations.newSet(key, value, expiration));
  }

  /** Adds a {@link RecordHandle#setExp}. */
  public void setExp(RecordHandle record, Expiration expiration) {
    write(
        record, key -> new Operation.SetExp(key, expiration, operations.clock().nextVersion(key)));
  }

  /** Adds a {@link RecordHandle#del}. */
  public void del(RecordHandle record) {
    write(record, operations::newDel);
  }

  /**
   * Makes what is added from now on run after the earlier operations have succeeded.
   *
   * @throws IllegalStateException if there are two stages already
   */
  @CanIgnoreReturnValue
  public Pipeline then() {
    if (firstStageSize > 0) {
      throw new IllegalStateException("a pipeline has at most two stages");
    }
    firstStageSize = parts.size();
    return this;
  }

  /** As {@link #then}, but the second stage is skipped if the very first read finds anything. */
  @CanIgnoreReturnValue
  public Pipeline ifAbsent() {
    stopsIfFound = true;
    return then();
  }

  /**
   * Runs the operations. It blocks, and fails as the methods of {@link Records} do; any of the
   * writes may then have taken effect.
   */
  public void run() {
    Futures.await(send());
  }

  /**
   * Starts the operations without blocking, for callers on an event loop. Unlike those of {@link
   * AsyncRecords}, the future's callbacks run on the caller's thread or on a network thread, so
   * <b>they must not block</b>.
   */
  public CompletableFuture<Void> start() {
    boolean isSlow =
        hasWrites && (operations.clock().mayBlock() || operations.namespace().isVerified());
    return CompletableFuture.completedFuture(this)
        .thenComposeAsync(Pipeline::send, isSlow ? Futures.CALLBACKS : Runnable::run);
  }

  private CompletableFuture<Void> send() {
    if (parts.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    List<Operation> sent = new ArrayList<>(parts.size());
    parts.forEach(part -> sent.add(part.get()));
    NamespaceOperations chosen = hasWrites ? operations.withMajorityReads() : operations;
    return chosen
        .sender()
        .runBatch(
            new Operation.Batch(
                sent, firstStageSize == 0 ? sent.size() : firstStageSize, stopsIfFound),
            chosen::withOwnExpiration)
        .thenAccept(received -> {
          answers = received;
          for (int i = 0; i < received.size(); i++) {
            if (sent.get(i) instanceof Operation.Write write) {
              operations.sender().onWritten(write);
            }
          }
        });
  }

  private void write(RecordHandle record, Function<RecordKey, Operation> operation) {
    RecordKey key = keyOf(record);
    parts.add(() -> operation.apply(key));
    hasWrites = true;
  }

  private RecordKey keyOf(RecordHandle record) {
    if (!record.key().namespace().equals(operations.namespace())) {
      throw new IllegalArgumentException("the record belongs to another namespace");
    }
    return record.key();
  }

  private <T> Supplier<T> read(Operation operation, Function<Answer, T> result) {
    int index = parts.size();
    parts.add(() -> operation);
    return () -> {
      if (index >= answers.size()) {
        throw new IllegalStateException("this read was skipped, or its pipeline has not run");
      }
      return result.apply(answers.get(index));
    };
  }
}
