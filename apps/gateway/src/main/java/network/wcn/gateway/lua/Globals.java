package network.wcn.gateway.lua;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;

/** Adds what Redis adds to Lua's own global variables, and makes them all read-only. */
final class Globals {
  /** Where the tables KEYS and ARGV are on the stack of a fresh state. */
  static final int KEYS_INDEX = 1;

  static final int ARGV_INDEX = 2;

  /** Sorted, so that every process iterates over a library's table in the same order. */
  private static final List<Map.Entry<String, JavaFunction>> FUNCTIONS =
      Stream.of(
              RedisLibrary.FUNCTIONS,
              MessagePackLibrary.FUNCTIONS,
              StructLibrary.FUNCTIONS,
              Map.<String, JavaFunction>of(
                  "math.random", Globals::random,
                  "math.randomseed", Globals::randomseed,
                  "os.clock", Globals::clock,
                  "missing_global", Globals::missingGlobal))
          .flatMap(library -> library.entrySet().stream())
          .sorted(Map.Entry.comparingByKey())
          .toList();

  /** Moves each function and constant from a variable such as "redis.call" into its table. */
  private static final String SETUP =
      """
      redis, cmsgpack, struct, os, KEYS, ARGV = {}, {}, {}, {}, {}, {}
      for name, value in pairs(_G) do
        local library, field = name:match('(.*)%.(.*)')
        if library then
          _G[library][field], _G[name] = value, nil
        end
      end
      server = redis
      setmetatable(_G, {__index = missing_global})
      missing_global = nil
      """;

  private Globals() {}

  static JavaFunction function(int number) {
    return FUNCTIONS.get(number).getValue();
  }

  static void install(LuaStack lua) {
    for (int number = 0; number < FUNCTIONS.size(); number++) {
      lua.push(FUNCTIONS.get(number).getKey());
      lua.pushFunction(number);
      lua.setEntry(LuaStack.GLOBALS);
    }
    RedisLibrary.forEachConstant(
        lua,
        (name, pushValue) -> {
          lua.push("redis." + name);
          pushValue.run();
          lua.setEntry(LuaStack.GLOBALS);
        });
    if (!lua.load(Bytes.utf8(SETUP), /* isBytecode= */ false) || lua.run().isPresent()) {
      throw new IllegalStateException("the setup of Lua has failed: " + lua.checkText(-1));
    }
    lua.pop(lua.top());
    var _ = lua.pushField(LuaStack.GLOBALS, "KEYS");
    var _ = lua.pushField(LuaStack.GLOBALS, "ARGV");
    lua.freezeTables();
  }

  private static int missingGlobal(LuaStack lua, ScriptRun run) {
    throw lua.raise(
        "Script attempted to access nonexistent global variable '" + lua.checkText(2) + "'");
  }

  private static int clock(LuaStack lua, ScriptRun run) {
    lua.push(run.meter().elapsedNanos() / 1e9);
    return 1;
  }

  private static int random(LuaStack lua, ScriptRun run) {
    double fraction = run.nextRandom();
    int count = lua.top();
    if (count > 2) {
      throw lua.raise("wrong number of arguments");
    }
    if (count == 0) {
      lua.push(fraction);
      return 1;
    }
    double min = count == 1 ? 1 : (int) lua.checkInteger(1);
    double max = (int) lua.checkInteger(count);
    if (min > max) {
      throw lua.raiseBadArgument(count, "interval is empty");
    }
    lua.push(min + Math.floor(fraction * (max - min + 1)));
    return 1;
  }

  private static int randomseed(LuaStack lua, ScriptRun run) {
    run.seedRandom((int) lua.checkInteger(1));
    return 0;
  }
}
