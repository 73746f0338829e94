package network.wcn.gateway.command;

import java.util.Optional;
import network.wcn.gateway.resp.Reply;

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
   * Reads the lifetime in a word, and returns its end in milliseconds since the Unix epoch.
   *
   * @param min the least number that this command takes
   * @throws ErrorReplyException if it is no such number, or more than the network allows
   */
  long read(Store store, Arguments arguments, int index, long min) {
    long number = arguments.integer(index);
    long startMillis = isAbsolute ? 0 : store.nowUnixMillis();
    if (number < Math.max(min, Long.MIN_VALUE / unitMillis)
        || number > (Long.MAX_VALUE - startMillis) / unitMillis) {
      throw ErrorReplyException.invalidExpiry(arguments.name());
    }
    return store.allowedEnd(Math.min(startMillis + number * unitMillis, Value.NEVER - 1000));
  }

  /** Returns an end in this form: -1 for none, and -2 if there is no record. */
  Reply show(Optional<Long> end, long nowUnixMillis) {
    if (end.isEmpty() || end.get() >= Value.NEVER) {
      return Reply.of(end.isEmpty() ? -2 : -1);
    }
    long millis = isAbsolute ? end.get() : Math.max(0, end.get() - nowUnixMillis);
    // Rounding down undoes the rounding up of the write; an exact end is rounded as Redis does.
    return Reply.of((end.get() % 1000 == 0 ? millis : millis + unitMillis / 2) / unitMillis);
  }
}
