package network.wcn.gateway.command;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The options of {@code EXPIRE} and its like.
 *
 * @param needsMark whether it asks if there is a TTL, in a gateway that gives every key one
 */
record ExpiryCondition(Set<String> flags, boolean needsMark) {
  /** That of {@code PERSIST}, which also removes a default TTL. */
  static final ExpiryCondition HAS_LIFETIME = new ExpiryCondition(Set.of("persist"), false);

  /** Reads the words from {@code from} up to {@code to}. */
  static ExpiryCondition read(Store store, Arguments arguments, int from, int to) {
    Set<String> flags = new HashSet<>();
    for (int i = from; i < to; i++) {
      if (!Set.of("nx", "xx", "gt", "lt").contains(arguments.option(i))) {
        throw new ErrorReplyException("ERR Unsupported option " + arguments.text(i));
      }
      flags.add(arguments.option(i));
    }
    if (flags.contains("nx") && flags.size() > 1) {
      throw new ErrorReplyException(
          "ERR NX and XX, GT or LT options at the same time are not compatible");
    }
    if (flags.contains("gt") && flags.contains("lt")) {
      throw new ErrorReplyException("ERR GT and LT options at the same time are not compatible");
    }
    return new ExpiryCondition(
        flags, (flags.contains("nx") || flags.contains("xx")) && store.defaultEnd() != Value.NEVER);
  }

  boolean allows(long oldEnd, long newEnd) {
    // An end that the network has rounded up is compared with one that it would round up.
    long compared = oldEnd % 1000 == 0 ? Math.ceilDiv(newEnd, 1000) * 1000 : newEnd;
    return !flags.contains(oldEnd >= Value.NEVER ? "xx" : "nx")
        && (!flags.contains("persist") || oldEnd != Value.NEVER)
        && (!flags.contains("gt") || compared > oldEnd)
        && (!flags.contains("lt") || compared < oldEnd);
  }

  /**
   * Gives a cell another end, and returns whether this allows that; nothing if there is no cell.
   *
   * @param noEnd the end of a cell without a lifetime of its own, and the latest that it can get
   */
  Optional<Boolean> expire(Cell cell, long end, long noEnd) {
    if (!flags.isEmpty()) {
      return cell.atomically(draft ->
          draft
              .end()
              .map(old -> {
                if (needsMark && old != noEnd && draft.hasUnmarkedTtl()) {
                  throw Unsupported.TTL_CONDITION.refusalOf("NX or XX on a TTL");
                }
                return expireIf(
                    allows(old == noEnd ? Value.NEVER : old, end), draft, Value.within(end, noEnd));
              }));
    }
    return expireIf(cell.findsToChange(), cell, Value.within(end, noEnd))
        ? Optional.of(true)
        : Optional.empty();
  }

  private static boolean expireIf(boolean isAllowed, Cell cell, long end) {
    if (isAllowed) {
      cell.expire(end);
    }
    return isAllowed;
  }
}
