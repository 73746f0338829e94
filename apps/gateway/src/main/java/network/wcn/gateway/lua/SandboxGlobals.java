package network.wcn.gateway.lua;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.luaj.vm2.Globals;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaTable;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;

/** The global variables of one run. As in Redis, they are read-only and must exist. */
final class SandboxGlobals extends Globals {
  /** Redis has these, so a script that uses one is refused and not reported as faulty. */
  private static final Set<String> MISSING =
      Set.of(
          "cmsgpack",
          "struct",
          "coroutine",
          "load",
          "loadstring",
          "getfenv",
          "setfenv",
          "newproxy",
          "gcinfo");

  private static final Library SHARED =
      BaseLibrary.create()
          .constant("string", StringLibrary.create())
          .constant("table", TableLibrary.create())
          .constant("math", MathLibrary.create())
          .constant("bit", BitLibrary.create())
          .constant("cjson", JsonLibrary.create())
          .constant("redis", RedisLibrary.create())
          .constant(
              "os",
              new Library().function("clock", _ -> valueOf(Meter.current().elapsedNanos() / 1e9)));

  private static final List<LuaValue> SHARED_NAMES = List.of(SHARED.keys());
  private static final Library METATABLE =
      new Library().function("__index", SandboxGlobals::missing);

  static {
    LuaString.s_metatable = new Library().constant("__index", SHARED.get("string"));
  }

  SandboxGlobals(LuaTable keys, LuaTable arguments) {
    presize(0, 2 * SHARED_NAMES.size());
    SHARED_NAMES.forEach(name -> hashset(name, SHARED.rawget(name)));
    hashset(valueOf("server"), SHARED.get("redis"));
    hashset(valueOf("KEYS"), keys);
    hashset(valueOf("ARGV"), arguments);
    hashset(valueOf("_G"), this);
    super.setmetatable(METATABLE);
  }

  /** Builds the shared libraries, if that has not happened yet. */
  static void initialize() {}

  private static Varargs missing(Call call) {
    String name = call.text(2);
    if (MISSING.contains(name)) {
      throw ScriptAbortedException.unsupported(name);
    }
    throw new LuaException("Script attempted to access nonexistent global variable '" + name + "'");
  }

  @Override
  public void rawset(int key, LuaValue value) {
    throw Library.readOnly();
  }

  @Override
  public void rawset(LuaValue key, LuaValue value) {
    throw Library.readOnly();
  }

  @Override
  public LuaValue setmetatable(@Nullable LuaValue metatable) {
    throw Library.readOnly();
  }
}
