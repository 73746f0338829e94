package network.wcn.app.db.store;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import network.wcn.app.base.lifecycle.TooOldException;
import network.wcn.domain.release.Release;
import network.wcn.domain.release.ServerReleases;
import network.wcn.port.storage.StoreException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The release that the network has finalized, as this database's nodes report it. It is kept in the
 * manifest. Thread-safe.
 */
public final class FinalizedRelease {
  private static final Logger log = LoggerFactory.getLogger(FinalizedRelease.class);

  private final ManifestFile manifest;
  private final Release installed;

  @GuardedBy("this")
  private Runnable onNative = () -> {};

  public FinalizedRelease(ManifestFile manifest, Release installed) {
    this.manifest = manifest;
    this.installed = installed;
  }

  public ServerReleases releases() {
    return new ServerReleases(installed, manifest.get().finalized());
  }

  /** Returns whether {@link #adopt} would change anything. */
  public boolean isNew(Release release) {
    ServerReleases known = releases();
    return !known.finalizing(release).equals(known);
  }

  /**
   * Records that {@code release} is finalized. This takes effect only once the manifest is saved.
   *
   * @throws TooOldException if this server runs an earlier release; nothing is saved then
   */
  public synchronized void adopt(Release release) {
    if (!isNew(release)) {
      return;
    }
    boolean wasNative = isNative();
    ServerReleases next = releases().finalizing(release);
    if (next.isTooOld()) {
      throw new TooOldException("database", next);
    }
    try {
      manifest.changeDurably(saved -> saved.withFinalized(release.withoutPatch()));
      log.atInfo().addKeyValue("release", release).log("The release is finalized");
      if (!wasNative) {
        onNative.run();
      }
    } catch (StoreException fault) {
      log.atDebug()
          .setCause(fault)
          .log("Could not save the finalized release; the nodes repeat it");
    }
  }

  /** Runs {@code action} once: now if the network is known to be native, or else when it is. */
  public synchronized void whenNative(Runnable action) {
    onNative = action;
    if (isNative()) {
      action.run();
    }
  }

  /** Returns whether the network is known to be in native mode. */
  public boolean isNative() {
    return manifest.get().finalized().isPresent();
  }
}
