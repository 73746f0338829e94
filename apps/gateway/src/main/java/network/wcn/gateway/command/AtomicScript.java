package network.wcn.gateway.command;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.Expiration;
import network.wcn.gateway.lua.Script;
import network.wcn.gateway.resp.Reply;

/**
 * Runs one script as one compare-and-set. This is the only place where scripts reach the network.
 *
 * <p>Only running a script tells which record it uses. So a first run has no record, and stops at
 * the first command that needs one. The script then runs against a {@link Draft} of that record,
 * again after each conflict. As in Redis, writes before a Lua error are kept. A refusal or a limit
 * is an exception, which discards the draft.
 */
final class AtomicScript {
  /** A script that derives its key from the time can need another record on its next run. */
  private static final int MAX_RECORDS_TRIED = 4;

  private final Store store;
  private final boolean isReadOnly;
  private final Function<Script.Host, Reply> script;
  private final AtomicLong reservedBytes = new AtomicLong();

  AtomicScript(Store store, boolean isReadOnly, Function<Script.Host, Reply> script) {
    this.store = store;
    this.isReadOnly = isReadOnly;
    this.script = script;
  }

  Reply run(List<Bytes> declaredKeys) {
    Optional<Draft> ofTransaction = store.only();
    if (ofTransaction.isPresent()) {
      try {
        return runOn(
            new ScriptRecord(store.database(), declaredKeys.getFirst(), Optional.empty()),
            ofTransaction.get(),
            Expiration.NEVER);
      } catch (ScriptHost.RecordNeededException _) {
        throw Unsupported.SCRIPT_SCOPE.refusalOf("a queued script on a hash or an undeclared key");
      }
    }
    Optional<ScriptRecord> record = Optional.empty();
    for (int tried = 0; tried <= MAX_RECORDS_TRIED; tried++) {
      try {
        return record
            .map(needed -> commit(store.in(needed.database()), needed))
            .orElseGet(() -> runWith(new ScriptHost(store, isReadOnly, Optional.empty())));
      } catch (ScriptHost.RecordNeededException e) {
        record = Optional.of(e.record());
      }
    }
    throw Unsupported.SCRIPT_SCOPE.refusalOf("a script that uses another key each time it runs");
  }

  /** {@code store} is the database of the record, which the script may have selected itself. */
  private Reply commit(Store store, ScriptRecord record) {
    Bytes key = record.key();
    if (!isReadOnly) {
      store.prepareWrite(key);
    }
    if (record.field().isPresent()) {
      Bytes field = record.field().get();

      Hash hash = store.hash(key);
      return hash.write(
          List.of(field),
          ifNew -> hash.field(field).atomically(draft -> runOn(record, draft, ifNew)));
    }
    return store
        .string(key)
        .atomically(draft -> {
          if (draft.isHash()) {
            throw Unsupported.SCRIPT_SCOPE.refusalOf("a script on a whole hash");
          }
          return runOn(record, draft, Expiration.NEVER);
        });
  }

  private Reply runOn(ScriptRecord record, Draft draft, Expiration ofNewField) {
    // The script's own meter counts the replies of its commands.
    Store inMemory = store.metered(_ -> {}).ofOnly(draft);
    return runWith(
        new ScriptHost(
            inMemory, isReadOnly, Optional.of(new ScriptHost.Loaded(record, draft, ofNewField))));
  }

  /** The reply is counted before the commit, because many can wait for theirs at once. */
  private Reply runWith(ScriptHost host) {
    Reply reply = script.apply(host);
    long bytes = Reply.heapBytes(reply);
    store.reserve(Math.max(0, bytes - reservedBytes.getAndAccumulate(bytes, Math::max)));
    return reply;
  }
}
