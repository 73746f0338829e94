package network.wcn.gateway.lua;

import java.util.OptionalDouble;
import java.util.function.UnaryOperator;
import org.luaj.vm2.LuaError;
import org.luaj.vm2.LuaTable;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;

/** Lua's global functions. */
final class BaseLibrary {
  private static final LuaValue NEXT =
      Library.functionOf("next", call -> entryAfter(call.table(1), call.at(2)));
  private static final LuaValue NEXT_INDEX =
      Library.functionOf("ipairs", call -> call.table(1).inext(call.at(2)));

  private BaseLibrary() {}

  static Library create() {
    return new Library()
        .constant("_VERSION", LuaValue.valueOf("Lua 5.1"))
        .constant("next", NEXT)
        .function("pairs", call -> LuaValue.varargsOf(NEXT, call.table(1), LuaValue.NIL))
        .function("ipairs", call -> LuaValue.varargsOf(NEXT_INDEX, call.table(1), LuaValue.ZERO))
        .function("type", call -> LuaStrings.of(call.any(1).typename()))
        .function("tostring", BaseLibrary::tostring)
        .function("tonumber", BaseLibrary::tonumber)
        .function("select", BaseLibrary::select)
        .function("unpack", BaseLibrary::unpack)
        .function("assert", BaseLibrary::require)
        .function("error", BaseLibrary::error)
        .function("pcall", BaseLibrary::pcall)
        .function("xpcall", BaseLibrary::xpcall)
        .function("rawequal", call -> LuaValue.valueOf(call.any(1).raweq(call.any(2))))
        .function("rawget", call -> call.table(1).rawget(call.any(2)))
        .function("rawset", BaseLibrary::rawset)
        .function("getmetatable", BaseLibrary::getmetatable)
        .function("setmetatable", BaseLibrary::setmetatable)
        .function("collectgarbage", BaseLibrary::collectgarbage);
  }

  /** Returns a copy, because LuaJ returns the table's own, mutable entry. */
  private static Varargs entryAfter(LuaTable table, LuaValue key) {
    Varargs entry = table.next(key);
    return entry.isnil(1) ? LuaValue.NIL : LuaValue.varargsOf(entry.arg1(), entry.arg(2));
  }

  private static Varargs tostring(Call call) {
    LuaValue method = call.any(1).metatag(LuaValue.TOSTRING);
    return method.isnil() ? LuaStrings.describe(call.at(1)) : method.call(call.at(1));
  }

  private static Varargs tonumber(Call call) {
    int base = call.integer(2, 10);
    if (base < Character.MIN_RADIX || base > Character.MAX_RADIX) {
      throw call.badArgument(2, "base out of range");
    }
    OptionalDouble number =
        base == 10 ? Numbers.of(call.any(1)) : Numbers.parseInteger(call.text(1), base);
    return number.isPresent() ? LuaValue.valueOf(number.getAsDouble()) : LuaValue.NIL;
  }

  private static Varargs select(Call call) {
    if (call.at(1).raweq(LuaValue.valueOf("#"))) {
      return LuaValue.valueOf(call.count() - 1);
    }
    int index = call.integer(1);
    int skipped = index < 0 ? call.count() + index : Math.min(index, call.count());
    if (skipped < 1) {
      throw call.badArgument(1, "index out of range");
    }
    return call.values().subargs(skipped + 1);
  }

  private static Varargs unpack(Call call) {
    LuaTable table = call.table(1);
    return call.results(call.integer(2, 1), call.integer(3, table.rawlen()), table::rawget);
  }

  private static Varargs require(Call call) {
    if (!call.any(1).toboolean()) {
      throw new LuaException(call.has(2) ? call.text(2) : "assertion failed!");
    }
    return call.values();
  }

  private static Varargs error(Call call) {
    int level = call.integer(2, 1);
    throw new LuaException(
        call.at(1).isstring() && level > 0
            ? LuaStrings.of(ScriptRun.current().hook().position(level) + call.text(1))
            : call.at(1));
  }

  /** As in Redis, the error of {@code redis.call} is returned as a string. */
  private static Varargs pcall(Call call) {
    return protect(
        call.any(1),
        call.values().subargs(2),
        error -> error.istable() && error.rawget("err").isstring() ? error.rawget("err") : error);
  }

  private static Varargs xpcall(Call call) {
    LuaValue handler = call.any(2);
    return protect(
        call.at(1),
        LuaValue.NONE,
        error -> protect(handler, error, UnaryOperator.identity()).arg(2));
  }

  private static Varargs protect(
      LuaValue function, Varargs arguments, UnaryOperator<LuaValue> onError) {
    try {
      return LuaValue.varargsOf(LuaValue.TRUE, function.invoke(arguments));
    } catch (LuaError e) {
      return LuaValue.varargsOf(LuaValue.FALSE, onError.apply(LuaException.valueOf(e)));
    }
  }

  private static Varargs rawset(Call call) {
    if (!call.any(2).isvalidkey()) {
      throw new LuaException("table index is nil or NaN");
    }
    Meter.current().allocateObjects(1);
    call.table(1).rawset(call.at(2), call.any(3));
    return call.at(1);
  }

  private static Varargs getmetatable(Call call) {
    LuaValue metatable = call.any(1).getmetatable();
    return metatable == null
        ? LuaValue.NIL
        : metatable.rawget(LuaValue.METATABLE).optvalue(metatable);
  }

  private static Varargs setmetatable(Call call) {
    if (!call.table(1).metatag(LuaValue.METATABLE).isnil()) {
      throw new LuaException("cannot change a protected metatable");
    }
    if (call.has(2) && !call.table(2).rawget(LuaValue.MODE).isnil()) {
      throw ScriptAbortedException.unsupported("__mode");
    }
    return call.table(1).setmetatable(call.any(2).isnil() ? null : call.table(2));
  }

  /** Never starts the JVM's collector. */
  private static Varargs collectgarbage(Call call) {
    boolean isCount = call.has(1) && call.text(1).equals("count");
    return LuaValue.valueOf(isCount ? Meter.current().allocatedBytes() / 1024.0 : 0);
  }
}
