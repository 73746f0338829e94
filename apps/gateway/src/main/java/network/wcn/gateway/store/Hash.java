package network.wcn.gateway.store;

import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.Expiration;
import network.wcn.gateway.resp.Reply;

/** A Redis hash, which is stored as a map of the network. */
public sealed interface Hash extends HashContent permits DraftHash, PerRecordHash {
  Cell field(Bytes name);

  /** Fails with {@code WRONGTYPE} if the key has another type. */
  void requireType();

  /**
   * Stores fields that have no TTL of their own, and returns how many of {@code counted} existed.
   */
  int setAll(Map<Bytes, Bytes> fields, Set<Bytes> counted);

  /** Deletes fields, and returns how many existed. */
  int deleteAll(Set<Bytes> names);

  /**
   * Returns the expiration of the whole hash that its cells have a copy of, or {@link
   * Expiration#NEVER}.
   */
  Expiration ownExpiration();

  /** Runs a write of the fields {@code names}, passing it the {@link #ownExpiration}. */
  Reply write(Collection<Bytes> names, Function<Expiration, Reply> write);

  /** Notes that a field has been given a TTL of its own. */
  void markOwnTtl(Bytes name, Expiration expiration);
}
