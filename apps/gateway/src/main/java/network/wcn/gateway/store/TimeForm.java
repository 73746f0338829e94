package network.wcn.gateway.store;

import java.util.Optional;
import network.wcn.domain.record.Expiration;
import network.wcn.gateway.request.Arguments;
import network.wcn.gateway.request.ErrorReplyException;
import network.wcn.gateway.resp.Reply;

/**
 * The four forms in which commands accept and return an expiration, named after the options of
 * {@code SET}.
 */
public enum TimeForm {
  /** Seconds from now. */
  EX(1000, false),
  /** Milliseconds from now. */
  PX(1, false),
  /** Seconds since the Unix epoch. */
  EXAT(1000, true),
  /** Milliseconds since the Unix epoch. */
  PXAT(1, true);

  private final long unitMillis;
  private final boolean isAbsolute;

  TimeForm(long unitMillis, boolean isAbsolute) {
    this.unitMillis = unitMillis;
    this.isAbsolute = isAbsolute;
  }

  /** Returns the form that an option in lower case names. */
  public static Optional<TimeForm> ofOption(String option) {
    return switch (option) {
      case "ex" -> Optional.of(EX);
      case "px" -> Optional.of(PX);
      case "exat" -> Optional.of(EXAT);
      case "pxat" -> Optional.of(PXAT);
      default -> Optional.empty();
    };
  }

  /**
   * Reads the time in a word.
   *
   * @param min the smallest number that this command accepts
   * @throws ErrorReplyException if the number is invalid, or exceeds the network's maximum TTL
   */
  public Expiration read(Store store, Arguments arguments, int index, long min) {
    long number = arguments.integer(index);
    long startMillis = isAbsolute ? 0 : store.nowUnixMillis();
    if (number < Math.max(min, Long.MIN_VALUE / unitMillis)
        || number > (Long.MAX_VALUE - startMillis) / unitMillis) {
      throw ErrorReplyException.invalidExpiry(arguments.name());
    }
    Expiration granted = store.grant(expirationAt(startMillis + number * unitMillis));
    return isAbsolute ? granted : store.asTtl(granted);
  }

  /** Returns the nearest expiration that can be stored as a TTL. */
  public static Expiration expirationAt(long unixMillis) {
    return Expiration.ofUnixMillis(Math.clamp(unixMillis, 0, Expiration.NEVER.unixMillis() - 1000));
  }

  /** Returns an expiration in this form: -1 for no TTL, and -2 if there is no record. */
  public Reply toReply(Optional<Expiration> expiration, Store store) {
    if (expiration.isEmpty() || !expiration.get().isExplicit()) {
      return Reply.of(expiration.isEmpty() ? -2 : -1);
    }
    if (isAbsolute) {
      store.fixTtls();
    }
    long millis =
        Math.max(
            0, isAbsolute ? expiration.get().unixMillis() : store.millisUntil(expiration.get()));
    // Rounding down undoes the network's rounding up. An exact time is rounded as Redis does.
    return Reply.of((expiration.get().isExact() ? millis + unitMillis / 2 : millis) / unitMillis);
  }
}
