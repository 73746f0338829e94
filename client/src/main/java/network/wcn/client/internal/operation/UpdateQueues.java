package network.wcn.client.internal.operation;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import network.wcn.domain.client.CombinedUpdate.Applied;
import network.wcn.domain.client.CombinedUpdate.Step;
import network.wcn.domain.client.UnknownOutcomes;
import network.wcn.domain.draft.DraftRun;
import network.wcn.domain.operation.UpdateId;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.port.time.Ticker;

/**
 * A client's compare-and-set state: the update queues for records and for whole keys, the caches
 * used for guessing, and the writes whose outcome is unknown. Thread-safe.
 */
public final class UpdateQueues {

  private final SerialQueues<RecordKey, Step, Applied> records;
  private final SerialQueues<MapKey, KeyRounds.Step, DraftRun.Outcome> keys;
  private final RecentUpdates recent = new RecentUpdates();
  private final RecentKeys recentKeys;
  private final UnknownOutcomes unknown = new UnknownOutcomes();
  private final long clientId = new SecureRandom().nextLong();
  private final AtomicLong sequence = new AtomicLong();
  private final Ticker ticker;

  public UpdateQueues(int maxWaiting, Duration timeout, Ticker ticker) {
    Semaphore freeSlots = new Semaphore(maxWaiting);
    this.records = new SerialQueues<>(freeSlots, timeout, ticker);
    this.keys = new SerialQueues<>(freeSlots, timeout, ticker);
    this.recentKeys = new RecentKeys(ticker);
    this.ticker = ticker;
  }

  RecentUpdates recent() {
    return recent;
  }

  UnknownOutcomes unknown() {
    return unknown;
  }

  RecentKeys recentKeys() {
    return recentKeys;
  }

  CompletableFuture<Applied> submit(NamespaceOperations operations, RecordKey key, Step step) {
    return records.submit(key, step, () -> new UpdateRounds(operations, key, recent, ticker)::run);
  }

  CompletableFuture<DraftRun.Outcome> submit(MapKey key, KeyRounds.Step step) {
    return keys.submit(key, step, () -> new KeyRounds(key, this, ticker));
  }

  /** Returns the ID for the next attempt to update a key. */
  UpdateId nextUpdateId(RecordVersion time) {
    return new UpdateId(clientId, sequence.incrementAndGet(), time);
  }
}
