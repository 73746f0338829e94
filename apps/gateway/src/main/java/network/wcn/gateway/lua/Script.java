package network.wcn.gateway.lua;

import java.lang.ref.WeakReference;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import network.wcn.domain.Bytes;
import network.wcn.gateway.resp.Reply;
import org.jspecify.annotations.Nullable;

/** The source of a Lua script, which is compiled on demand. Safe for use by many threads. */
public final class Script {
  public static final int MAX_SOURCE_BYTES = 128 << 10;

  private static final String FLAGS = "flags=";
  private static final String NO_WRITES = "no-writes";
  private static final Set<String> KNOWN_FLAGS =
      Set.of("", NO_WRITES, "allow-oom", "allow-stale", "no-cluster", "allow-cross-slot-keys");

  private static volatile boolean isInterpreterLoaded;

  private final Bytes source;
  private final String sha;

  /** Weak, so that a cached script retains no more memory than its source. */
  private volatile WeakReference<@Nullable Bytes> bytecode = new WeakReference<>(null);

  private final History history = new History();

  /** What recent runs were like, as hints for scheduling. */
  public static final class History {
    /**
     * A script counts as slow only after this many slow runs in a row, because a busy machine can
     * delay any single run.
     */
    private static final int SLOW_RUNS_IN_A_ROW = 4;

    private final AtomicInteger slowRuns = new AtomicInteger();
    private volatile boolean hasTimedOut;

    public boolean wasSlow() {
      return slowRuns.get() >= SLOW_RUNS_IN_A_ROW;
    }

    public void addRun(boolean isSlow) {
      slowRuns.updateAndGet(count -> isSlow ? Math.min(count + 1, SLOW_RUNS_IN_A_ROW) : 0);
    }

    public boolean hasTimedOut() {
      return hasTimedOut;
    }

    public void setTimedOut(boolean isTimedOut) {
      hasTimedOut = isTimedOut;
    }
  }

  /** Runs the commands of a script. */
  @FunctionalInterface
  public interface Host {
    /** Runs one command. Any exception ends the script, and reaches the caller of {@link #run}. */
    Reply call(List<Bytes> words);

    /** Returns the first state of {@code math.random}. */
    default long randomSeed() {
      return 0;
    }

    /** Returns whether the user may run a command, given its name in lower case. */
    default boolean allows(String command) {
      return false;
    }
  }

  /**
   * Loads the interpreter, which takes a moment. If this is not called, the first script loads it.
   */
  public static void loadInterpreter() {
    if (!isInterpreterLoaded) {
      Interpreter.initialize();
      isInterpreterLoaded = true;
    }
  }

  public static boolean isInterpreterLoaded() {
    return isInterpreterLoaded;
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

  public History history() {
    return history;
  }

  /**
   * Returns the script's SHA-1, or throws {@link InvalidScriptException} if it does not compile.
   */
  public Reply validate(Meter meter) {
    boolean _ = isReadOnly();
    return Interpreter.use(
        new ScriptRun(_ -> Reply.Nil.INSTANCE, meter),
        lua -> {
          load(lua);
          return Reply.of(sha);
        });
  }

  /**
   * Runs the script in a fresh Lua state, and returns its result or its Lua error.
   *
   * @throws InvalidScriptException if it does not compile
   * @throws ScriptAbortedException if it reaches a limit or uses a missing feature
   */
  public Reply run(List<Bytes> keys, List<Bytes> arguments, Host host, Meter meter) {
    meter.onArguments(arguments.stream().mapToLong(Bytes::size).sum());
    ScriptRun run = new ScriptRun(host, meter);
    return Interpreter.use(
        run,
        lua -> {
          load(lua);
          fill(lua, Globals.KEYS_INDEX, keys);
          fill(lua, Globals.ARGV_INDEX, arguments);
          OptionalInt errorLine = lua.run();
          ReplyConversion result = new ReplyConversion(lua, run.version());
          return errorLine.isEmpty()
              ? result.toReply()
              : new Reply.Failure(
                  result.errorText()
                      + " script: "
                      + sha
                      + ", on @user_script:"
                      + errorLine.getAsInt()
                      + ".");
        });
  }

  private static void fill(LuaStack lua, int table, List<Bytes> words) {
    for (int i = 0; i < words.size(); i++) {
      lua.push(words.get(i));
      lua.setElement(table, i + 1);
    }
  }

  /** Pushes the script as a function. */
  private void load(LuaStack lua) {
    Bytes known = bytecode.get();
    if (!lua.load(known == null ? withoutShebang() : known, /* isBytecode= */ known != null)) {
      throw new InvalidScriptException(
          "Error compiling script (new function): " + lua.checkString(-1).toUtf8());
    }
    if (known == null) {
      bytecode = new WeakReference<>(lua.dump());
    }
  }

  /**
   * Returns the source without its shebang. A first line that begins with {@code #} is left empty,
   * so that line numbers stay the same.
   */
  private Bytes withoutShebang() {
    int start = 0;
    if (source.startsWith(Bytes.utf8("#"))) {
      while (start < source.size() && source.at(start) != '\n') {
        start++;
      }
    }
    return source.slice(start, source.size());
  }
}
