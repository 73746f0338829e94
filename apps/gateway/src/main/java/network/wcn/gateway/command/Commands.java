package network.wcn.gateway.command;

import static network.wcn.gateway.command.Command.Keys.ALL;
import static network.wcn.gateway.command.Command.Keys.ANY;
import static network.wcn.gateway.command.Command.Keys.COUNTED_FIELDS;
import static network.wcn.gateway.command.Command.Keys.COUNTED_PAIRS;
import static network.wcn.gateway.command.Command.Keys.EVERY_OTHER;
import static network.wcn.gateway.command.Command.Keys.FIELDS;
import static network.wcn.gateway.command.Command.Keys.FIELD_PAIRS;
import static network.wcn.gateway.command.Command.Keys.FIRST;
import static network.wcn.gateway.command.KeyType.checkedOnMiss;
import static network.wcn.gateway.command.TimeForm.EX;
import static network.wcn.gateway.command.TimeForm.EXAT;
import static network.wcn.gateway.command.TimeForm.PX;
import static network.wcn.gateway.command.TimeForm.PXAT;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import network.wcn.gateway.resp.Reply;

/**
 * The table of the commands that are served. {@link Unsupported} has those that are refused.
 *
 * @see "docs/reference/redis-commands.md#commands"
 */
final class Commands {
  static final List<Command> SERVED =
      List.of(
          reading("get", 2, FIRST, StringCommands::get),
          reading("mget", -2, ALL, StringCommands::mget),
          reading("strlen", 2, FIRST, StringCommands::strlen),
          reading("getrange", 4, FIRST, StringCommands::getrange),
          writing("getex", -2, FIRST, StringCommands::getex),
          writing("set", -3, FIRST, StringCommands::set),
          writing("setex", 4, FIRST, StringCommands.setex(EX)),
          writing("psetex", 4, FIRST, StringCommands.setex(PX)),
          writing("mset", -3, EVERY_OTHER, StringCommands::mset),
          writing("msetnx", -3, EVERY_OTHER, StringCommands::msetnx),
          writing("setnx", 3, FIRST, StringCommands::setnx),
          writing("getset", 3, FIRST, StringCommands::getset),
          writing("getdel", 2, FIRST, StringCommands::getdel),
          writing("delifeq", 3, FIRST, StringCommands::delifeq),
          writing("append", 3, FIRST, StringCommands::append),
          writing("incr", 2, FIRST, CounterCommands.incr(1)),
          writing("incrby", 3, FIRST, CounterCommands.incr(1)),
          writing("decr", 2, FIRST, CounterCommands.incr(-1)),
          writing("decrby", 3, FIRST, CounterCommands.incr(-1)),
          writing("incrbyfloat", 3, FIRST, CounterCommands::incrbyfloat),
          writing("hincrby", 4, FIELD_PAIRS, CounterCommands::hincrby),
          writing("hincrbyfloat", 4, FIELD_PAIRS, CounterCommands::hincrbyfloat),
          reading("scan", -2, ANY, ListingCommands::scan),
          reading("keys", 2, ANY, ListingCommands::keys),
          reading("dbsize", 1, ANY, ListingCommands::dbsize),
          writing("flushdb", -1, ANY, ListingCommands::flushdb),
          writing("flushall", -1, ANY, ListingCommands::flushall),
          writing("rename", 3, ALL, KeyCommands::rename),
          writing("persist", 2, FIRST, KeyCommands::persist),
          writing("del", -2, ALL, KeyCommands::del),
          writing("unlink", -2, ALL, KeyCommands::del),
          reading("exists", -2, ALL, KeyCommands::exists),
          reading("touch", -2, ALL, KeyCommands::exists),
          reading("type", 2, FIRST, KeyCommands::type),
          writing("expire", -3, FIRST, KeyCommands.expire(EX)),
          writing("pexpire", -3, FIRST, KeyCommands.expire(PX)),
          writing("expireat", -3, FIRST, KeyCommands.expire(EXAT)),
          writing("pexpireat", -3, FIRST, KeyCommands.expire(PXAT)),
          reading("ttl", 2, FIRST, KeyCommands.ttl(EX)),
          reading("pttl", 2, FIRST, KeyCommands.ttl(PX)),
          reading("expiretime", 2, FIRST, KeyCommands.ttl(EXAT)),
          reading("pexpiretime", 2, FIRST, KeyCommands.ttl(PXAT)),
          reading("hget", 3, FIELDS, checkedOnMiss(HashCommands::hget)),
          reading("hmget", -3, FIELDS, checkedOnMiss(HashCommands::hmget)),
          reading("hstrlen", 3, FIELDS, checkedOnMiss(HashCommands::hstrlen)),
          reading("hexists", 3, FIELDS, checkedOnMiss(HashCommands::hexists)),
          reading("hlen", 2, FIRST, checkedOnMiss(HashCommands::hlen)),
          reading("hgetall", 2, FIRST, checkedOnMiss(HashCommands::hgetall)),
          reading("hkeys", 2, FIRST, checkedOnMiss(HashCommands::hkeys)),
          reading("hvals", 2, FIRST, checkedOnMiss(HashCommands::hvals)),
          reading("hscan", -3, FIRST, HashCommands::hscan),
          writing("hset", -4, FIELD_PAIRS, HashCommands::hset),
          writing("hmset", -4, FIELD_PAIRS, HashCommands::hmset),
          writing("hdel", -3, FIELDS, checkedOnMiss(HashCommands::hdel)),
          writing("hsetnx", 4, FIELD_PAIRS, HashCommands::hsetnx),
          writing("hgetdel", -5, COUNTED_FIELDS, checkedOnMiss(FieldExpiryCommands::hgetdel)),
          writing("hpersist", -5, COUNTED_FIELDS, FieldExpiryCommands::hpersist),
          writing("hsetex", -6, COUNTED_PAIRS, FieldExpiryCommands::hsetex),
          writing("hgetex", -5, COUNTED_FIELDS, FieldExpiryCommands::hgetex),
          writing("hexpire", -6, COUNTED_FIELDS, FieldExpiryCommands.hexpire(EX)),
          writing("hpexpire", -6, COUNTED_FIELDS, FieldExpiryCommands.hexpire(PX)),
          writing("hexpireat", -6, COUNTED_FIELDS, FieldExpiryCommands.hexpire(EXAT)),
          writing("hpexpireat", -6, COUNTED_FIELDS, FieldExpiryCommands.hexpire(PXAT)),
          reading("httl", -5, COUNTED_FIELDS, checkedOnMiss(FieldExpiryCommands.httl(EX))),
          reading("hpttl", -5, COUNTED_FIELDS, checkedOnMiss(FieldExpiryCommands.httl(PX))),
          reading("hexpiretime", -5, COUNTED_FIELDS, checkedOnMiss(FieldExpiryCommands.httl(EXAT))),
          reading(
              "hpexpiretime", -5, COUNTED_FIELDS, checkedOnMiss(FieldExpiryCommands.httl(PXAT))),
          new Command.OfScript("eval", -3, ScriptCommands::eval),
          new Command.OfScript("evalsha", -3, ScriptCommands::eval),
          new Command.OfScript("eval_ro", -3, ScriptCommands::eval),
          new Command.OfScript("evalsha_ro", -3, ScriptCommands::eval),
          new Command.OfScript("script", -2, ScriptCommands::script),
          new Command.OfSession("auth", -2, SessionCommands::auth),
          new Command.OfSession("hello", -1, SessionCommands::hello),
          new Command.OfSession("client", -2, SessionCommands::client),
          new Command.OfSession("select", 2, SessionCommands::select),
          new Command.OfSession("reset", 1, SessionCommands::reset),
          new Command.OfSession("readonly", 1, (_, _) -> Reply.OK),
          new Command.OfSession("readwrite", 1, (_, _) -> Reply.OK),
          new Command.OfSession("quit", -1, SessionCommands::quit),
          new Command.OfTransaction("multi", 1, Transaction::multi),
          new Command.OfTransaction("exec", 1, Transaction::exec),
          new Command.OfTransaction("discard", 1, Transaction::discard),
          new Command.OfTransaction("watch", -2, Transaction::watch),
          new Command.OfTransaction("unwatch", 1, Transaction::unwatch),
          new Command.OfSession("ping", -1, (_, arguments) -> ServerCommands.ping(arguments)),
          new Command.OfSession("echo", 2, ServerCommands::echo),
          new Command.OfSession(
              "time", 1, (session, _) -> ServerCommands.time(session.store().nowUnixMillis())),
          new Command.OfSession("info", -1, ServerCommands::info),
          new Command.OfSession("config", -2, ServerCommands::config),
          new Command.OfSession("command", -1, ServerCommands::command));

  private static final Map<String, Command> BY_NAME =
      SERVED.stream().collect(Collectors.toMap(Command::name, command -> command));

  private Commands() {}

  /** Returns the command of a name in lower case. */
  static Optional<Command> find(String name) {
    return Optional.ofNullable(BY_NAME.get(name));
  }

  private static Command reading(
      String name, int arity, Command.Keys keys, Command.Handler handler) {
    return new Command.OfRecords(name, arity, keys, /* writes= */ false, handler);
  }

  private static Command writing(
      String name, int arity, Command.Keys keys, Command.Handler handler) {
    return new Command.OfRecords(name, arity, keys, /* writes= */ true, handler);
  }
}
