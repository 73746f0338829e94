package network.wcn.gateway.command;

import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import network.wcn.domain.Bytes;
import network.wcn.gateway.request.ErrorReplyException;
import network.wcn.gateway.resp.Reply;
import network.wcn.gateway.store.PeakMeter;
import network.wcn.gateway.store.Store;
import network.wcn.gateway.store.WatchedKey;

/**
 * Reads a key in several calls, and replies only if it has not changed meanwhile. After a change,
 * atomic writers wait for the next attempts.
 */
final class PagedReads {
  private static final int MAX_ATTEMPTS = 4;

  private record Attempt(Reply reply, boolean isSnapshot) {}

  private PagedReads() {}

  static Reply snapshot(Store store, Bytes key, Function<Store, Reply> read) {
    PeakMeter memory = new PeakMeter(store::reserve);
    Supplier<Attempt> attempt =
        () -> {
          WatchedKey watched = new WatchedKey(store, key);
          WatchedKey.begin(List.of(watched), store);
          Reply reply = read.apply(store.metered(memory.newRun()));
          return new Attempt(reply, watched.isUnchangedIn(store));
        };
    Attempt last = attempt.get();
    for (int i = 1; i < MAX_ATTEMPTS && !last.isSnapshot; i++) {
      last = store.records().key(store.location(key)).pausingUpdates(attempt);
    }
    if (!last.isSnapshot) {
      store.requireNonAtomic(
          new ErrorReplyException(
              "TRYAGAIN the key is too large for one step, and changed during each read; use HSCAN or SSCAN, or set GATEWAY_ALLOW_NON_ATOMIC=true"));
    }
    return last.reply;
  }
}
