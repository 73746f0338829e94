package network.wcn.gateway.lua;

/** A function that scripts can call. */
@FunctionalInterface
interface JavaFunction {
  /** Reads its arguments from {@code lua}, pushes its results, and returns how many they are. */
  int call(LuaStack lua, ScriptRun run);
}
