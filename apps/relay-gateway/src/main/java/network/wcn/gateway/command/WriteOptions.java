package network.wcn.gateway.command;

import java.util.Map;
import java.util.Optional;

/** Reads the options with which commands give a lifetime, and refuses those that are conditions. */
final class WriteOptions {
  private WriteOptions() {}

  /**
   * Returns the lifetime in the words from {@code from} up to {@code to}, if they give one.
   *
   * @param refused the other options that Redis has for this command
   * @param min the least time that this command takes
   */
  static Optional<Lifetime> lifetime(
      Store store,
      Arguments arguments,
      int from,
      int to,
      Map<String, Unsupported> refused,
      long min) {
    Optional<TimeForm> chosen = Optional.empty();
    for (int i = from; i < to; i += 2) {
      String option = arguments.option(i);
      Unsupported refusal = refused.get(option);
      if (refusal != null) {
        throw refusal.refusal(arguments.name(), option);
      }
      Optional<TimeForm> form = TimeForm.ofOption(option);
      if (form.isEmpty() || i + 1 == to || (chosen.isPresent() && !chosen.equals(form))) {
        throw ErrorReplyException.syntax();
      }
      chosen = form;
    }
    return chosen.map(form -> form.read(arguments, to - 1, min, store.nowUnixMillis()));
  }

  /** Refuses the word behind the time of {@code EXPIRE} and its like, which can be no other. */
  static ErrorReplyException conditionOfExpiry(Arguments arguments, int index) {
    return switch (arguments.option(index)) {
      case "nx", "xx", "gt", "lt" ->
          Unsupported.CONDITION.refusal(arguments.name(), arguments.option(index));
      default -> new ErrorReplyException("ERR Unsupported option " + arguments.text(index));
    };
  }
}
