package network.wcn.port.backup;

import java.nio.file.Path;
import network.wcn.port.storage.RecordStore;
import network.wcn.port.storage.SpaceUse;

/** An open database that can be copied while it is in use, for backups. */
public interface CopyableStore extends RecordStore {
  /**
   * Writes a database to {@code directory} that holds everything whose {@link #apply} had returned
   * before this call, and of what is applied meanwhile each batch whole or not at all.
   *
   * <p>The copy may share files with this store that neither of them changes any more: do not write
   * to it other than by opening it, and remove it soon.
   *
   * @param directory does not exist, its parent does; on the same file system the copy needs {@link
   *     #copyBytes}
   * @throws network.wcn.port.storage.StoreException if it cannot be written; nothing is left of it
   *     then
   */
  void copyTo(Path directory);

  /**
   * Returns how many bytes a copy on the store's own file system would take now, 0 if it shares
   * nearly all of its files with this store.
   */
  long copyBytes();

  /**
   * Returns a number for what is on stable storage now, which {@link StoreEngine#findLoss} can look
   * for. It is not negative, and grows with each batch that changes something, also from one
   * opening to the next; a copy may begin anew. Called after every batch. By default it stays 0.
   */
  default long commitPosition() {
    return 0;
  }

  /** Returns how the room for writes differs from the disk's free space. Called every second. */
  default SpaceUse spaceUse() {
    return SpaceUse.NONE;
  }

  /**
   * Frees the space of expired records on a disk that is nearly full, and may take hours; closing
   * ends it. An engine that soon frees such space anyway does nothing, which is the default.
   */
  default void reclaim() {}

  /** Returns how many records this store has forgotten since it was opened, in whatever way. */
  long forgotten();
}
