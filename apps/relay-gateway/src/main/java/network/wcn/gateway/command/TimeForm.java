package network.wcn.gateway.command;

import java.util.Optional;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.TimeToLive;

/** The four ways in which commands give and answer the end of a record, named like options. */
enum TimeForm {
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
  static Optional<TimeForm> ofOption(String option) {
    return switch (option) {
      case "ex" -> Optional.of(EX);
      case "px" -> Optional.of(PX);
      case "exat" -> Optional.of(EXAT);
      case "pxat" -> Optional.of(PXAT);
      default -> Optional.empty();
    };
  }

  /**
   * Reads the lifetime in a word.
   *
   * @param min the least number that this command takes
   * @throws ErrorReplyException if it is no such number, or more than the network allows
   */
  Lifetime read(Arguments arguments, int index, long min, long nowUnixMillis) {
    long number = arguments.integer(index);
    long startMillis = isAbsolute ? 0 : nowUnixMillis;
    if (number < Math.max(min, Long.MIN_VALUE / unitMillis)
        || number > (Long.MAX_VALUE - startMillis) / unitMillis) {
      throw ErrorReplyException.invalidExpiry(arguments.name());
    }
    long millis = number * unitMillis;
    // A record ends at a whole second, so what PTTL shows may be a little more than the limit.
    if (startMillis + millis >= nowUnixMillis + TimeToLive.MAX.plusSeconds(1).toMillis()) {
      throw Unsupported.LIFETIME.refusalOf("this lifetime");
    }
    return isAbsolute ? new Lifetime.Until(millis) : new Lifetime.For(millis);
  }

  /** Returns an expiration in this form. Rounding down undoes the rounding up of the write. */
  long show(Expiration expiration, long nowUnixMillis) {
    long endMillis = expiration.unixSeconds() * 1000;
    return (isAbsolute ? endMillis : Math.max(0, endMillis - nowUnixMillis)) / unitMillis;
  }
}
