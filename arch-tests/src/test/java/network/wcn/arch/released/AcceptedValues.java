package network.wcn.arch.released;

import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import network.wcn.app.base.environment.Environment;
import network.wcn.app.base.environment.Variable;

/** Finds out which values a server's variables accept, by giving each a number of samples. */
final class AcceptedValues {
  private static final List<String> SAMPLES =
      List.of(
          "0",
          "1",
          "007",
          "65535",
          "1000000",
          "4294967295",
          "true",
          "FALSE",
          "eu",
          "EU",
          "us-east",
          "relative/path",
          "10.0.0.1",
          "::1",
          "http://localhost:1/path",
          "wss://user:password@localhost",
          "raft://localhost:1",
          "0x" + "ab".repeat(20),
          "0x" + "AB".repeat(20),
          "ab".repeat(20));

  /** Any other text would be looked up in the DNS. */
  private static final List<String> HOSTS = List.of("10.0.0.1", "localhost");

  private AcceptedValues() {}

  /** Returns a line for each variable: the server, the name, and the values that it accepts. */
  static SortedSet<String> of(String server, Consumer<Environment> reader) {
    SortedSet<String> lines = new TreeSet<>();
    for (Variable variable : read(reader, Map.of()).variables()) {
      Stream<String> accepted =
          samplesFor(variable).filter(value -> accepts(reader, variable.name(), value));
      lines.add(
          String.join(" ", Stream.concat(Stream.of(server, variable.name()), accepted).toList()));
    }
    return lines;
  }

  /** Returns the assignments that a server refuses, or just the name if it does not read it. */
  static List<String> refused(Consumer<Environment> reader, String name, List<String> values) {
    if (read(reader, Map.of()).variables().stream().noneMatch(known -> known.name().equals(name))) {
      return List.of(name);
    }
    return values.stream()
        .filter(value -> !accepts(reader, name, value))
        .map(value -> name + "=" + value)
        .toList();
  }

  private static boolean accepts(Consumer<Environment> reader, String name, String value) {
    return read(reader, Map.of(name, value)).problems().stream()
        .noneMatch(problem -> problem.variable().equals(name));
  }

  /** Adds the choices and limits that the variable's description names. */
  private static Stream<String> samplesFor(Variable variable) {
    if (variable.expected().contains("host name")) {
      return HOSTS.stream();
    }
    Stream<String> words = Stream.of(variable.expected().split(",? ", -1));
    Stream<String> named =
        variable.expected().startsWith("one of ")
            ? words.skip(2)
            : words.filter(word -> word.matches("\\d+"));
    return Stream.concat(SAMPLES.stream(), named).distinct();
  }

  private static Environment read(Consumer<Environment> reader, Map<String, String> variables) {
    Environment environment = new Environment(variables);
    reader.accept(environment);
    return environment;
  }
}
