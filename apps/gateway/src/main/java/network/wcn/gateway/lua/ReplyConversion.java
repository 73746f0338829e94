package network.wcn.gateway.lua;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import network.wcn.domain.Bytes;
import network.wcn.gateway.resp.Reply;
import network.wcn.gateway.resp.Version;
import org.luaj.vm2.LuaBoolean;
import org.luaj.vm2.LuaNumber;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaTable;
import org.luaj.vm2.LuaValue;

/** Converts between replies and Lua values, by the rules of Redis. Metatables are ignored. */
final class ReplyConversion {
  private ReplyConversion() {}

  private static boolean isResp3() {
    return ScriptRun.current().version() == Version.RESP3;
  }

  static LuaValue toLua(Reply reply) {
    return switch (reply) {
      case Reply.Int(long value) -> LuaValue.valueOf((double) value);
      case Reply.Bulk(Bytes value) -> LuaStrings.of(value);
      case Reply.Nil _ -> isResp3() ? LuaValue.NIL : LuaValue.FALSE;
      case Reply.Status(String text) -> tagged("ok", LuaStrings.of(Bytes.utf8(text)));
      case Reply.Failure(String text) -> tagged("err", LuaStrings.of(Bytes.utf8(text)));
      case Reply.Array(var elements) -> {
        Meter.current().allocateObjects(elements.size() + 1L);
        yield LuaValue.listOf(
            elements.stream().map(ReplyConversion::toLua).toArray(LuaValue[]::new));
      }
      case Reply.Pairs(var elements) ->
          isResp3()
              ? tagged("map", tableOf(elements, 2, index -> toLua(elements.get(index + 1))))
              : toLua(new Reply.Array(elements));
      case Reply.Members(var elements) ->
          isResp3()
              ? tagged("set", tableOf(elements, 1, _ -> LuaValue.TRUE))
              : toLua(new Reply.Array(elements));
      case Reply.Verbatim _, Reply.OfScript _ ->
          throw new IllegalArgumentException("no command of a script returns " + reply.getClass());
    };
  }

  /** Returns a table whose keys are every {@code step}th element. */
  private static LuaTable tableOf(List<Reply> elements, int step, IntFunction<LuaValue> valueAt) {
    Meter.current().allocateObjects(elements.size() + 1L);
    LuaTable table = new LuaTable();
    for (int index = 0; index < elements.size(); index += step) {
      table.rawset(toLua(elements.get(index)), valueAt.apply(index));
    }
    return table;
  }

  /** Returns a table with one field, such as <code>{ok = "OK"}</code>. */
  static LuaTable tagged(String field, LuaValue value) {
    Meter.current().allocateObjects(2);
    return LuaValue.tableOf(new LuaValue[] {LuaValue.valueOf(field), value});
  }

  /** Returns a field of a table, if it is a string. */
  static Optional<Bytes> field(LuaValue table, String name) {
    return table.istable() && table.rawget(name) instanceof LuaString string
        ? Optional.of(LuaStrings.toBytes(string))
        : Optional.empty();
  }

  static Reply toReply(LuaValue value) {
    return toReply(value, 0);
  }

  private static Reply toReply(LuaValue value, int depth) {
    Meter.current().checkTime();
    Meter.current().allocateObjects(1);
    return switch (value) {
      case LuaString string -> Reply.of(LuaStrings.toBytes(string));
      case LuaNumber number -> Reply.of(number.tolong());
      case LuaBoolean flag when isResp3() -> new Reply.Bool(flag.v);
      case LuaBoolean flag when flag.v -> Reply.of(1);
      case LuaTable _ when depth == InstructionHook.MAX_DEPTH ->
          new Reply.Failure("ERR reached lua stack limit");
      case LuaTable table -> scalarOf(table).orElseGet(() -> aggregateOf(table, depth + 1));
      default -> Reply.Nil.INSTANCE;
    };
  }

  private static Optional<Reply> scalarOf(LuaTable table) {
    LuaValue verbatim = table.rawget("verbatim_string");
    return field(table, "err")
        .<Reply>map(text -> new Reply.Failure(text.toUtf8().stripTrailing()))
        .or(() -> field(table, "ok").map(text -> new Reply.Status(text.toUtf8())))
        .or(() ->
            Optional.of(table.rawget("double"))
                .filter(LuaNumber.class::isInstance)
                .map(number -> new Reply.Decimal(Numbers.toExactText(number.todouble()))))
        .or(() -> field(table, "big_number").map(text -> new Reply.BigNumber(text.toUtf8())))
        .or(() ->
            field(verbatim, "format")
                .flatMap(format ->
                    field(verbatim, "string").map(text -> new Reply.Formatted(format, text))));
  }

  private static Reply aggregateOf(LuaTable table, int depth) {
    List<Reply> elements = new ArrayList<>();
    if (table.rawget("map") instanceof LuaTable map) {
      for (LuaValue key : TableLibrary.keysOf(map)) {
        elements.add(toReply(key, depth));
        elements.add(toReply(map.rawget(key), depth));
      }
      return new Reply.Pairs(elements);
    }
    if (table.rawget("set") instanceof LuaTable set) {
      for (LuaValue key : TableLibrary.keysOf(set)) {
        elements.add(toReply(key, depth));
      }
      return new Reply.Members(elements);
    }
    for (int i = 1; !table.rawget(i).isnil(); i++) {
      elements.add(toReply(table.rawget(i), depth));
    }
    return new Reply.Array(elements);
  }
}
