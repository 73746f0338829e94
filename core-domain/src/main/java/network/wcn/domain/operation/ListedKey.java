package network.wcn.domain.operation;

import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;

/**
 * A key in the answer to {@link Operation.ListKeys}.
 *
 * @param evidence a hash of the live record that was found under the key; {@link #UNSURE} if only a
 *     read can tell whether the key exists
 */
public record ListedKey(Bytes key, boolean isMap, long evidence) {
  /** The evidence of a key that has to be read. */
  public static final long UNSURE = 0;

  public boolean isSure() {
    return evidence != UNSURE;
  }

  public ListedKey unsure() {
    return new ListedKey(key, isMap, UNSURE);
  }

  /** Returns the read that checks whether this key exists. */
  public Operation.Read check(Namespace namespace) {
    return isMap
        ? new Operation.HScan(namespace, key, 1, Optional.empty())
        : new Operation.GetExp(namespace, key);
  }

  /** Returns whether the answer to {@link #check} shows that the key exists. */
  public static boolean lives(Answer checked) {
    return (checked instanceof Answer.Expires(var expiration) && expiration.isPresent())
        || (checked instanceof Answer.Page(MapPage page) && !page.entries().isEmpty());
  }
}
