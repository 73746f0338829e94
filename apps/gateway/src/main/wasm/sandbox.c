/* Lua and its libraries as one unit, and the functions that LuaStack.java calls. */

#include "platform.h"

#include "lapi.c"
#include "lcode.c"
#include "ldebug.c"
#include "ldo.c"
#include "ldump.c"
#include "lfunc.c"
#include "lgc.c"
#include "llex.c"
#include "lmem.c"
#include "lobject.c"
#include "lopcodes.c"
#include "lparser.c"
#include "lstate.c"
#include "lstring.c"
#include "ltable.c"
#include "ltm.c"
#include "lundump.c"
#include "lvm.c"
#include "lzio.c"

#include "lauxlib.c"
#include "lbaselib.c"
#include "lmathlib.c"
#include "lstrlib.c"
#include "ltablib.c"

#include "bit.c"
#include "lua_cjson.c"
#include "strbuf.c"

/* Runs the Java function with that number, and returns how many results it has pushed. */
IMPORTED(call) int host_call(lua_State *L, int number);

static int call_java(lua_State *L) { return host_call(L, lua_tointeger(L, lua_upvalueindex(1))); }

EXPORTED(push_java_function) void push_java_function(lua_State *L, int number) {
  lua_pushinteger(L, number);
  lua_pushcclosure(L, call_java, 1);
}

/* Redis returns the error of redis.call as a string, although it is raised as a table. */
static int pcall_as_in_redis(lua_State *L) {
  int count = luaB_pcall(L);
  if (!lua_toboolean(L, 1) && lua_istable(L, 2)) {
    lua_getfield(L, 2, "err");
    lua_remove(L, lua_isstring(L, 3) ? 2 : 3);
  }
  return count;
}

EXPORTED(new_state) lua_State *new_state(void) {
  lua_State *L = luaL_newstate();
  const lua_CFunction libraries[] = {luaopen_base, luaopen_table, luaopen_string, luaopen_math, luaopen_bit};
  for (size_t i = 0; i < sizeof libraries / sizeof *libraries; i++) {
    lua_cpcall(L, libraries[i], NULL);
  }
  luaopen_cjson(L);
  lua_setglobal(L, "cjson");
  lua_register(L, "pcall", pcall_as_in_redis);
  return L;
}

/* Makes all tables read-only, except those on the stack and the weak one in which newproxy keeps its
 * metatables. */
EXPORTED(freeze_tables) void freeze_tables(lua_State *L) {
  lua_gc(L, LUA_GCCOLLECT, 0);
  for (GCObject *each = G(L)->rootgc; each != NULL; each = each->gch.next) {
    if (each->gch.tt == LUA_TTABLE && each->h.metatable != &each->h) {
      each->gch.marked |= FROZEN;
    }
  }
  for (StkId each = L->base; each < L->top; each++) {
    hvalue(each)->marked &= ~FROZEN;
  }
}

/* Pushes a function, or an error message if the result is not 0. */
EXPORTED(load) int load_script(lua_State *L, const char *code, size_t size, bool is_bytecode) {
  expects_bytecode = is_bytecode;
  int status = luaL_loadbuffer(L, code, size, "@user_script");
  expects_bytecode = false;
  return status;
}

/* Pushes the bytecode of the function that is on top of the stack. */
EXPORTED(dump) void dump_script(lua_State *L) {
  lua_pushcfunction(L, str_dump);
  lua_pushvalue(L, -2);
  lua_call(L, 1, 1);
}

static int error_line;

static int note_error_line(lua_State *L) {
  lua_Debug frame;
  for (int level = 1; error_line <= 0 && lua_getstack(L, level, &frame); level++) {
    lua_getinfo(L, "l", &frame);
    error_line = frame.currentline;
  }
  if (!lua_istable(L, 1)) {
    luaB_tostring(L);
  }
  return 1;
}

/* Calls the function on top of the stack. Pushes its result and returns 0, or pushes its error, as a
 * table or a string, and returns the line. */
EXPORTED(run) int run_script(lua_State *L) {
  lua_pushcfunction(L, note_error_line);
  lua_insert(L, -2);
  return lua_pcall(L, 0, 1, -2) == 0 ? 0 : error_line > 0 ? error_line : 1;
}

/* Returns where a string begins. Its length is in the four bytes before. */
EXPORTED(check_string) const char *check_string(lua_State *L, int index) {
  _Static_assert(offsetof(TString, tsv.len) == sizeof(TString) - 4, "the length precedes the text");
  return luaL_checkstring(L, index);
}

EXPORTED(raise) int raise_message(lua_State *L) { return luaL_error(L, "%s", lua_tostring(L, -1)); }

EXPORTED(raise_bad_argument) int raise_bad_argument(lua_State *L, int index) {
  return luaL_argerror(L, index, lua_tostring(L, -1));
}
