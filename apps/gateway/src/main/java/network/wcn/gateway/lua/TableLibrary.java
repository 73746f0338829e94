package network.wcn.gateway.lua;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.luaj.vm2.LuaNumber;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaTable;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;

/** Lua's {@code table}. */
final class TableLibrary {
  private TableLibrary() {}

  static Library create() {
    return new Library()
        .function("getn", call -> LuaValue.valueOf(call.table(1).rawlen()))
        .function("maxn", TableLibrary::maxn)
        .function("concat", TableLibrary::concat)
        .procedure("insert", TableLibrary::insert)
        .function("remove", TableLibrary::remove)
        .procedure("sort", TableLibrary::sort)
        .unsupported("foreach", "foreachi");
  }

  static List<LuaValue> keysOf(LuaTable table) {
    Meter meter = Meter.current();
    List<LuaValue> keys = new ArrayList<>();
    for (LuaValue key = table.next(LuaValue.NIL).arg1();
        !key.isnil();
        key = table.next(key).arg1()) {
      meter.checkTime();
      meter.allocateObjects(1);
      keys.add(key);
    }
    return keys;
  }

  private static Varargs maxn(Call call) {
    return LuaValue.valueOf(
        keysOf(call.table(1)).stream()
            .filter(LuaNumber.class::isInstance)
            .mapToDouble(LuaValue::todouble)
            .reduce(0, Math::max));
  }

  private static Varargs concat(Call call) {
    LuaTable table = call.table(1);
    LuaString separator = call.has(2) ? call.string(2) : LuaValue.EMPTYSTRING;
    int last = call.integer(4, table.rawlen());
    LuaStrings.Builder result = new LuaStrings.Builder();
    for (long i = call.integer(3, 1); i <= last; i++) {
      Meter.current().checkTime();
      LuaValue element = table.rawget((int) i);
      if (!element.isstring()) {
        throw new LuaException(
            "invalid value (%s) at index %d in table for 'concat'"
                .formatted(element.typename(), i));
      }
      result.add(LuaStrings.describe(element));
      result.add(i < last ? separator : LuaValue.EMPTYSTRING);
    }
    return result.build();
  }

  private static void insert(Call call) {
    LuaTable table = call.table(1);
    if (call.count() != 2 && call.count() != 3) {
      throw new LuaException("wrong number of arguments to 'insert'");
    }
    int end = table.rawlen() + 1;
    int position = call.count() == 2 ? end : call.integer(2);
    for (int i = end; i > position; i--) {
      set(table, i, table.rawget(i - 1));
    }
    set(table, position, call.at(call.count()));
  }

  private static Varargs remove(Call call) {
    LuaTable table = call.table(1);
    int last = table.rawlen();
    int position = call.integer(2, last);
    if (position < 1 || position > last) {
      return LuaValue.NONE;
    }
    LuaValue removed = table.rawget(position);
    for (int i = position; i <= last; i++) {
      set(table, i, table.rawget(i + 1));
    }
    return removed;
  }

  private static void set(LuaTable table, int index, LuaValue value) {
    Meter meter = Meter.current();
    meter.checkTime();
    if (table.rawget(index).isnil()) {
      meter.allocateObjects(1);
    }
    table.rawset(index, value);
  }

  private static void sort(Call call) {
    LuaTable table = call.table(1);
    LuaValue order = call.at(2);
    Meter.current().allocateObjects(table.rawlen());
    LuaValue[] elements = new LuaValue[table.rawlen()];
    Arrays.setAll(elements, i -> table.rawget(i + 1));
    try {
      Arrays.sort(
          elements,
          (one, other) -> Boolean.compare(isLess(order, other, one), isLess(order, one, other)));
    } catch (IllegalArgumentException _) {
      throw new LuaException("invalid order function for sorting");
    }
    for (int i = 0; i < elements.length; i++) {
      set(table, i + 1, elements[i]);
    }
  }

  private static boolean isLess(LuaValue order, LuaValue left, LuaValue right) {
    Meter.current().checkTime();
    if (!order.isnil()) {
      return order.call(left, right).toboolean();
    }
    if (left instanceof LuaString one && right instanceof LuaString other) {
      return LuaStrings.compare(one, other) < 0;
    }
    Operators.checkOrder(left, right);
    return left.lt_b(right);
  }
}
