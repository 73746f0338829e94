package network.wcn.gateway.command;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.Expiration;
import network.wcn.gateway.request.Arguments;
import network.wcn.gateway.request.ErrorReplyException;
import network.wcn.gateway.store.Cell;
import network.wcn.gateway.store.Store;
import network.wcn.gateway.store.TimeForm;
import network.wcn.gateway.store.Value;

/**
 * The options of {@code SET} and similar commands.
 *
 * @param expiration what a TTL or {@code PERSIST} asks for
 * @param flags the other options, in lower case
 * @param compared the value after {@code IFEQ} or {@code IFNE}
 */
record WriteOptions(Optional<Expiration> expiration, Set<String> flags, Optional<Bytes> compared) {
  /** A command accepts at most one option from each group. */
  private static final List<Set<String>> EXCLUSIVE =
      List.of(
          Set.of("ex", "px", "exat", "pxat", "keepttl", "persist"),
          Set.of("nx", "xx", "ifeq", "ifne"),
          Set.of("fnx", "fxx"));

  /**
   * Reads the words from {@code from} up to {@code to}.
   *
   * @param known the options that this command accepts, besides the four TTL options
   * @param min the smallest time value that this command accepts
   */
  static WriteOptions read(
      Store store, Arguments arguments, int from, int to, Set<String> known, long min) {
    Set<String> given = new HashSet<>();
    Optional<Integer> timeIndex = Optional.empty();
    Optional<Bytes> compared = Optional.empty();
    for (int i = from; i < to; i++) {
      String option = arguments.option(i);
      boolean isTime = TimeForm.ofOption(option).isPresent();
      boolean hasWord = isTime || option.startsWith("if");

      if (!(isTime || known.contains(option))
          || (hasWord && ++i == to)
          || isExcludedBy(given, option)) {
        throw ErrorReplyException.syntax();
      }
      given.add(option);
      if (isTime) {
        timeIndex = Optional.of(i);
      } else if (hasWord) {
        compared = Optional.of(arguments.at(i));
      }
    }
    given.retainAll(known);
    Optional<Expiration> expiration =
        given.remove("persist")
            ? Optional.of(store.grant(Expiration.NEVER))
            : timeIndex.map(i ->
                TimeForm.ofOption(arguments.option(i - 1))
                    .orElseThrow()
                    .read(store, arguments, i, min));
    return new WriteOptions(expiration, given, compared);
  }

  private static boolean isExcludedBy(Set<String> earlier, String option) {
    if (earlier.isEmpty() || earlier.contains(option)) {
      return false;
    }
    for (Set<String> group : EXCLUSIVE) {
      if (group.contains(option)) {
        return !Collections.disjoint(group, earlier);
      }
    }
    return false;
  }

  boolean has(String flag) {
    return flags.contains(flag);
  }

  /** Returns these options without those that concern the whole key. */
  WriteOptions ofField() {
    Set<String> own = new HashSet<>(flags);
    own.removeAll(Set.of("nx", "xx"));
    return new WriteOptions(expiration, own, compared);
  }

  /** Returns whether the conditions hold for a cell with this value. */
  boolean allow(Optional<Bytes> old) {
    boolean isRefused = old.isPresent() ? has("nx") || has("fnx") : has("xx") || has("fxx");
    return !isRefused && !has(old.equals(compared) ? "ifne" : "ifeq");
  }

  /** Stores a value if the conditions hold, and returns whether they do. */
  boolean set(Cell cell, Bytes value, Expiration unlessKept) {
    boolean isAllowed =
        allow(compared.isPresent() ? cell.bytes() : cell.expiration().map(_ -> Bytes.empty()));
    if (isAllowed) {
      cell.set(new Value(value, cell.expiration().filter(_ -> has("keepttl")).orElse(unlessKept)));
    }
    return isAllowed;
  }
}
