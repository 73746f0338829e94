package network.wcn.bench.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One use of a Redis server.
 *
 * @param requests returns the next pipeline, as inline commands
 */
record Feature(String name, Supplier<List<String>> requests) {
  private static final int KEYS = 2_000;
  private static final int HASHES = 500;
  private static final int HASH_FIELDS = 8;
  private static final int LARGE_SIZE = 5_000;
  private static final int PART = 100;
  private static final String VALUE = "v".repeat(100);
  private static final String RATE_LIMITER =
      "\"local n = redis.call('incr', KEYS[1])"
          + " if n == 1 then redis.call('pexpire', KEYS[1], 60000) end return n\"";

  static final List<Feature> ALL =
      List.of(
          one("GET", key -> "GET k" + key),
          one("GET, missing", key -> "GET missing" + key),
          one("SET", key -> "SET k" + key + " " + VALUE),
          one("INCR", key -> "INCR counter" + key),
          one("EXPIRE", key -> "EXPIRE k" + key + " " + (9_000 + random(1_000))),
          one("HGET", key -> "HGET h" + key % HASHES + " f" + random(HASH_FIELDS)),
          one("HSET", key -> "HSET h" + key % HASHES + " f" + random(HASH_FIELDS) + " " + key),
          one("HGETALL of 8", key -> "HGETALL h" + key % HASHES),
          one("HGETALL of 5,000", _ -> "HGETALL hash"),
          one("HLEN of 5,000", _ -> "HLEN hash"),
          one("SRANDMEMBER of 5,000", _ -> "SRANDMEMBER set"),
          one("ZADD", key -> "ZADD z" + key % 50 + " " + random(1_000_000) + " m" + random(200)),
          one("ZRANGE, 10 of 5,000", key -> "ZRANGE sorted " + key + " " + (key + 9)),
          one("script", key -> "EVAL " + RATE_LIMITER + " 1 limit" + key),
          new Feature("transaction", Feature::transaction),
          one("MGET of 1,000", _ -> "MGET" + words(0, 1_000, _ -> "k" + random(KEYS))),
          one("MSET of 100", key -> "MSET" + words(key, PART, i -> "k" + i % KEYS + " " + VALUE)),
          pipeline("pipeline of 100 GET", key -> "GET k" + key),
          pipeline("pipeline of 100 SET", key -> "SET k" + key + " " + VALUE),
          one("SCAN of 100", _ -> "SCAN 0 COUNT 100"),
          one("PUBLISH", _ -> "PUBLISH channel " + VALUE));

  /** Returns the commands that store what the features read. */
  static List<String> setUp() {
    List<String> commands = new ArrayList<>();
    for (int first = 0; first < KEYS; first += PART) {
      commands.add("MSET" + words(first, PART, i -> "k" + i + " " + VALUE));
    }
    for (int hash = 0; hash < HASHES; hash++) {
      commands.add("HSET h" + hash + words(0, HASH_FIELDS, i -> "f" + i + " " + VALUE));
    }
    for (int first = 0; first < LARGE_SIZE; first += PART) {
      commands.add("HSET hash" + words(first, PART, i -> "f" + i + " " + VALUE));
      commands.add("SADD set" + words(first, PART, i -> "m" + i));
      commands.add("ZADD sorted" + words(first, PART, i -> i + " m" + i));
    }
    return commands;
  }

  private static Feature one(String name, IntFunction<String> ofKey) {
    return new Feature(name, () -> List.of(ofKey.apply(random(KEYS))));
  }

  private static Feature pipeline(String name, IntFunction<String> ofKey) {
    return new Feature(
        name,
        () -> {
          int first = random(KEYS - PART);
          return IntStream.range(first, first + PART).mapToObj(ofKey).toList();
        });
  }

  private static List<String> transaction() {
    String key = "window" + random(KEYS);
    return List.of("MULTI", "INCR " + key, "EXPIRE " + key + " 600", "EXEC");
  }

  private static String words(int first, int count, IntFunction<String> word) {
    return IntStream.range(first, first + count)
        .mapToObj(word)
        .collect(Collectors.joining(" ", " ", ""));
  }

  private static int random(int bound) {
    return ThreadLocalRandom.current().nextInt(bound);
  }
}
