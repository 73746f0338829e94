package network.wcn.gateway.store;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import network.wcn.domain.Bytes;
import network.wcn.domain.draft.KeyTooLargeException;
import network.wcn.domain.draft.KeyVersion;
import network.wcn.domain.draft.Wanted;
import network.wcn.gateway.request.ErrorReplyException;
import network.wcn.gateway.resp.Reply;

/**
 * A key that one connection has watched. Safe for use by several threads.
 *
 * <p>A key or field that is created and deleted again leaves the {@link KeyVersion} as it was. A
 * transaction may depend on a read that came in between, so such reads check the version too.
 */
public final class WatchedKey {
  private final Store store;
  private final Bytes key;
  private final CompletableFuture<Optional<KeyVersion>> version = new CompletableFuture<>();
  private volatile boolean wasSeenChanged;

  public WatchedKey(Store store, Bytes key) {
    this.store = store;
    this.key = key;
  }

  public Store store() {
    return store;
  }

  public Bytes key() {
    return key;
  }

  /** Reads the version with which later ones are compared. */
  public void begin(Store current) {
    version.complete(versionIn(current));
  }

  /** Returns whether the key is unchanged since {@link #begin}; false if that call failed. */
  public boolean isUnchangedIn(Store current) {
    return !wasSeenChanged && version.isDone() && version.resultNow().equals(versionIn(current));
  }

  private Optional<KeyVersion> versionIn(Store current) {
    return current.read(key, Wanted.VALUES, step -> step.key(key).version());
  }

  /** Runs a read of only this key, and notes in the same atomic step whether it has changed. */
  Reply readAndCheck(Store current, Wanted wanted, Function<Store, Reply> read) {
    try {
      Map.Entry<Boolean, Reply> seen =
          current.read(
              key,
              wanted.and(Wanted.VALUES),
              step ->
                  Map.entry(
                      fitsAndIsUnchangedIn(step),
                      ErrorReplyException.replyUnlessRefused(() -> read.apply(step))));
      if (!seen.getKey()) {
        wasSeenChanged = true;
      }
      return seen.getValue();
    } catch (KeyTooLargeException _) {
      Reply reply = read.apply(current);
      if (!fitsAndIsUnchangedIn(current)) {
        wasSeenChanged = true;
      }
      return reply;
    }
  }

  /** The key fitted into one step at {@link #begin}, so it has changed if it no longer does. */
  private boolean fitsAndIsUnchangedIn(Store current) {
    try {
      return isUnchangedIn(current);
    } catch (KeyTooLargeException _) {
      wasSeenChanged = true;
      return false;
    }
  }
}
