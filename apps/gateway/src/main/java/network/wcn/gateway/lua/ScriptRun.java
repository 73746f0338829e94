package network.wcn.gateway.lua;

import java.util.List;
import java.util.Random;
import network.wcn.domain.Bytes;
import network.wcn.gateway.resp.Reply;
import network.wcn.gateway.resp.Version;
import org.luaj.vm2.Globals;
import org.luaj.vm2.LuaClosure;
import org.luaj.vm2.LuaError;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaTable;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Prototype;

/** The state of one run of a script. Library functions find it with {@link #current}. */
final class ScriptRun {
  private static final ScopedValue<ScriptRun> CURRENT = ScopedValue.newInstance();

  private final String sha;
  private final Script.Host host;
  private final Meter meter;
  private final InstructionHook hook;
  private final Random random = new Random();
  private Version version = Version.RESP2;

  ScriptRun(String sha, Script.Host host, Meter meter) {
    this.sha = sha;
    this.host = host;
    this.meter = meter;
    this.hook = new InstructionHook(meter);
  }

  static ScriptRun current() {
    return CURRENT.get();
  }

  Reply execute(Prototype code, List<Bytes> keys, List<Bytes> arguments) {
    try {
      return ScopedValue.where(CURRENT, this).call(() -> reply(code, keys, arguments));
    } catch (StackOverflowError _) {
      // LuaJ follows a cycle of __call metamethods without calling the hook.
      throw ScriptAbortedException.limit("the script overflowed the stack");
    }
  }

  private Reply reply(Prototype code, List<Bytes> keys, List<Bytes> arguments) {
    Globals globals = new SandboxGlobals(tableOf(keys), tableOf(arguments));
    globals.debuglib = hook;
    try {
      return ReplyConversion.toReply(new LuaClosure(code, globals).call());
    } catch (LuaError e) {
      LuaValue error = LuaException.valueOf(e);
      String text =
          error.istable()
              ? ReplyConversion.field(error, "err").map(Bytes::toUtf8).orElse("ERR unknown error")
              : "ERR " + LuaStrings.toBytes(LuaStrings.describe(error)).toUtf8();
      return new Reply.Failure(
          "%s script: %s, on @%s:%d.".formatted(text, sha, Script.NAME, hook.line()));
    }
  }

  /** The words are not copied, and the connection has already counted their bytes. */
  private LuaTable tableOf(List<Bytes> words) {
    meter.allocateObjects(words.size());
    return LuaValue.listOf(
        words.stream()
            .map(word -> LuaString.valueUsing(word.unsafeArray()))
            .toArray(LuaValue[]::new));
  }

  Script.Host host() {
    return host;
  }

  Meter meter() {
    return meter;
  }

  InstructionHook hook() {
    return hook;
  }

  Random random() {
    return random;
  }

  /** Returns the version that the script has chosen with {@code redis.setresp}. */
  Version version() {
    return version;
  }

  void setVersion(Version chosen) {
    version = chosen;
  }
}
