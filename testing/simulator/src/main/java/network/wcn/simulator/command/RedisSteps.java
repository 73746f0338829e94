package network.wcn.simulator.command;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.wcn.gateway.resp.Reply;
import network.wcn.simulator.spec.KeyModel;

/** The ways in which a Redis client can send commands to the gateway. */
final class RedisSteps {
  /** Runs the commands in its arguments, each of which has its number of words in front. */
  private static final String SCRIPT =
      """
      local replies, at = {}, 1
      while ARGV[at] do
        replies[#replies + 1] = redis.pcall(unpack(ARGV, at + 1, at + ARGV[at]))
        at = at + ARGV[at] + 1
      end
      return replies
      """;

  /** Requests that leave a new connection as it was, with {@code ;} between them. */
  private static final List<String> PREAMBLES =
      List.of(
          "PING;ECHO text;TIME",
          "HELLO 3;AUTH default password;CLIENT ID",
          "SELECT 1;RESET",
          "READONLY;READWRITE",
          "INFO server;CONFIG GET databases;COMMAND COUNT",
          "WATCH key;UNWATCH",
          "MULTI;DEL key;DISCARD");

  private RedisSteps() {}

  static Step single(List<String> command, Step.Kind kind) {
    return new Step(
        "",
        List.of(command),
        kind,
        gateway -> List.of(Replies.of(command, gateway.connect().send(command))));
  }

  /** Sends a command between requests that concern only the connection. */
  static Step withPreamble(List<String> command, Step.Kind kind, Generator generator) {
    String preamble = generator.oneOf(PREAMBLES);
    return new Step(
        "after " + preamble,
        List.of(command),
        kind,
        gateway -> {
          List<Reply> replies =
              gateway.send(join(parse(preamble), List.of(command), parse("QUIT")));
          return List.of(Replies.of(command, replies.get(replies.size() - 2)));
        });
  }

  static Step transaction(List<List<String>> commands) {
    return new Step(
        "MULTI",
        commands,
        Step.Kind.ATOMIC_WRITE,
        gateway -> each(commands, gateway.send(inTransaction(commands)).getLast()));
  }

  /** If {@code EXEC} succeeds, the read's reply must still have held when the write ran. */
  static Step watching(List<String> read, List<String> write) {
    return new Step(
        "WATCH",
        List.of(read, write),
        Step.Kind.ATOMIC_WRITE,
        gateway -> {
          Gateway.Connection connection = gateway.connect();
          String _ = Replies.text(connection.send(List.of("WATCH", Generator.KEY)));
          String seen = Replies.of(read, connection.send(read));
          Reply last =
              inTransaction(List.of(write)).stream().map(connection::send).toList().getLast();
          if (last instanceof Reply.Nil) {
            throw new StepFailedException("the key has changed", /* isUnknownOutcome= */ false);
          }
          return List.of(seen, each(List.of(write), last).getFirst());
        });
  }

  static Step script(List<List<String>> commands, boolean writes, boolean isLoadedFirst) {
    String name = (isLoadedFirst ? "EVALSHA" : "EVAL") + (writes ? "" : "_RO");
    return new Step(
        name,
        commands,
        writes ? Step.Kind.ATOMIC_WRITE : Step.Kind.ATOMIC_READ,
        gateway -> {
          Gateway.Connection connection = gateway.connect();
          String script =
              isLoadedFirst
                  ? Replies.text(connection.send(List.of("SCRIPT", "LOAD", SCRIPT)))
                  : SCRIPT;
          List<String> request = new ArrayList<>(List.of(name, script, "1", Generator.KEY));
          for (List<String> command : commands) {
            request.add(Integer.toString(command.size()));
            request.addAll(command);
          }
          return each(commands, connection.send(request));
        });
  }

  /** Lists or empties the namespace, which has only the one key. */
  static Step listing(String name) {
    return switch (name) {
      case "KEYS" -> counting(name, gateway -> keysIn(gateway.connect().send(List.of(name, "*"))));
      case "SCAN" -> counting(name, RedisSteps::scanAll);
      case "DBSIZE" -> single(List.of(name), Step.Kind.PAGED_READ);
      default -> single(List.of(name), Step.Kind.PLAIN_WRITE);
    };
  }

  private static Step counting(String name, Function<Gateway, Integer> count) {
    return new Step(
        name,
        List.of(List.of("DBSIZE")),
        Step.Kind.PAGED_READ,
        gateway -> List.of(count.apply(gateway).toString()));
  }

  private static int scanAll(Gateway gateway) {
    String cursor = "0";
    int count = 0;
    do {
      List<Reply> page = Replies.elements(gateway.connect().send(List.of("SCAN", cursor)));
      cursor = Replies.text(page.getFirst());
      count += keysIn(page.getLast());
    } while (!cursor.equals("0"));
    return count;
  }

  private static int keysIn(Reply list) {
    return Replies.elements(list).size();
  }

  /** Renames the key and renames it back, which must change nothing. */
  static Step renaming() {
    return new Step(
        "RENAME and back",
        List.of(List.of("EXISTS", Generator.KEY)),
        Step.Kind.PLAIN_WRITE,
        gateway -> {
          Gateway.Connection connection = gateway.connectNonAtomic();
          boolean exists =
              Replies.text(connection.send(List.of("RENAME", Generator.KEY, Gateway.OTHER)))
                  .equals(KeyModel.OK);
          if (exists) {
            String _ =
                Replies.text(connection.send(List.of("RENAME", Gateway.OTHER, Generator.KEY)));
          }
          return List.of(exists ? "1" : "0");
        });
  }

  private static List<String> each(List<List<String>> commands, Reply list) {
    List<Reply> replies = Replies.elements(list);
    return IntStream.range(0, replies.size())
        .mapToObj(i -> Replies.of(commands.get(i), replies.get(i)))
        .toList();
  }

  private static List<List<String>> inTransaction(List<List<String>> commands) {
    return join(parse("MULTI"), commands, parse("EXEC"));
  }

  static List<List<String>> parse(String requests) {
    return Stream.of(requests.split(";", -1)).map(line -> List.of(line.split(" ", -1))).toList();
  }

  private static List<List<String>> join(
      List<List<String>> first, List<List<String>> second, List<List<String>> third) {
    return Stream.of(first, second, third).flatMap(List::stream).toList();
  }
}
