package network.wcn.domain.membership.tracking;

import java.math.BigInteger;

/**
 * The greatest version of the contract that any provider has told. It separates the two reasons for
 * a smaller one: the provider lags, or the chain was reorganised.
 *
 * @param seenSeconds when it was first told, since the Unix epoch
 */
public record NewestVersion(BigInteger version, long seenSeconds) {
  /** Before the first answer, and after a reorganisation. */
  public static final NewestVersion NONE = new NewestVersion(BigInteger.ZERO, 0);

  /** Returns what is known after a provider has told {@code told}. */
  public NewestVersion after(BigInteger told, long nowSeconds) {
    return told.compareTo(version) > 0 ? new NewestVersion(told, nowSeconds) : this;
  }

  /** Returns whether {@code told} is older, so that other providers should be asked. */
  public boolean isAheadOf(BigInteger told) {
    return version.compareTo(told) > 0;
  }

  /**
   * Returns whether this version was undone: a provider tells an older one, although it has a block
   * that was made well after this version was seen.
   */
  public boolean isUndoneBy(BigInteger told, ChainHead head) {
    return isAheadOf(told) && head.timeSeconds() - seenSeconds > ChainHead.MAX_AGE_SECONDS;
  }
}
