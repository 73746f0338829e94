package network.wcn.gateway.lua;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import network.wcn.domain.Bytes;
import network.wcn.gateway.resp.Reply;
import network.wcn.gateway.resp.Version;
import org.luaj.vm2.LuaNumber;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;

/** The table {@code redis}, which Valkey also calls {@code server}. */
final class RedisLibrary {
  private static final int REPLICATE_ALL = 3;

  private RedisLibrary() {}

  static Library create() {
    return new Library()
        .function("call", RedisLibrary::callOrRaise)
        .function("pcall", call -> ReplyConversion.toLua(send(call)))
        .function("status_reply", call -> replyTable(call, "ok", UnaryOperator.identity()))
        .function("error_reply", call -> replyTable(call, "err", RedisLibrary::withCode))
        .function("sha1hex", RedisLibrary::sha1hex)
        .procedure("setresp", RedisLibrary::setresp)
        .function("replicate_commands", _ -> LuaValue.TRUE)
        .procedure("set_repl", RedisLibrary::setRepl)
        // The log belongs to the operator, and must not contain users' data.
        .procedure("log", _ -> {})
        .procedure("debug", _ -> {})
        .function("breakpoint", _ -> LuaValue.FALSE)
        .unsupported("acl_check_cmd")
        .constant("LOG_DEBUG", LuaValue.valueOf(0))
        .constant("LOG_VERBOSE", LuaValue.valueOf(1))
        .constant("LOG_NOTICE", LuaValue.valueOf(2))
        .constant("LOG_WARNING", LuaValue.valueOf(3))
        .constant("REPL_NONE", LuaValue.valueOf(0))
        .constant("REPL_AOF", LuaValue.valueOf(1))
        .constant("REPL_SLAVE", LuaValue.valueOf(2))
        .constant("REPL_REPLICA", LuaValue.valueOf(2))
        .constant("REPL_ALL", LuaValue.valueOf(REPLICATE_ALL))
        .constant("REDIS_VERSION", LuaValue.valueOf("8.0.0"))
        .constant("REDIS_VERSION_NUM", LuaValue.valueOf(0x08_00_00));
  }

  private static Varargs callOrRaise(Call call) {
    Reply reply = send(call);
    if (reply instanceof Reply.Failure) {
      throw new LuaException(ReplyConversion.toLua(reply));
    }
    return ReplyConversion.toLua(reply);
  }

  private static Reply send(Call call) {
    int count = call.count();
    if (count == 0) {
      return new Reply.Failure("ERR Please specify at least one argument for this call");
    }
    List<Bytes> words = new ArrayList<>();
    for (int i = 1; i <= count; i++) {
      switch (call.at(i)) {
        case LuaString string -> words.add(LuaStrings.toBytes(string));
        case LuaNumber number -> words.add(Bytes.utf8(Numbers.toExactText(number.todouble())));
        default -> {
          return new Reply.Failure("ERR Command arguments must be strings or integers");
        }
      }
    }
    return ScriptRun.current().host().call(words);
  }

  private static Varargs replyTable(Call call, String field, UnaryOperator<String> normalize) {
    return call.count() == 1 && call.at(1) instanceof LuaString
        ? ReplyConversion.tagged(field, LuaStrings.of(normalize.apply(call.text(1))))
        : error("wrong number or type of arguments");
  }

  /** A message of one word has no error code yet. */
  private static String withCode(String message) {
    String text = message.startsWith("-") ? message.substring(1) : message;
    return text.contains(" ") ? text : "ERR " + text;
  }

  private static Varargs sha1hex(Call call) {
    if (call.count() != 1) {
      throw new LuaException(error("wrong number of arguments"));
    }
    return LuaStrings.of(
        Script.sha1Hex(call.at(1).isstring() ? LuaStrings.toBytes(call.string(1)) : Bytes.empty()));
  }

  private static void setresp(Call call) {
    int number = call.integer(1);
    if (number != 2 && number != 3) {
      throw new LuaException(error("RESP version must be 2 or 3."));
    }
    ScriptRun.current().setVersion(number == 2 ? Version.RESP2 : Version.RESP3);
  }

  private static void setRepl(Call call) {
    if (call.integer(1) != REPLICATE_ALL) {
      throw ScriptAbortedException.unsupported("turning off replication with set_repl()");
    }
  }

  private static LuaValue error(String message) {
    return ReplyConversion.toLua(new Reply.Failure("ERR " + message));
  }
}
