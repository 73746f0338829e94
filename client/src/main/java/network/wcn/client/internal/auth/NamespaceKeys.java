package network.wcn.client.internal.auth;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import network.wcn.domain.auth.TokenRequest;
import network.wcn.domain.identity.Namespace;
import network.wcn.wire.identity.SecretKey;

/**
 * Remembers the keys of a client's private namespaces, and the newest token of each, which every
 * node accepts. Safe for use by many threads.
 *
 * <p>The first 64 namespaces are kept for good, and share one token. That is the token of direct
 * calls, and nodes of earlier revisions keep only one for each connection. Of further namespaces
 * the latest {@value #MAX_RECENT} are kept; one that is forgotten needs a new token, no more.
 */
final class NamespaceKeys {
  private static final int MAX_RECENT = 10_000;

  @GuardedBy("this")
  private final Map<Namespace, Known> first = new HashMap<>();

  @GuardedBy("this")
  private final SequencedMap<Namespace, Known> recent = new LinkedHashMap<>();

  private record Known(SecretKey key, AccessToken token) {}

  synchronized void add(Namespace namespace, SecretKey key) {
    put(namespace, find(namespace).orElseGet(() -> new Known(key, AccessToken.NONE)));
  }

  /** Notes that {@code token} opens the namespaces of {@code keys}. */
  synchronized void add(Map<Namespace, SecretKey> keys, AccessToken token) {
    keys.forEach((namespace, key) -> put(namespace, new Known(key, token)));
  }

  @GuardedBy("this")
  private void put(Namespace namespace, Known known) {
    if (first.size() < TokenRequest.MAX_NAMESPACES || first.containsKey(namespace)) {
      first.put(namespace, known);
      return;
    }
    recent.putLast(namespace, known);
    if (recent.size() > MAX_RECENT) {
      recent.pollFirstEntry();
    }
  }

  private synchronized Optional<Known> find(Namespace namespace) {
    return Optional.ofNullable(first.getOrDefault(namespace, recent.get(namespace)));
  }

  Optional<SecretKey> keyOf(Namespace namespace) {
    return find(namespace).map(Known::key);
  }

  AccessToken tokenOf(Namespace namespace) {
    return find(namespace).map(Known::token).orElse(AccessToken.NONE);
  }

  /** Returns the namespaces that share one token, with their keys. */
  synchronized Map<Namespace, SecretKey> first() {
    return first.entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, entry -> entry.getValue().key));
  }
}
