package network.wcn.gateway.lua;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import network.wcn.domain.Bytes;
import network.wcn.gateway.resp.Reply;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Time passes only when a script checks it, so no result depends on the machine's speed. */
class SandboxTest {
  private static final Bytes USER = Bytes.utf8("user");

  private final AtomicLong nanos = new AtomicLong();
  private final ScriptPool pool =
      new ScriptPool(() -> nanos.addAndGet(1000), Duration.ofMillis(200), 3 << 20);

  private Reply run(String source) {
    try (Meter meter = pool.open(USER)) {
      return new Script(Bytes.utf8(source)).run(List.of(), List.of(), _ -> Reply.OK, meter);
    }
  }

  private void assertAborted(String source, String reason) {
    assertThatThrownBy(() -> run("return pcall(function() " + source + " end) and 1"))
        .isInstanceOf(ScriptAbortedException.class)
        .hasMessageContaining(reason);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "while true do end",
        "local function f() return f() end f()",
        "xpcall(error, function() while true do end end)",
        "('a'):rep(40):find(('a*'):rep(40) .. 'b')",
        "('a'):rep(1e6):find('ab', 1, true)"
      })
  void timeIsLimited(String source) {
    assertAborted(source, "ran for more than 200 ms");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "('ab'):rep(2^40)",
        "local s = 'a' while true do s = s .. s end",
        "local t = {} for i = 1, 1e9 do t[i] = i end",
        "local t while true do t = {t} end",
        "local f while true do local g = f f = function() return g end end",
        "local s = ('a'):rep(1e5) s:gsub('.', s)",
        "table.insert({}, -2^31, 1)",
        "local s = ('a'):rep(1e6) table.concat({s, s}, s)",
        "local s = ('a'):rep(1e6) string.format('%s%s', s, s)",
        "local function f(...) return f(1, ...) end f()",
        "local t = {} for i = 1, 50 do t = {t, t} end cjson.encode(t)",
        "cjson.decode('[' .. ('[],'):rep(5e4) .. '1]')",
        "local s = ('a'):rep(1e5) while true do redis.call('append', 'k', s) end"
      })
  void memoryIsLimited(String source) {
    assertAborted(source, "allocated more than");
  }

  @Test
  void aReplyCannotMultiplySharedTables() {
    assertThatThrownBy(() -> run("local t = {} for i = 1, 50 do t = {t, t} end return t"))
        .hasMessageContaining("allocated more than");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "local function f() f() end f()", "local t = {} t[1] = t cjson.encode(t)",
        "tostring(setmetatable({}, {__tostring = tostring}))", "('a'):find(('a?'):rep(300))"
      })
  void nestingIsLimited(String source) {
    assertAborted(source, "nested more than 200");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"io", "luajava", "require", "package", "debug", "dofile", "loadfile", "print"})
  void nothingLeadsOutOfTheSandbox(String name) {
    assertThat(run("return " + name).toString()).contains("nonexistent global variable '" + name);
  }

  @ParameterizedTest
  @ValueSource(strings = {"\033LuaR", "return 1x", "return ((", "break"})
  void onlyValidSourceTextCompiles(String source) {
    assertThatThrownBy(() -> run(source)).isInstanceOf(InvalidScriptException.class);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "x = 1",
        "string.len = nil",
        "rawset(math, 'pi', 3)",
        "table.insert(redis, 1)",
        "setmetatable(os, {})",
        "getmetatable('').__index = {}",
        "getmetatable(_G).__index = nil",
        "setmetatable(_G, nil)",
        "setmetatable({}, {__newindex = cjson}).x = 1"
      })
  void aScriptCannotLeaveStateForOthers(String source) {
    assertThat(run(source).toString()).contains("Attempt to modify a readonly table");
  }

  @Test
  void whereLuaJWouldGiveAnotherResultThanRedisTheScriptIsAborted() {
    assertAborted("return 'a' < '\\200'", "non-ASCII");
    assertAborted("return '36893488147419103232' + 1", "tonumber");
    assertAborted("return #setmetatable({}, {__len = type})", "__len");
    assertAborted("loadstring('')", "loadstring");
  }

  @Test
  void aLongScriptDelaysOnlyOtherLongOnesAndItsUserCanKillIt() {
    try (Meter running = pool.open(USER)) {
      running.allocate(1 << 20);
      assertEquals(Reply.of(1), run("return 1"));
      assertAborted("while true do end", "too many long scripts");
      assertFalse(pool.kill(Bytes.utf8("another")));
      assertTrue(pool.kill(USER));
      assertThatThrownBy(running::checkTime).hasMessageContaining("killed");
    }
    assertFalse(pool.kill(USER));
  }
}
