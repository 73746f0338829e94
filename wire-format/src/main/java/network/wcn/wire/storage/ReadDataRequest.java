package network.wcn.wire.storage;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.keyspace.ShardSet;

/**
 * Asks for all stored records whose keys hash into a range, both ends included. In this way
 * operators copy shards from each other.
 *
 * <p>{@code among} limits the answer to some shards. Only our own databases support it, and confirm
 * it in {@link ReadDataMessage.Accepted}. A range that ends before it starts holds nothing.
 *
 * @param allowsIncomplete whether a database that is being refilled is to send what it has; only
 *     together with {@code among}
 * @param isVerifiedOnly whether records outside of verified namespaces may be left out; only
 *     together with {@code among}
 * @see "docs/internals/protocol.md#bulk-transfer"
 */
public record ReadDataRequest(
    long first,
    long last,
    long keyspaceVersion,
    Optional<ShardSet> among,
    boolean allowsIncomplete,
    boolean isVerifiedOnly) {
  public ReadDataRequest(
      long first,
      long last,
      long keyspaceVersion,
      Optional<ShardSet> among,
      boolean allowsIncomplete) {
    this(first, last, keyspaceVersion, among, allowsIncomplete, false);
  }

  public ReadDataRequest(long first, long last, long keyspaceVersion, Optional<ShardSet> among) {
    this(first, last, keyspaceVersion, among, false);
  }

  public ReadDataRequest(long first, long last, long keyspaceVersion) {
    this(first, last, keyspaceVersion, Optional.empty());
  }

  /** Returns the shards whose records are asked for, in whole or in part. */
  public ShardSet shards() {
    return among.orElseGet(() ->
        isEmpty()
            ? ShardSet.EMPTY
            : ShardSet.EMPTY.with(
                List.of(new ShardSet.Range(ShardId.owning(first), ShardId.owning(last)))));
  }

  public boolean isEmpty() {
    return Long.compareUnsigned(first, last) > 0;
  }
}
