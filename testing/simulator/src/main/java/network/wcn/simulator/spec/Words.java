package network.wcn.simulator.spec;

import static network.wcn.simulator.spec.KeyState.NEVER;

import java.util.List;
import java.util.OptionalLong;

/**
 * A well-formed command in upper case, and the time at which it runs.
 *
 * @param all the command's name, its key, and its other arguments
 * @param now Unix milliseconds
 */
record Words(List<String> all, long now) {
  String name() {
    return all.getFirst();
  }

  /** Returns {@code PTTL} for both {@code PTTL} and {@code HPTTL}. */
  private String nameWithoutType() {
    return name().startsWith("H") ? name().substring(1) : name();
  }

  String at(int index) {
    return all.get(index);
  }

  long number(int index) {
    return Long.parseLong(at(index));
  }

  List<String> from(int index) {
    return all.subList(index, all.size());
  }

  boolean has(String option) {
    return from(1).contains(option);
  }

  String after(String option) {
    return at(all.indexOf(option) + 1);
  }

  /** Returns the words that follow {@code FIELDS count}. */
  List<String> fields() {
    return from(all.indexOf("FIELDS") + 2);
  }

  /** Returns the expiration that an option such as {@code EX 10} or {@code PERSIST} asks for. */
  OptionalLong expirationOption() {
    for (String unit : List.of("EX", "PX", "EXAT", "PXAT")) {
      if (has(unit)) {
        return OptionalLong.of(expiration(unit, Long.parseLong(after(unit))));
      }
    }
    return has("PERSIST") ? OptionalLong.of(NEVER) : OptionalLong.empty();
  }

  /** Returns the expiration that follows the key, in the unit of the command's name. */
  long expirationArgument() {
    return expiration(nameWithoutType(), number(2));
  }

  /** A unit that begins with P is in milliseconds, and one that ends with AT is a Unix time. */
  private long expiration(String unit, long amount) {
    return amount * (unit.startsWith("P") ? 1 : 1_000) + (unit.endsWith("AT") ? 0 : now);
  }

  /** Returns whether the option NX, XX, GT or LT allows changing an expiration. */
  boolean allowsChange(long from, long to) {
    return !(has("NX") && from != NEVER)
        && !(has("XX") && from == NEVER)
        && !(has("GT") && to <= from)
        && !(has("LT") && to >= from);
  }

  /** Returns the reply of {@code TTL}, {@code HPEXPIRETIME} or a similar command. */
  long report(long expiresAt) {
    if (expiresAt == NEVER) {
      return -1;
    }
    long millis = name().endsWith("TTL") ? Math.max(0, expiresAt - now) : expiresAt;
    return nameWithoutType().startsWith("P") ? millis : (millis + 500) / 1_000;
  }
}
