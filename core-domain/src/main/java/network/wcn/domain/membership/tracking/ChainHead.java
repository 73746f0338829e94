package network.wcn.domain.membership.tracking;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import network.wcn.domain.membership.ViewSuccession;

/**
 * The newest block that a chain provider knows, and the rules for which provider to use.
 *
 * <p>A node asks its providers in their configured order, and uses the first whose head {@link
 * #isCurrent}. If there is none, it uses the {@link #mostAdvanced}. If even that one {@link
 * #isStalled}, its replies do not confirm the node's view.
 *
 * @param number the block number
 * @param timeSeconds the block time in Unix seconds
 * @see ViewSuccession
 */
public record ChainHead(long number, long timeSeconds) {
  /**
   * The maximum age of the newest block of a provider that is in sync. This assumes a chain with a
   * block every few seconds.
   */
  public static final long MAX_LAG_SECONDS = 30;

  /** Longer than any pause between blocks, and than the clock error that a network tolerates. */
  public static final long MAX_AGE_SECONDS = 300;

  /**
   * Returns whether the provider is in sync with the chain, so that no other needs to be asked.
   *
   * @param previous the head that was used at the previous check
   */
  public boolean isCurrent(Optional<ChainHead> previous, long nowSeconds) {
    return nowSeconds - timeSeconds <= MAX_LAG_SECONDS
        && previous.map(before -> number > before.number).orElse(true);
  }

  /** Returns whether the provider, or the chain itself, has stopped. */
  public boolean isStalled(long nowSeconds) {
    return nowSeconds - timeSeconds > MAX_AGE_SECONDS;
  }

  /** Returns the provider with the highest head; the first one on a tie. */
  public static <T> Optional<T> mostAdvanced(List<T> providers, Function<T, ChainHead> headOf) {
    return providers.stream()
        .reduce(
            (best, next) -> headOf.apply(next).number > headOf.apply(best).number ? next : best);
  }
}
