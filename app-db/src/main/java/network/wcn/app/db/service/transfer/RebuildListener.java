package network.wcn.app.db.service.transfer;

import java.util.OptionalLong;
import network.wcn.domain.keyspace.ShardSet;

/** Receives the events that show whether a database is in use, and whether it is being rebuilt. */
public interface RebuildListener {
  RebuildListener NONE = new RebuildListener() {};

  /** A read or write has arrived. Must not block, except at most twice in a database's life. */
  default void requested(OptionalLong keyspaceVersion) {}

  /** A batch of another operator's records is about to be stored; it may be empty. */
  default void imported() {}

  /** A node that does not report missing shards has delivered a whole transfer. */
  default void referenceTransferEnded() {}

  /** A node of the reference has sent {@code shards}, but some records could not be stored. */
  default void referenceTransferLost(ShardSet shards) {}
}
