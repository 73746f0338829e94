package network.wcn.gateway.lua;

import java.util.Map;
import network.wcn.domain.Bytes;

/** The functions of the table {@code cmsgpack}. */
final class MessagePackLibrary {
  static final Map<String, JavaFunction> FUNCTIONS =
      Map.of(
          "cmsgpack.pack", (lua, _) -> pack(lua),
          "cmsgpack.unpack", (lua, _) -> unpack(lua, 0, 0),
          "cmsgpack.unpack_one", (lua, _) -> unpack(lua, 1, (int) lua.optionalInteger(2, 0)),
          "cmsgpack.unpack_limit",
              (lua, _) -> unpack(lua, (int) lua.checkInteger(2), (int) lua.optionalInteger(3, 0)));

  private MessagePackLibrary() {}

  private static int pack(LuaStack lua) {
    int count = lua.top();
    if (count == 0) {
      throw lua.raiseBadArgument(0, "MessagePack pack needs input.");
    }
    Output output = new Output(lua);
    for (int i = 1; i <= count; i++) {
      lua.pushCopyOf(i);
      new MessagePackWriter(lua, output).writeTop(0);
      lua.pop(1);
    }
    output.push();
    return 1;
  }

  /**
   * Pushes all values, if {@code limit} and {@code offset} are 0. Otherwise it pushes the offset of
   * the next value, or -1 at the end, and then up to {@code limit} values.
   */
  private static int unpack(LuaStack lua, int limit, int offset) {
    Bytes input = lua.checkString(1);
    if (offset < 0 || limit < 0) {
      throw lua.raise(
          "Invalid request to unpack with offset of "
              + offset
              + " and limit of "
              + input.size()
              + ".");
    }
    if (offset > input.size()) {
      throw lua.raise(
          "Start offset " + offset + " greater than input length " + input.size() + ".");
    }
    boolean isAll = limit == 0 && offset == 0;
    MessagePackReader reader = new MessagePackReader(lua, input, offset);
    int count = 0;
    for (; reader.hasNext() && (isAll || count < limit); count++) {
      reader.pushNext(0);
    }
    if (isAll) {
      return count;
    }
    lua.push(reader.hasNext() ? reader.offset() : -1);
    lua.moveTopTo(-count - 1);
    return count + 1;
  }
}
