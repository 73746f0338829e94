package network.wcn.bench.counts;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.List;

/** The Redis commands whose work is counted. */
enum CountedCommand {
  SET(1_024),
  GET(1_024),
  /** Takes a lock with a new name. */
  SET_NX(32);

  /** How many keys {@link #SET} and {@link #GET} use in turn. */
  static final int KEYS = 200;

  final int usualValueBytes;

  CountedCommand(int usualValueBytes) {
    this.usualValueBytes = usualValueBytes;
  }

  byte[] request(long sequence, String value) {
    String key = "key-" + sequence % KEYS;
    List<String> words =
        switch (this) {
          case SET -> List.of("SET", key, value, "EX", "3600");
          case GET -> List.of("GET", key);
          case SET_NX -> List.of("SET", "lock-" + sequence, value, "EX", "3600", "NX");
        };
    StringBuilder request = new StringBuilder("*" + words.size() + "\r\n");
    words.forEach(word -> request.append(bulk(word)));
    return request.toString().getBytes(US_ASCII);
  }

  String reply(String value) {
    return this == GET ? bulk(value) : "+OK\r\n";
  }

  private static String bulk(String word) {
    return "$" + word.length() + "\r\n" + word + "\r\n";
  }
}
