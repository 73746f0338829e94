package network.wcn.domain.replication.reads;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import network.wcn.domain.Bytes;
import network.wcn.domain.map.DeadFields;
import network.wcn.domain.map.MapState;
import network.wcn.domain.record.FieldVisitor;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredField;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.index.FieldRun;
import network.wcn.domain.replication.index.RunVisitor;

/**
 * Walks one replica's fields of a map in order. It passes the live ones on, and sums up the others.
 * An instance is used once.
 */
public final class FieldWalk implements RunVisitor {
  private final Optional<StoredRecord> header;
  private final MapState map;
  private final long unixMillis;
  private final long firstPeriod;
  private final long mapExpiredMillis;
  private final FieldVisitor ofLive;
  private final Predicate<StoredField> ofDead;
  private final BiPredicate<FieldRun, Boolean> ofRun;
  private final Map<Long, Long> deadSums = new HashMap<>(0);
  private long lastExpiredMillis;
  private boolean isStopped;

  /**
   * Prepares a walk that ends when one of the two visitors returns false.
   *
   * @param header the replica's copy of the map's header
   * @param ofDead gets the dead fields that another replica may lack
   * @param ofRun gets a run and whether it has live values, and returns whether it does without the
   *     fields
   */
  public FieldWalk(
      Optional<StoredRecord> header,
      long unixMillis,
      long gcHorizonSeconds,
      FieldVisitor ofLive,
      Predicate<StoredField> ofDead,
      BiPredicate<FieldRun, Boolean> ofRun) {
    this.ofRun = ofRun;
    MapState stored = MapState.of(header);
    this.header = header;
    this.map = stored.at(unixMillis);
    this.unixMillis = unixMillis;
    this.firstPeriod = DeadFields.firstPeriodAt(gcHorizonSeconds);
    this.ofLive = ofLive;
    this.ofDead = ofDead;
    this.mapExpiredMillis =
        stored.hasExpired(unixMillis) ? stored.ttl().orElseThrow().expiration().unixMillis() : 0;
    header
        .filter(record -> !record.header().isLiveAtMillis(unixMillis))
        .ifPresent(record -> addDead(Bytes.empty(), record.header()));
  }

  /** Returns the map's state at the time of the walk. */
  public MapState map() {
    return map;
  }

  @Override
  public boolean visit(Bytes field, RecordHeader stored, int size, Supplier<Bytes> payload) {
    if (map.shows(stored, unixMillis)) {
      isStopped = !ofLive.visit(field, stored, size, payload);
    } else if (map.header().hides(stored)) {
      // The header stands for these fields in the digest.
      isStopped =
          !ofDead.test(
              new StoredField(field, StoredRecord.tombstone(map.header().clearedAt()).header()));
    } else {
      isStopped =
          DeadFields.periodOf(stored) >= firstPeriod
              && !ofDead.test(new StoredField(field, stored));
      addDead(field, stored);
      if (stored.kind() == PayloadKind.VALUE) {
        lastExpiredMillis = Math.max(lastExpiredMillis, stored.expiration().unixMillis());
      }
    }
    return !isStopped;
  }

  @Override
  public long firstPeriod() {
    return firstPeriod;
  }

  @Override
  public long unixMillis() {
    return unixMillis;
  }

  /** Takes a run only if its values are all hidden, or if none is and it tells which are live. */
  @Override
  public boolean skips(FieldRun run) {
    RecordVersion clearedAt = map.header().clearedAt();
    boolean isHidden = run.areValuesUpTo(clearedAt);
    boolean isVisible = !isHidden && run.areValuesAfter(clearedAt);
    boolean isExpired = isVisible && run.lastEndMillis() <= unixMillis;
    boolean hasLive = isVisible && !isExpired && run.holdsAt(unixMillis);
    if (!(isHidden || isExpired || hasLive) || !ofRun.test(run, hasLive)) {
      return false;
    }
    run.tombstoneSums().forEach(this::addSum);
    if (isVisible) {
      (isExpired ? run.sumsOnceExpired() : run.expiredSums()).forEach(this::addSum);
      lastExpiredMillis =
          Math.max(lastExpiredMillis, isExpired ? run.lastEndMillis() : run.expiredByMillis());
    }
    return true;
  }

  private void addSum(long period, long sum) {
    if (period >= firstPeriod) {
      deadSums.merge(period, sum, Long::sum);
    }
  }

  private void addDead(Bytes field, RecordHeader stored) {
    addSum(DeadFields.periodOf(stored), DeadFields.hashOf(field, stored));
  }

  /** Returns whether a visitor has ended the walk. */
  public boolean isStopped() {
    return isStopped;
  }

  public DeadFields dead() {
    return new DeadFields(firstPeriod, deadSums);
  }

  /** Returns the latest expiration that has hidden a field, or 0. */
  public long lastExpiredMillis() {
    return Math.max(mapExpiredMillis, lastExpiredMillis);
  }

  /** Returns whether the walk has passed a value whose own TTL has ended. */
  public boolean hasExpiredFields() {
    return lastExpiredMillis > 0;
  }

  /** Returns a hash of the map's header while that is in force. */
  long headerHash() {
    return header
        .filter(record -> record.header().isLiveAtMillis(unixMillis))
        .map(record ->
            DeadFields.hashOf(Bytes.empty(), record.header()) ^ map.header().clearedAt().micros())
        .orElse(0L);
  }
}
