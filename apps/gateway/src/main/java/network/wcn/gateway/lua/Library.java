package network.wcn.gateway.lua;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.luaj.vm2.LuaTable;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;
import org.luaj.vm2.lib.VarArgFunction;

/** A table of functions that scripts cannot change, so that all users can share it. */
final class Library extends LuaTable {
  @CanIgnoreReturnValue
  Library constant(String name, LuaValue value) {
    hashset(valueOf(name), value);
    return this;
  }

  @CanIgnoreReturnValue
  Library function(String name, Function<Call, Varargs> body) {
    return constant(name, functionOf(name, body));
  }

  /** Adds a function that returns nothing. */
  @CanIgnoreReturnValue
  Library procedure(String name, Consumer<Call> body) {
    return function(
        name,
        call -> {
          body.accept(call);
          return NONE;
        });
  }

  /** Adds functions that Redis has, and that abort a script here. */
  @CanIgnoreReturnValue
  Library unsupported(String... names) {
    for (String name : names) {
      function(
          name,
          _ -> {
            throw ScriptAbortedException.unsupported(name + "()");
          });
    }
    return this;
  }

  static LuaValue functionOf(String functionName, Function<Call, Varargs> body) {
    return new VarArgFunction() {
      @Override
      public Varargs invoke(Varargs arguments) {
        InstructionHook hook = ScriptRun.current().hook();
        hook.enter();
        try {
          return body.apply(new Call(functionName, arguments));
        } finally {
          hook.leave();
        }
      }
    };
  }

  static LuaException readOnly() {
    return new LuaException("Attempt to modify a readonly table");
  }

  @Override
  public void rawset(int key, LuaValue value) {
    throw readOnly();
  }

  @Override
  public void rawset(LuaValue key, LuaValue value) {
    throw readOnly();
  }

  @Override
  public LuaValue setmetatable(@Nullable LuaValue metatable) {
    throw readOnly();
  }
}
