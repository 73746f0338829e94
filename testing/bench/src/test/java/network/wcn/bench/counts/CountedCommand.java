package network.wcn.bench.counts;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The Redis commands whose work is counted. */
enum CountedCommand {
  SET(1_024),
  GET(1_024),
  /** Takes a lock with a new name. */
  SET_NX(32),
  /** Overwrites another field of a hash than last time, so that the gateway cannot guess it. */
  HSET(32),
  /** Runs the script that extends a lock if the caller holds it. */
  RENEW(32),
  /** Runs the script of a rate limiter. */
  LIMIT(0);

  /** How many keys a command uses in turn. */
  static final int KEYS = 200;

  private static final int FIELDS = 8;

  /** Makes a new hash too large for the gateway to keep as a guess. */
  private static final String FIRST_FIELD_VALUE = "v".repeat(128);

  private static final String TTL_MILLIS = "3600000";
  private static final String RENEWAL =
      """
      if redis.call('get', KEYS[1]) ~= ARGV[1] then return 0 end
      return redis.call('pexpire', KEYS[1], ARGV[2])
      """;
  private static final String RATE_LIMITER =
      """
      local count = redis.call('incr', KEYS[1])
      if count == 1 then redis.call('pexpire', KEYS[1], ARGV[1]) end
      return count <= tonumber(ARGV[2])
      """;

  final int usualValueBytes;

  CountedCommand(int usualValueBytes) {
    this.usualValueBytes = usualValueBytes;
  }

  /** Returns the request that stores what {@link #request} expects. Its reply is {@code OK}. */
  Optional<List<String>> preparation(long sequence, String value) {
    return switch (this) {
      case SET_NX, LIMIT -> Optional.empty();
      case SET, GET, RENEW -> Optional.of(List.of("SET", key(sequence), value, "EX", "3600"));
      case HSET -> {
        List<String> words = new ArrayList<>(List.of("HMSET", key(sequence)));
        for (int field = 0; field < FIELDS; field++) {
          words.addAll(List.of("field-" + field, FIRST_FIELD_VALUE));
        }
        yield Optional.of(words);
      }
    };
  }

  /** Returns a request; {@code sequence} counts the requests of this command. */
  List<String> request(long sequence, String value) {
    String key = key(sequence);
    return switch (this) {
      case SET -> List.of("SET", key, value, "EX", "3600");
      case GET -> List.of("GET", key);
      case SET_NX -> List.of("SET", key, value, "EX", "3600", "NX");
      case HSET -> List.of("HSET", key, "field-" + sequence / KEYS % FIELDS, value);
      case RENEW -> List.of("EVAL", RENEWAL, "1", key, value, TTL_MILLIS);
      case LIMIT -> List.of("EVAL", RATE_LIMITER, "1", key, TTL_MILLIS, "1000000");
    };
  }

  private String key(long sequence) {
    return this + "-" + (this == SET_NX ? sequence : sequence % KEYS);
  }

  String reply(String value) {
    return switch (this) {
      case SET, SET_NX -> CountedCaller.OK;
      case GET -> CountedCaller.bulk(value);
      case HSET -> ":0\r\n";
      case RENEW, LIMIT -> ":1\r\n";
    };
  }
}
