package network.wcn.gateway.command;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** What the gateway refuses, with the reason and the commands that need it. */
enum Unsupported {
  CONDITION(
      "compare-and-set covers only one record, so two clients could both succeed",
      "MSETNX RENAMENX COPY MOVE"),
  SCRIPT(
      "the gateway does not run Lua scripts",
      "EVALSHA EVAL_RO EVALSHA_RO SCRIPT FCALL FCALL_RO FUNCTION"),
  TYPE(
      "the network stores only strings and hashes",
      "LPUSH RPUSH LPOP RPOP BLPOP BRPOP LRANGE LLEN SADD SREM SPOP SMEMBERS SISMEMBER SCARD ZADD"
          + " ZREM ZRANGE ZSCORE ZCARD XADD XREAD XRANGE PFADD GEOADD"),
  NOTIFICATION(
      "the network has no pub/sub or other notifications",
      "PUBLISH SUBSCRIBE PSUBSCRIBE SSUBSCRIBE MONITOR");

  private static final Map<String, Unsupported> BY_COMMAND =
      Arrays.stream(values())
          .flatMap(kind -> kind.commands().stream().map(name -> Map.entry(name, kind)))
          .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));

  private final String reason;
  private final String commands;

  Unsupported(String reason, String commands) {
    this.reason = reason;
    this.commands = commands;
  }

  /** Returns why a command is refused, given its name in lower case. */
  static Optional<Unsupported> of(String command) {
    return Optional.ofNullable(BY_COMMAND.get(command));
  }

  String reason() {
    return reason;
  }

  /** Returns the names in lower case. */
  List<String> commands() {
    return List.of(commands.toLowerCase(Locale.ROOT).split(" ", -1));
  }

  /** Returns the error for a command, or for a command and its option. */
  ErrorReplyException refusal(String... words) {
    return refusalOf(String.join(" ", words).toUpperCase(Locale.ROOT));
  }

  ErrorReplyException refusalOf(String subject) {
    return new ErrorReplyException("ERR " + subject + " is not supported: " + reason);
  }
}
