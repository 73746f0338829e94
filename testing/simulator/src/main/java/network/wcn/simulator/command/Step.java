package network.wcn.simulator.command;

import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import network.wcn.simulator.spec.Call.Order;

/**
 * Something that a caller does to one key, and the commands of the model that mean the same.
 *
 * @param route how the commands are sent, for the log; empty if they are sent as they are
 * @param action blocks, and returns a reply for each command, in the model's form. It throws {@link
 *     StepFailedException} if there is none
 */
record Step(
    String route, List<List<String>> commands, Kind kind, Function<Gateway, List<String>> action) {
  /** What the manual guarantees for a step. */
  enum Kind {
    ATOMIC_READ(Order.LINEARIZABLE),
    ATOMIC_WRITE(Order.LINEARIZABLE),
    PLAIN_READ(Order.PLAIN_READ),
    PAGED_READ(Order.PAGED_READ),
    /**
     * A write that is ordered by its writer's clock, or is several steps. It behaves as in Redis
     * only while nothing else happens to the key, and a failure can leave a part of it.
     */
    PLAIN_WRITE(Order.LINEARIZABLE),

    /**
     * A plain write of one record that fails after reaching one replica. It may take effect at any
     * later time.
     */
    ABANDONED_WRITE(Order.LINEARIZABLE);

    final Order order;

    Kind(Order order) {
      this.order = order;
    }

    boolean writes() {
      return this == ATOMIC_WRITE || this == PLAIN_WRITE || this == ABANDONED_WRITE;
    }
  }

  /** Returns the TTLs that the commands set. */
  LongStream ttlsMillis() {
    return commands.stream().flatMapToLong(Step::ttlMillisOf);
  }

  private static LongStream ttlMillisOf(List<String> words) {
    return IntStream.range(2, words.size())
        .mapToLong(i -> {
          String form = i == 2 ? words.getFirst() : words.get(i - 1);
          if (form.matches("EX|H?EXPIRE|SETEX")) {
            return 1_000 * Long.parseLong(words.get(i));
          }
          return form.matches("PX|H?PEXPIRE|PSETEX") ? Long.parseLong(words.get(i)) : 0;
        })
        .filter(millis -> millis > 0);
  }

  @Override
  public String toString() {
    List<String> lines = commands.stream().map(words -> String.join(" ", words)).toList();
    return String.join("; ", lines) + (route.isEmpty() ? "" : " (" + route + ")");
  }
}
