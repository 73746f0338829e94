package network.wcn.domain.usage;

import network.wcn.domain.Checks;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.PeerId;

/**
 * A named client of a private network, and the limits that the owner has set for it.
 *
 * @param maxBytes limit for the live keys, fields and values of the namespace, counted once and not
 *     per replica
 * @param maxOperationsPerSecond limit for reads and writes at all nodes together
 */
public record ClientQuota(
    String name, PeerId client, Namespace namespace, long maxBytes, int maxOperationsPerSecond) {
  /** The value of a limit that is not set. */
  public static final int UNLIMITED = 0;

  /** The highest rate limit, in operations per second. */
  public static final int MAX_RATE = 10_000_000;

  /**
   * Checks the limits.
   *
   * @throws IllegalArgumentException if one is negative, or the rate is above {@link #MAX_RATE}
   */
  public ClientQuota {
    Checks.range("a storage quota", maxBytes, Long.MAX_VALUE);
    Checks.range("a rate limit", maxOperationsPerSecond, MAX_RATE);
  }

  public boolean limitsStorage() {
    return maxBytes != UNLIMITED;
  }

  public boolean limitsRate() {
    return maxOperationsPerSecond != UNLIMITED;
  }

  public ClientQuota withLimits(long bytes, int operationsPerSecond) {
    return new ClientQuota(name, client, namespace, bytes, operationsPerSecond);
  }
}
