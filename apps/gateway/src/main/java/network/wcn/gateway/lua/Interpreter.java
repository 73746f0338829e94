package network.wcn.gateway.lua;

import com.dylibso.chicory.runtime.ExportFunction;
import com.dylibso.chicory.runtime.GlobalInstance;
import com.dylibso.chicory.runtime.HostFunction;
import com.dylibso.chicory.runtime.ImportValues;
import com.dylibso.chicory.runtime.Instance;
import com.dylibso.chicory.wasm.ChicoryException;
import com.dylibso.chicory.wasm.types.FunctionType;
import com.dylibso.chicory.wasm.types.ValType;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import wcn.generated.CompiledLua;

/**
 * One instance of {@code lua.wasm}. Instances are reused, but every run starts from the same
 * snapshot of their memory, so nothing that a script does can affect a later one.
 */
final class Interpreter {
  private static final int MAX_IDLE = 16;
  private static final Deque<Interpreter> IDLE = new LinkedBlockingDeque<>(MAX_IDLE);
  private static final Snapshot START = new Interpreter().install();

  private final Map<String, ExportFunction> exports = new HashMap<>();
  private final LuaMemory memory;
  private final Instance instance;
  private final GlobalInstance stackPointer;
  private final long emptyStack;
  private Optional<ScriptRun> current = Optional.empty();

  /** The memory once all libraries are loaded, and the address of the Lua state in it. */
  @SuppressWarnings("ArrayRecordComponent") // Snapshots are never compared.
  private record Snapshot(int[] memory, int state) {}

  /** Takes the place of C's {@code longjmp}. The error itself is on the Lua stack. */
  private static final class LuaErrorSignal extends RuntimeException {
    private static final long serialVersionUID = 1L;

    LuaErrorSignal() {
      super(null, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
    }
  }

  private Interpreter() {
    LuaMemory own =
        new LuaMemory(
            CompiledLua.load().memorySection().orElseThrow().getMemory(0).limits().initialPages());
    memory = own;
    instance =
        Instance.builder(CompiledLua.load())
            .withMachineFactory(CompiledLua::create)
            .withMemoryFactory(_ -> own)
            .withImportValues(
                ImportValues.builder()
                    .addFunction(
                        imported("protect", 3, 0, this::protect),
                        imported(
                            "unwind",
                            0,
                            0,
                            _ -> {
                              throw new LuaErrorSignal();
                            }),
                        imported("call", 2, 1, this::callJava))
                    .build())
            .build();
    stackPointer = instance.global(0);
    emptyStack = stackPointer.getValue();
  }

  private static HostFunction imported(
      String name, int parameters, int results, UnaryOperator<long[]> body) {
    FunctionType type =
        FunctionType.of(
            Collections.nCopies(parameters, ValType.I32),
            Collections.nCopies(results, ValType.I32));
    return new HostFunction("host", name, type, (_, arguments) -> body.apply(arguments));
  }

  private Snapshot install() {
    call("__wasm_call_ctors");
    int state = (int) call("new_state");
    Globals.install(new LuaStack(this, state));
    return new Snapshot(memory.snapshot(), state);
  }

  /** Calling this makes the JVM initialize the class. */
  static void initialize() {}

  /** Runs {@code steps} on a fresh Lua state, whose stack holds the tables KEYS and ARGV. */
  static <T> T use(ScriptRun run, Function<LuaStack, T> steps) {
    Interpreter interpreter = Objects.requireNonNullElseGet(IDLE.poll(), Interpreter::new);
    try {
      interpreter.memory.restore(START.memory, run.meter());
      interpreter.stackPointer.setValue(interpreter.emptyStack);
      interpreter.current = Optional.of(run);
      return steps.apply(new LuaStack(interpreter, START.state));
    } catch (ChicoryException e) {
      if (e.getCause() instanceof StackOverflowError) {
        run.meter().checkStack(Long.MAX_VALUE);
        throw ScriptAbortedException.nestedTooDeeply();
      }
      throw ScriptAbortedException.limit("the script stopped its interpreter: " + e.getMessage());
    } finally {
      interpreter.current = Optional.empty();
      interpreter.memory.trim();
      // Reuse in LIFO order: the most recently used instance is still in the CPU cache.
      boolean _ = IDLE.offerFirst(interpreter);
    }
  }

  LuaMemory memory() {
    return memory;
  }

  /** Calls a function of {@code sandbox.c} or of Lua's C API, and returns its result if any. */
  @CanIgnoreReturnValue
  long call(String function, long... arguments) {
    ExportFunction exported = exports.computeIfAbsent(function, instance::export);
    long[] results = exported.apply(arguments);
    return results == null || results.length == 0 ? 0 : results[0];
  }

  private long[] protect(long[] arguments) {
    long stack = stackPointer.getValue();
    try {
      call("call_protected", arguments);
    } catch (LuaErrorSignal _) {
      stackPointer.setValue(stack);
      current.orElseThrow().meter().checkTime();
    }
    return new long[0];
  }

  /**
   * Runs a Java function that Lua has called. The strings that the function reads count towards the
   * memory limit until it returns.
   */
  private long[] callJava(long[] arguments) {
    ScriptRun run = current.orElseThrow();
    run.meter().checkStack(emptyStack - stackPointer.getValue());
    long before = memory.outsideBytes() - run.writtenBytes();
    try {
      LuaStack lua = new LuaStack(this, (int) arguments[0]);
      return new long[] {Globals.function((int) arguments[1]).call(lua, run)};
    } finally {
      memory.releaseOutside(memory.outsideBytes() - run.writtenBytes() - before);
      run.meter().checkTime();
    }
  }
}
