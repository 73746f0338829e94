package network.wcn.simulator.command;

import java.util.List;
import network.wcn.simulator.spec.KeyType;

/**
 * The form of a command on one key. {@link Generator} fills in its lower-case words, and chooses
 * among words that {@code |} separates.
 *
 * @param type the type of key that the command is meant for; {@link KeyType#NONE} for any
 */
record Template(KeyType type, Kind kind, String text) {
  /** How the manual says that the gateway runs a command. */
  enum Kind {
    READ,
    WRITE,
    /** A read of all fields, which is atomic only if they fit into one step. */
    WHOLE_READ
  }

  /** Every command of the gateway that works on one key. */
  static final List<Template> ALL =
      List.of(
          any(Kind.READ, "TYPE|EXISTS|TOUCH key"),
          any(Kind.READ, "TTL|PTTL|EXPIRETIME|PEXPIRETIME key"),
          any(Kind.WRITE, "DEL|UNLINK key"),
          any(Kind.WRITE, "EXPIRE key seconds condition"),
          any(Kind.WRITE, "PEXPIRE key millis condition"),
          any(Kind.WRITE, "EXPIREAT key at-seconds condition"),
          any(Kind.WRITE, "PEXPIREAT key at-millis condition"),
          any(Kind.WRITE, "PERSIST key"),
          string(Kind.READ, "GET|MGET|STRLEN key"),
          string(Kind.READ, "GETRANGE key 0|1 1|5"),
          string(Kind.WRITE, "SET|MSET key value"),
          string(Kind.WRITE, "SET key value ttl"),
          string(Kind.WRITE, "SETEX key seconds value"),
          string(Kind.WRITE, "PSETEX key millis value"),
          string(Kind.WRITE, "SET key value NX ttl"),
          string(Kind.WRITE, "SET key value NX|XX|GET ttl|KEEPTTL|"),
          string(Kind.WRITE, "SET key value IFEQ value ttl|KEEPTTL"),
          string(Kind.WRITE, "SETNX|MSETNX|GETSET|DELIFEQ|APPEND key value"),
          string(Kind.WRITE, "GETDEL|INCR|DECR key"),
          string(Kind.WRITE, "GETEX key ttl|PERSIST|"),
          string(Kind.WRITE, "INCRBY|DECRBY|INCRBYFLOAT key number"),
          hash(Kind.READ, "HGET|HEXISTS|HSTRLEN key field"),
          hash(Kind.READ, "HMGET key fields"),
          hash(Kind.READ, "HTTL|HPTTL|HEXPIRETIME|HPEXPIRETIME key counted-fields"),
          hash(Kind.WHOLE_READ, "HGETALL key"),
          hash(Kind.WHOLE_READ, "HKEYS|HVALS|HLEN key"),
          hash(Kind.WHOLE_READ, "HSCAN key 0"),
          hash(Kind.WRITE, "HSET key pairs"),
          hash(Kind.WRITE, "HSET|HMSET key pairs"),
          hash(Kind.WRITE, "HSETNX key field value"),
          hash(Kind.WRITE, "HINCRBY|HINCRBYFLOAT key field number"),
          hash(Kind.WRITE, "HSETEX key ttl|KEEPTTL counted-pairs"),
          hash(Kind.WRITE, "HSETEX key NX|XX|FNX|FXX ttl| counted-pairs"),
          hash(Kind.WRITE, "HDEL key fields"),
          hash(Kind.WRITE, "HGETDEL|HPERSIST key counted-fields"),
          hash(Kind.WRITE, "HGETEX key ttl|PERSIST counted-fields"),
          hash(Kind.WRITE, "HEXPIRE key seconds condition counted-fields"),
          hash(Kind.WRITE, "HPEXPIRE key millis condition counted-fields"),
          hash(Kind.WRITE, "HEXPIREAT key at-seconds condition counted-fields"),
          hash(Kind.WRITE, "HPEXPIREAT key at-millis condition counted-fields"),
          set(Kind.READ, "SISMEMBER key field"),
          set(Kind.READ, "SMISMEMBER key fields"),
          set(Kind.WHOLE_READ, "SMEMBERS|SCARD key"),
          set(Kind.WHOLE_READ, "SSCAN key 0"),
          set(Kind.WRITE, "SADD key fields"),
          set(Kind.WRITE, "SADD|SREM key fields"),
          // With a smaller count, the gateway would choose members at random.
          set(Kind.WRITE, "SPOP key 100"));

  private static Template any(Kind kind, String text) {
    return new Template(KeyType.NONE, kind, text);
  }

  private static Template string(Kind kind, String text) {
    return new Template(KeyType.STRING, kind, text);
  }

  private static Template hash(Kind kind, String text) {
    return new Template(KeyType.HASH, kind, text);
  }

  private static Template set(Kind kind, String text) {
    return new Template(KeyType.SET, kind, text);
  }

  boolean writes() {
    return kind == Kind.WRITE;
  }

  /** Returns whether the command can set a TTL, or is about TTLs. */
  boolean usesTtls() {
    return text.matches(".*(ttl|seconds|millis|TTL|PERSIST).*");
  }
}
