package network.wcn.gateway.store;

import java.util.Optional;
import java.util.function.Function;
import network.wcn.domain.draft.MapDraft;
import network.wcn.domain.draft.RecordDraft;
import network.wcn.domain.draft.TtlTooLongException;
import network.wcn.domain.record.Expiration;
import network.wcn.gateway.request.Unsupported;

/**
 * A cell of a key in memory.
 *
 * @param replaced for a string, the hash or set that it replaces when it is created
 */
record DraftCell(RecordDraft record, Optional<MapDraft> replaced) implements Cell {
  @Override
  public Optional<Value> get() {
    return record.value().map(bytes -> new Value(bytes, record.expiration().orElseThrow()));
  }

  @Override
  public Optional<Expiration> expiration() {
    return record.expiration();
  }

  @Override
  public boolean existsForUpdate() {
    return record.exists();
  }

  @Override
  public boolean isOfOtherType() {
    return !record.exists() && replaced.filter(MapDraft::exists).isPresent();
  }

  @Override
  public boolean replacesOtherType() {
    return replaced.isPresent();
  }

  @Override
  public void set(Value value) {
    if (isOfOtherType()) {
      replaced.orElseThrow().delete();
    }
    try {
      record.set(value.bytes(), record.withDefaultTtl(value.expiration()));
    } catch (TtlTooLongException e) {
      throw Unsupported.NETWORK.refusalSaying(e.getMessage() + "; shorten the key's TTL first");
    }
  }

  @Override
  public void expire(Expiration expiration) {
    record.expire(expiration);
  }

  @Override
  public void delete() {
    record.delete();
  }

  @Override
  public <T> T atomically(Function<Cell, T> steps) {
    return steps.apply(this);
  }
}
