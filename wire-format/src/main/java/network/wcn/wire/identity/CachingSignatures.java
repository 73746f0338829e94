package network.wcn.wire.identity;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import network.wcn.domain.Bytes;
import network.wcn.domain.verified.Signatures;

/**
 * Checks a signature that several records share only once. It remembers the latest few thousand
 * results, and forgets all when it is full. Safe for use by many threads.
 */
final class CachingSignatures implements Signatures {
  static final int MAX_RESULTS = 4_096;

  private final Signatures scheme;
  private final Map<Question, Boolean> results = new ConcurrentHashMap<>();

  private record Question(Bytes publicKey, Bytes message, Bytes signature) {}

  CachingSignatures(Signatures scheme) {
    this.scheme = scheme;
  }

  @Override
  public boolean verify(Bytes publicKey, Bytes message, Bytes signature) {
    return scheme.verify(publicKey, message, signature);
  }

  /** Threads that ask at the same time wait for one check. */
  @Override
  public boolean verifyShared(Bytes publicKey, Bytes message, Bytes signature) {
    if (results.size() >= MAX_RESULTS) {
      results.clear();
    }
    return results.computeIfAbsent(
        new Question(publicKey, message, signature), _ -> verify(publicKey, message, signature));
  }
}
