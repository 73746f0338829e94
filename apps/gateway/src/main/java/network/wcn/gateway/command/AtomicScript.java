package network.wcn.gateway.command;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import network.wcn.domain.Bytes;
import network.wcn.domain.draft.Wanted;
import network.wcn.gateway.request.Unsupported;
import network.wcn.gateway.resp.Reply;
import network.wcn.gateway.store.Database;
import network.wcn.gateway.store.Store;

/**
 * Runs one script as one atomic step on a key.
 *
 * <p>The key that a script uses is known only once it runs. So a first run has no key, and stops at
 * the first command that needs one. The script then runs against a draft of that key, again after
 * each conflict. As in Redis, writes before a Lua error are kept. A refusal or a limit is an
 * exception, which discards the draft.
 */
final class AtomicScript {
  private final Store store;
  private final ScriptCall call;

  private record ScriptKey(Database database, Bytes key) {}

  /** Stops a run whose key has not been read. */
  private static final class KeyNeededException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient ScriptKey key;
    private final transient Wanted wanted;

    KeyNeededException(ScriptKey key, Wanted wanted) {
      super(null, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
      this.key = key;
      this.wanted = wanted;
    }
  }

  AtomicScript(Store store, ScriptCall call) {
    this.store = store;
    this.call = call;
  }

  Reply run() {
    if (store.isInStep()) {
      try {
        return runOn(
            store, call.keyInTransaction().map(key -> new ScriptKey(store.database(), key)));
      } catch (KeyNeededException _) {
        throw call.outsideTransaction("an undeclared key");
      }
    }
    Supplier<Reply> next = this::runWithoutKey;
    for (int tried = 0; tried <= ScriptCall.MAX_KEYS_TRIED; tried++) {
      try {
        return next.get();
      } catch (KeyNeededException e) {
        next = () -> commit(e.key, e.wanted.and(Wanted.VALUES));
      }
    }
    throw Unsupported.SCRIPT_SCOPE.refusalOf("a script that uses another key each time it runs");
  }

  private Reply runWithoutKey() {
    Reply reply = runOn(store, Optional.empty());
    if (call.time().isProvisional() && !call.declaredKeys().isEmpty()) {
      // The time may have decided that no key is needed. It is replaced in either case, because
      // replacing it only for runs that need the key would make those rarer.
      throw new KeyNeededException(
          new ScriptKey(store.database(), call.declaredKeys().getFirst()), Wanted.NOTHING);
    }
    return reply;
  }

  private Reply commit(ScriptKey needed, Wanted wanted) {
    Store ofKey = store.in(needed.database);
    Function<Store, Reply> steps = step -> runOn(step.in(store.database()), Optional.of(needed));
    if (call.isReadOnly()) {
      return ofKey.read(needed.key, wanted, steps);
    }
    return ofKey.update(needed.key, wanted, steps);
  }

  private Reply runOn(Store step, Optional<ScriptKey> loaded) {
    AtomicBoolean hasUsedKey = new AtomicBoolean();
    ScriptHost.Target target =
        (database, command, arguments) -> {
          List<Bytes> keys = command.keys().keysIn(arguments);
          if (keys.size() != 1) {
            throw ScriptHost.refusal(Unsupported.SCRIPT_SCOPE, arguments);
          }
          ScriptKey needed = new ScriptKey(database, keys.getFirst());
          if (!loaded.equals(Optional.of(needed))) {
            throw hasUsedKey.get()
                ? ScriptHost.refusal(Unsupported.SCRIPT_SCOPE, arguments)
                : new KeyNeededException(needed, command.wantedFor(arguments));
          }
          hasUsedKey.set(true);
          return command.handler().run(step.metered(call.memory().newRun()), arguments);
        };
    return call.runOnce(step, target);
  }
}
