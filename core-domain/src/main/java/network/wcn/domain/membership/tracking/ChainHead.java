package network.wcn.domain.membership.tracking;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import network.wcn.domain.membership.ViewSuccession;

/**
 * The newest block that a provider of the chain knows, and the rules for which provider to believe.
 *
 * <p>A node asks its providers in their configured order and believes the first whose head {@link
 * #isCurrent}. If there is none, it believes the {@link #mostAdvanced}. If even that one {@link
 * #isStalled}, its answers do not confirm the node's view.
 *
 * @param number of the block
 * @param timeSeconds of the block, since the Unix epoch
 * @see ViewSuccession
 */
public record ChainHead(long number, long timeSeconds) {
  /** A provider that follows a chain with a block every few seconds is never further behind. */
  public static final long MAX_LAG_SECONDS = 30;

  /** Longer than any pause between blocks, and than the clock error that a network tolerates. */
  public static final long MAX_AGE_SECONDS = 300;

  /**
   * Returns whether the provider follows the chain, so that no other needs to be asked.
   *
   * @param previous the head that was believed at the previous check
   */
  public boolean isCurrent(Optional<ChainHead> previous, long nowSeconds) {
    return nowSeconds - timeSeconds <= MAX_LAG_SECONDS
        && previous.map(before -> number > before.number).orElse(true);
  }

  /** Returns whether the provider, or the chain itself, has stopped. */
  public boolean isStalled(long nowSeconds) {
    return nowSeconds - timeSeconds > MAX_AGE_SECONDS;
  }

  /** Returns the provider with the highest head; of equal ones the first. */
  public static <T> Optional<T> mostAdvanced(List<T> providers, Function<T, ChainHead> headOf) {
    return providers.stream()
        .reduce(
            (best, next) -> headOf.apply(next).number > headOf.apply(best).number ? next : best);
  }
}
