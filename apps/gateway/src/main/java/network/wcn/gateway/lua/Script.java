package network.wcn.gateway.lua;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.WeakReference;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Set;
import network.wcn.domain.Bytes;
import network.wcn.gateway.resp.Reply;
import org.jspecify.annotations.Nullable;
import org.luaj.vm2.LuaError;
import org.luaj.vm2.Prototype;
import org.luaj.vm2.compiler.LuaC;
import org.luaj.vm2.lib.jse.JseMathLib;

/** The source of a Lua script, which is compiled on demand. Safe for use by many threads. */
public final class Script {
  public static final int MAX_SOURCE_BYTES = 128 << 10;

  /** The file name in error messages. */
  static final String NAME = "user_script";

  private static final int COMPILED_BYTES_PER_SOURCE_BYTE = 32;
  private static final String FLAGS = "flags=";
  private static final String NO_WRITES = "no-writes";
  private static final Set<String> KNOWN_FLAGS =
      Set.of("", NO_WRITES, "allow-oom", "allow-stale", "no-cluster", "allow-cross-slot-keys");

  static {
    // Until this class has an instance, LuaJ's compiler and interpreter only approximate x^y.
    var _ = new JseMathLib();
  }

  private final Bytes source;
  private final String sha;

  /** Weak, so that a cached script retains no more memory than its source. */
  private volatile WeakReference<@Nullable Prototype> compiled = new WeakReference<>(null);

  /** Runs the commands of a script. Any exception ends the script and reaches its caller. */
  @FunctionalInterface
  public interface Host {
    Reply call(List<Bytes> words);
  }

  public Script(Bytes source) {
    this.source = source;
    this.sha = sha1Hex(source);
  }

  static String sha1Hex(Bytes bytes) {
    try {
      return Bytes.wrap(MessageDigest.getInstance("SHA-1").digest(bytes.unsafeArray())).toHex();
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-1", e);
    }
  }

  public Bytes source() {
    return source;
  }

  /** Returns the name that {@code EVALSHA} uses, in lower case. */
  public String sha() {
    return sha;
  }

  /**
   * Returns whether the first line is {@code #!lua flags=no-writes}.
   *
   * @throws InvalidScriptException if that line has an unknown engine, option or flag
   */
  public boolean isReadOnly() {
    if (!source.startsWith(Bytes.utf8("#"))) {
      return false;
    }
    List<String> words = List.of(source.toUtf8().split("\n", 2)[0].strip().split("\\s+", -1));
    if (!words.getFirst().equals("#!lua")) {
      throw new InvalidScriptException("Unexpected engine in script shebang: " + words.getFirst());
    }
    boolean isReadOnly = false;
    for (String option : words.subList(1, words.size())) {
      if (!option.startsWith(FLAGS)) {
        throw new InvalidScriptException("Unknown lua shebang option: " + option);
      }
      for (String flag : option.substring(FLAGS.length()).split(",", -1)) {
        if (!KNOWN_FLAGS.contains(flag)) {
          throw new InvalidScriptException("Unexpected flag in script shebang: " + flag);
        }
        isReadOnly |= flag.equals(NO_WRITES);
      }
    }
    return isReadOnly;
  }

  /** Throws {@link InvalidScriptException} unless the script compiles. */
  public void validate(Meter meter) {
    boolean _ = isReadOnly();
    Prototype _ = compile(meter);
  }

  /**
   * Runs the script with fresh global variables, and returns its result or its Lua error.
   *
   * @throws InvalidScriptException if it does not compile
   * @throws ScriptAbortedException if it reaches a limit or uses a missing feature
   */
  public Reply run(List<Bytes> keys, List<Bytes> arguments, Host host, Meter meter) {
    return new ScriptRun(sha, host, meter).execute(compile(meter), keys, arguments);
  }

  private Prototype compile(Meter meter) {
    meter.allocate((long) source.size() * COMPILED_BYTES_PER_SOURCE_BYTE);
    Prototype prototype = compiled.get();
    if (prototype != null) {
      return prototype;
    }
    try {
      // This reads source text only, never bytecode.
      prototype = LuaC.instance.compile(timedSource(meter), "@" + NAME);
    } catch (ScriptAbortedException e) {
      throw e;
    } catch (IOException | RuntimeException | StackOverflowError e) {
      // LuaJ reports some mistakes, such as malformed numbers, with plain Java exceptions.
      throw new InvalidScriptException(
          "Error compiling script (new function): "
              + (e instanceof LuaError ? e.getMessage() : NAME + ": malformed or too complex"));
    }
    compiled = new WeakReference<>(prototype);
    return prototype;
  }

  /** Compiling a long chain of conditions takes quadratic time. */
  @SuppressWarnings("InputStreamSlowMultibyteRead") // LuaJ reads single bytes.
  private InputStream timedSource(Meter meter) {
    return new ByteArrayInputStream(source.unsafeArray()) {
      @Override
      public synchronized int read() {
        meter.checkTime();
        return super.read();
      }
    };
  }
}
