package network.wcn.gateway.command;

import static network.wcn.domain.draft.Wanted.NOTHING;
import static network.wcn.domain.draft.Wanted.SMALL_MAP;
import static network.wcn.domain.draft.Wanted.VALUES;
import static network.wcn.domain.draft.Wanted.WHOLE_MAP;
import static network.wcn.domain.pubsub.Subscription.Kind.CHANNEL;
import static network.wcn.domain.pubsub.Subscription.Kind.PATTERN;
import static network.wcn.domain.pubsub.Subscription.Kind.SHARD_CHANNEL;
import static network.wcn.gateway.command.AtomicCommands.inOneStep;
import static network.wcn.gateway.command.Command.Keys.ALL;
import static network.wcn.gateway.command.Command.Keys.ANY;
import static network.wcn.gateway.command.Command.Keys.COUNTED_FIELDS;
import static network.wcn.gateway.command.Command.Keys.COUNTED_PAIRS;
import static network.wcn.gateway.command.Command.Keys.EVERY_OTHER;
import static network.wcn.gateway.command.Command.Keys.FIELDS;
import static network.wcn.gateway.command.Command.Keys.FIELD_PAIRS;
import static network.wcn.gateway.command.Command.Keys.FIRST;
import static network.wcn.gateway.command.HashCommands.checkedOnMiss;
import static network.wcn.gateway.command.SortedSetCommands.PAGES;
import static network.wcn.gateway.store.TimeForm.EX;
import static network.wcn.gateway.store.TimeForm.EXAT;
import static network.wcn.gateway.store.TimeForm.PX;
import static network.wcn.gateway.store.TimeForm.PXAT;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.wcn.domain.draft.Wanted;
import network.wcn.gateway.command.RangeQuery.By;
import network.wcn.gateway.resp.Reply;
import network.wcn.gateway.store.HashContent;
import network.wcn.gateway.store.KeyType;
import network.wcn.gateway.store.Store;

/**
 * The table of the commands that are served. {@code Unsupported} has those that are refused.
 *
 * @see "docs/reference/redis-commands.md#commands"
 */
final class Commands {
  private static final List<Command> OF_STRINGS_AND_KEYS =
      List.of(
          reading("get", 2, FIRST, VALUES, StringCommands::get),
          reading("mget", -2, ALL, VALUES, StringCommands::mget),
          reading("strlen", 2, FIRST, VALUES, StringCommands::strlen),
          reading("getrange", 4, FIRST, VALUES, StringCommands::getrange),
          inOneStep(writing("getex", -2, FIRST, VALUES, StringCommands::getex)),
          inOneStep(writing("set", -3, FIRST, NOTHING, StringCommands::set)),
          inOneStep(writing("setex", 4, FIRST, NOTHING, StringCommands.setex(EX))),
          inOneStep(writing("psetex", 4, FIRST, NOTHING, StringCommands.setex(PX))),
          writing("mset", -3, EVERY_OTHER, NOTHING, StringCommands::mset),
          inOneStep(writing("msetnx", -3, EVERY_OTHER, VALUES, StringCommands::msetnx)),
          inOneStep(writing("setnx", 3, FIRST, VALUES, StringCommands::setnx)),
          inOneStep(writing("getset", 3, FIRST, VALUES, StringCommands::getset)),
          inOneStep(writing("getdel", 2, FIRST, VALUES, StringCommands::getdel)),
          inOneStep(writing("delifeq", 3, FIRST, VALUES, StringCommands::delifeq)),
          inOneStep(writing("append", 3, FIRST, VALUES, StringCommands::append)),
          inOneStep(writing("incr", 2, FIRST, VALUES, CounterCommands.incr(1))),
          inOneStep(writing("incrby", 3, FIRST, VALUES, CounterCommands.incr(1))),
          inOneStep(writing("decr", 2, FIRST, VALUES, CounterCommands.incr(-1))),
          inOneStep(writing("decrby", 3, FIRST, VALUES, CounterCommands.incr(-1))),
          inOneStep(writing("incrbyfloat", 3, FIRST, VALUES, CounterCommands::incrbyfloat)),
          reading("scan", -2, ANY, NOTHING, ListingCommands::scan),
          reading("keys", 2, ANY, NOTHING, ListingCommands::keys),
          reading("dbsize", 1, ANY, NOTHING, ListingCommands::dbsize),
          writing("flushdb", -1, ANY, NOTHING, ListingCommands::flushdb),
          writing("flushall", -1, ANY, NOTHING, ListingCommands::flushall),
          writing("rename", 3, ALL, NOTHING, KeyCommands::rename),
          inOneStep(writing("persist", 2, FIRST, SMALL_MAP, KeyCommands::persist)),
          writing("del", -2, ALL, SMALL_MAP, KeyCommands::del),
          writing("unlink", -2, ALL, SMALL_MAP, KeyCommands::del),
          reading("exists", -2, ALL, NOTHING, KeyCommands::exists),
          reading("touch", -2, ALL, NOTHING, KeyCommands::exists),
          reading("type", 2, FIRST, NOTHING, KeyCommands::type),
          inOneStep(writing("expire", -3, FIRST, SMALL_MAP, KeyCommands.expire(EX))),
          inOneStep(writing("pexpire", -3, FIRST, SMALL_MAP, KeyCommands.expire(PX))),
          inOneStep(writing("expireat", -3, FIRST, SMALL_MAP, KeyCommands.expire(EXAT))),
          inOneStep(writing("pexpireat", -3, FIRST, SMALL_MAP, KeyCommands.expire(PXAT))),
          reading("ttl", 2, FIRST, NOTHING, KeyCommands.ttl(EX)),
          reading("pttl", 2, FIRST, NOTHING, KeyCommands.ttl(PX)),
          reading("expiretime", 2, FIRST, NOTHING, KeyCommands.ttl(EXAT)),
          reading("pexpiretime", 2, FIRST, NOTHING, KeyCommands.ttl(PXAT)));

  private static final List<Command> OF_HASHES =
      List.of(
          inOneStep(writing("hincrby", 4, FIELD_PAIRS, VALUES, CounterCommands::hincrby)),
          inOneStep(writing("hincrbyfloat", 4, FIELD_PAIRS, VALUES, CounterCommands::hincrbyfloat)),
          reading("hrandfield", -2, FIRST, WHOLE_MAP, SampleCommands::hrandfield),
          inOneStep(reading("hget", 3, FIELDS, VALUES, checkedOnMiss(HashCommands::hget))),
          inOneStep(reading("hmget", -3, FIELDS, VALUES, checkedOnMiss(HashCommands::hmget))),
          inOneStep(reading("hstrlen", 3, FIELDS, VALUES, checkedOnMiss(HashCommands::hstrlen))),
          inOneStep(reading("hexists", 3, FIELDS, NOTHING, checkedOnMiss(HashCommands::hexists))),
          reading("hlen", 2, FIRST, WHOLE_MAP, checkedOnMiss(AtomicCommands.ofSize(KeyType.HASH))),
          content("hgetall", KeyType.HASH, WHOLE_MAP.and(VALUES), HashCommands::hgetall),
          content("hkeys", KeyType.HASH, WHOLE_MAP, HashCommands::hkeys),
          content("hvals", KeyType.HASH, WHOLE_MAP.and(VALUES), HashCommands::hvals),
          reading("hscan", -3, FIRST, VALUES, HashCommands.scan(KeyType.HASH)),
          inOneStep(writing("hset", -4, FIELD_PAIRS, NOTHING, HashCommands::hset)),
          inOneStep(writing("hmset", -4, FIELD_PAIRS, NOTHING, HashCommands::hmset)),
          inOneStep(writing("hdel", -3, FIELDS, NOTHING, checkedOnMiss(HashCommands::hdel))),
          inOneStep(writing("hsetnx", 4, FIELD_PAIRS, NOTHING, HashCommands::hsetnx)),
          inOneStep(
              writing(
                  "hgetdel",
                  -5,
                  COUNTED_FIELDS,
                  VALUES,
                  checkedOnMiss(FieldExpiryCommands::hgetdel))),
          inOneStep(
              writing("hpersist", -5, COUNTED_FIELDS, NOTHING, FieldExpiryCommands::hpersist)),
          inOneStep(writing("hsetex", -6, COUNTED_PAIRS, NOTHING, FieldExpiryCommands::hsetex)),
          inOneStep(writing("hgetex", -5, COUNTED_FIELDS, VALUES, FieldExpiryCommands::hgetex)),
          inOneStep(
              writing("hexpire", -6, COUNTED_FIELDS, NOTHING, FieldExpiryCommands.hexpire(EX))),
          inOneStep(
              writing("hpexpire", -6, COUNTED_FIELDS, NOTHING, FieldExpiryCommands.hexpire(PX))),
          inOneStep(
              writing("hexpireat", -6, COUNTED_FIELDS, NOTHING, FieldExpiryCommands.hexpire(EXAT))),
          inOneStep(
              writing(
                  "hpexpireat", -6, COUNTED_FIELDS, NOTHING, FieldExpiryCommands.hexpire(PXAT))),
          inOneStep(
              reading(
                  "httl",
                  -5,
                  COUNTED_FIELDS,
                  NOTHING,
                  checkedOnMiss(FieldExpiryCommands.httl(EX)))),
          inOneStep(
              reading(
                  "hpttl",
                  -5,
                  COUNTED_FIELDS,
                  NOTHING,
                  checkedOnMiss(FieldExpiryCommands.httl(PX)))),
          inOneStep(
              reading(
                  "hexpiretime",
                  -5,
                  COUNTED_FIELDS,
                  NOTHING,
                  checkedOnMiss(FieldExpiryCommands.httl(EXAT)))),
          inOneStep(
              reading(
                  "hpexpiretime",
                  -5,
                  COUNTED_FIELDS,
                  NOTHING,
                  checkedOnMiss(FieldExpiryCommands.httl(PXAT)))));

  private static final List<Command> OF_SETS =
      List.of(
          inOneStep(writing("sadd", -3, FIELDS, NOTHING, SetCommands::sadd)),
          inOneStep(writing("srem", -3, FIELDS, NOTHING, SetCommands::srem)),
          writing("spop", -2, FIRST, SMALL_MAP, SetCommands::spop),
          inOneStep(reading("sismember", 3, FIELDS, NOTHING, SetCommands::sismember)),
          inOneStep(reading("smismember", -3, FIELDS, NOTHING, SetCommands::smismember)),
          reading("scard", 2, FIRST, WHOLE_MAP, AtomicCommands.ofSize(KeyType.SET)),
          content("smembers", KeyType.SET, WHOLE_MAP, SetCommands::smembers),
          reading("sscan", -3, FIRST, VALUES, HashCommands.scan(KeyType.SET)),
          writing("zadd", -4, FIRST, PAGES, SortedSetCommands::zadd),
          writing("zincrby", 4, FIRST, PAGES, SortedSetCommands::zadd),
          writing("zrem", -3, FIRST, PAGES, SortedSetCommands::zrem),
          writing("zpopmin", -2, FIRST, PAGES, SortedSetCommands::zpop),
          writing("zpopmax", -2, FIRST, PAGES, SortedSetCommands::zpop),
          writing("zremrangebyrank", 4, FIRST, PAGES, SortedSetCommands.removeRange(By.RANK)),
          writing("zremrangebyscore", 4, FIRST, PAGES, SortedSetCommands.removeRange(By.SCORE)),
          writing("zremrangebylex", 4, FIRST, PAGES, SortedSetCommands.removeRange(By.MEMBER)),
          reading("zscore", 3, FIRST, PAGES, SortedSetCommands::zscore),
          reading("zmscore", -3, FIRST, PAGES, SortedSetCommands::zmscore),
          reading("zcard", 2, FIRST, PAGES, SortedSetCommands::zcard),
          reading("zrank", -3, FIRST, PAGES, SortedSetCommands::zrank),
          reading("zrevrank", -3, FIRST, PAGES, SortedSetCommands::zrank),
          reading("zcount", 4, FIRST, PAGES, SortedSetCommands.count(By.SCORE)),
          reading("zlexcount", 4, FIRST, PAGES, SortedSetCommands.count(By.MEMBER)),
          reading("zrange", -4, FIRST, PAGES, SortedSetCommands.range(By.RANK)),
          reading("zrevrange", -4, FIRST, PAGES, SortedSetCommands.range(By.RANK)),
          reading("zrangebyscore", -4, FIRST, PAGES, SortedSetCommands.range(By.SCORE)),
          reading("zrevrangebyscore", -4, FIRST, PAGES, SortedSetCommands.range(By.SCORE)),
          reading("zrangebylex", -4, FIRST, PAGES, SortedSetCommands.range(By.MEMBER)),
          reading("zrevrangebylex", -4, FIRST, PAGES, SortedSetCommands.range(By.MEMBER)),
          reading("zscan", -3, FIRST, VALUES, HashCommands.scan(KeyType.ZSET)),
          reading("zrandmember", -2, FIRST, PAGES, SampleCommands::zrandmember),
          reading("srandmember", -2, FIRST, WHOLE_MAP, SampleCommands::srandmember));

  private static final List<Command> OTHERS =
      List.of(
          new Command.OfScript("eval", -3, ScriptCommands::eval),
          new Command.OfScript("evalsha", -3, ScriptCommands::eval),
          new Command.OfScript("eval_ro", -3, ScriptCommands::eval),
          new Command.OfScript("evalsha_ro", -3, ScriptCommands::eval),
          new Command.OfScript("script", -2, ScriptCommands::script),
          new Command.OfChannels("publish", 3, (own, words) -> own.publish(CHANNEL, words)),
          new Command.OfChannels("spublish", 3, (own, words) -> own.publish(SHARD_CHANNEL, words)),
          new Command.OfChannels("subscribe", -2, (own, words) -> own.subscribe(CHANNEL, words)),
          new Command.OfChannels("psubscribe", -2, (own, words) -> own.subscribe(PATTERN, words)),
          new Command.OfChannels(
              "ssubscribe", -2, (own, words) -> own.subscribe(SHARD_CHANNEL, words)),
          new Command.OfChannels(
              "unsubscribe", -1, (own, words) -> own.unsubscribe(CHANNEL, words)),
          new Command.OfChannels(
              "punsubscribe", -1, (own, words) -> own.unsubscribe(PATTERN, words)),
          new Command.OfChannels(
              "sunsubscribe", -1, (own, words) -> own.unsubscribe(SHARD_CHANNEL, words)),
          new Command.OfChannels("pubsub", -2, ChannelCommands::pubsub),
          new Command.OfSession("auth", -2, SessionCommands::auth),
          new Command.OfSession("hello", -1, SessionCommands::hello),
          new Command.OfSession("client", -2, SessionCommands::client),
          new Command.OfSession("select", 2, SessionCommands::select),
          new Command.OfSession("reset", 1, SessionCommands::reset),
          new Command.OfSession("readonly", 1, SessionCommands::readonly),
          new Command.OfSession("readwrite", 1, SessionCommands::readwrite),
          new Command.OfSession("quit", -1, SessionCommands::quit),
          new Command.OfTransaction("multi", 1, Transaction::multi),
          new Command.OfTransaction("exec", 1, Transaction::exec),
          new Command.OfTransaction("discard", 1, Transaction::discard),
          new Command.OfTransaction("watch", -2, Transaction::watch),
          new Command.OfTransaction("unwatch", 1, Transaction::unwatch),
          new Command.OfSession(
              "ping", -1, (session, arguments) -> session.channels().ping(arguments)),
          new Command.OfSession("echo", 2, ServerCommands::echo),
          new Command.OfSession(
              "time", 1, (session, _) -> ServerCommands.time(session.store().nextUnixMicros())),
          new Command.OfSession("info", -1, ServerCommands::info),
          new Command.OfSession("config", -2, ServerCommands::config),
          new Command.OfSession("command", -1, ServerCommands::command));

  static final List<Command> SERVED =
      Stream.of(OF_STRINGS_AND_KEYS, OF_HASHES, OF_SETS, OTHERS).flatMap(List::stream).toList();

  private static final Set<String> HASH_NAMES =
      OF_HASHES.stream().map(Command::name).collect(Collectors.toUnmodifiableSet());

  private static final Map<String, Command> BY_NAME =
      SERVED.stream().collect(Collectors.toMap(Command::name, command -> command));

  private Commands() {}

  /** Returns the command of a name in lower case. */
  static Optional<Command> find(String name) {
    return Optional.ofNullable(BY_NAME.get(name));
  }

  /** Returns whether the command of this name reads or writes a hash. */
  static boolean isOfHash(String name) {
    return HASH_NAMES.contains(name);
  }

  private static Command.OfRecords reading(
      String name, int arity, Command.Keys keys, Wanted wanted, Command.Handler handler) {
    return new Command.OfRecords(name, arity, keys, /* writes= */ false, wanted, handler);
  }

  private static Command.OfRecords writing(
      String name, int arity, Command.Keys keys, Wanted wanted, Command.Handler handler) {
    return new Command.OfRecords(name, arity, keys, /* writes= */ true, wanted, handler);
  }

  private static Command content(
      String name, KeyType type, Wanted wanted, BiFunction<Store, HashContent, Reply> read) {
    Command.Handler handler = AtomicCommands.ofSnapshot(type, wanted, read);
    return reading(name, 2, FIRST, wanted, type == KeyType.HASH ? checkedOnMiss(handler) : handler);
  }
}
