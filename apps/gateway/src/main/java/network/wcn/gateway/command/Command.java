package network.wcn.gateway.command;

import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;
import network.wcn.gateway.resp.Reply;

/** A command that the gateway serves. */
sealed interface Command {
  /** Returns the name in lower case. */
  String name();

  /** Returns the number of words, the name included; if negative, the least number. */
  int arity();

  default boolean takes(int wordCount) {
    return arity() < 0 ? wordCount >= -arity() : wordCount == arity();
  }

  /** Runs a command on the network, and blocks meanwhile. */
  @FunctionalInterface
  interface Handler {
    Reply run(Store store, Arguments arguments);
  }

  /** One that the gateway answers itself, at once. */
  record OfSession(String name, int arity, BiFunction<Session, Arguments, Reply> handler)
      implements Command {}

  /** One that begins, prepares or ends a transaction. */
  record OfTransaction(String name, int arity, BiFunction<Transaction, Arguments, Action> handler)
      implements Command {}

  /** One that runs or manages Lua scripts. */
  record OfScript(String name, int arity, Function<ScriptCommands, Action> handler)
      implements Command {}

  /** One that reads or writes records. */
  record OfRecords(String name, int arity, Keys keys, boolean writes, Handler handler)
      implements Command {}

  /** Which of a command's words are keys, and which are the only fields that it touches. */
  enum Keys {
    /** It names no key, and may touch every one. */
    ANY,
    FIRST,
    ALL,
    EVERY_OTHER,
    /** A hash, and then fields. */
    FIELDS,
    /** A hash, and then fields with their values. */
    FIELD_PAIRS,
    /** A hash, options, and then {@code FIELDS count} and fields. */
    COUNTED_FIELDS,
    /** The same with a value behind each field. */
    COUNTED_PAIRS;

    boolean hasSeveralKeys() {
      return this == ALL || this == EVERY_OTHER;
    }

    int keyStep() {
      return this == EVERY_OTHER ? 2 : 1;
    }

    List<Bytes> keysIn(Arguments arguments) {
      if (this == ANY) {
        return List.of();
      }
      return hasSeveralKeys()
          ? List.copyOf(words(arguments, 1, keyStep()))
          : List.of(arguments.key());
    }

    /** Returns none if the command may touch all of its keys. */
    Set<Bytes> fieldsIn(Arguments arguments) {
      return switch (this) {
        case ANY, FIRST, ALL, EVERY_OTHER -> Set.of();
        case FIELDS -> words(arguments, 2, 1);
        case FIELD_PAIRS -> words(arguments, 2, 2);
        case COUNTED_FIELDS -> words(arguments, behindCount(arguments), 1);
        case COUNTED_PAIRS -> words(arguments, behindCount(arguments), 2);
      };
    }

    private static int behindCount(Arguments arguments) {
      return arguments.findOption("fields", 2).orElse(arguments.count()) + 2;
    }

    private static Set<Bytes> words(Arguments arguments, int from, int step) {
      return IntStream.iterate(from, i -> i < arguments.count(), i -> i + step)
          .mapToObj(arguments::at)
          .collect(Collectors.toSet());
    }
  }
}
