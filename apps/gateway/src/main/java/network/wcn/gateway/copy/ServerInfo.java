package network.wcn.gateway.copy;

import java.util.HashMap;
import java.util.Map;
import network.wcn.domain.Bytes;
import network.wcn.gateway.resp.Reply;

/** What a Redis server answers to {@code INFO}. It is empty if the user may not ask. */
record ServerInfo(Map<String, String> values) {
  /** Asks for one section, or for "default". */
  static ServerInfo of(RedisConnection server, String section) {
    Map<String, String> values = new HashMap<>();
    if (server.call("INFO", section) instanceof Reply.Bulk(Bytes text)) {
      text.toUtf8()
          .lines()
          .map(line -> line.split(":", 2))
          .filter(parts -> parts.length == 2)
          .forEach(parts -> values.put(parts[0], parts[1]));
    }
    return new ServerInfo(values);
  }

  boolean isEmpty() {
    return values.isEmpty();
  }

  boolean has(String name, String value) {
    return value.equals(values.get(name));
  }

  /** Returns 0 if the server does not report that number. */
  long number(String name) {
    String text = values.getOrDefault(name, "");
    return text.matches("-?\\d{1,18}") ? Long.parseLong(text) : 0;
  }

  /** Returns the number of keys in each database that has any. */
  Map<Integer, Long> keyCounts() {
    Map<Integer, Long> counts = new HashMap<>();
    values.forEach((name, text) -> {
      if (name.matches("db\\d{1,9}") && text.matches("keys=\\d{1,18}(,.*)?")) {
        counts.put(Integer.valueOf(name.substring(2)), Long.valueOf(text.split("[=,]", 3)[1]));
      }
    });
    return counts;
  }
}
