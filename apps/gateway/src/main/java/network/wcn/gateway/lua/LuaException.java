package network.wcn.gateway.lua;

import org.luaj.vm2.LuaError;
import org.luaj.vm2.LuaValue;

/** An error that a script can catch with {@code pcall}. */
final class LuaException extends LuaError {
  private static final long serialVersionUID = 1L;

  private final transient LuaValue value;

  LuaException(LuaValue value) {
    super("");
    this.value = value;
  }

  /** Puts the current line in front of the message. */
  LuaException(String message) {
    this(LuaStrings.of(ScriptRun.current().hook().position(1) + message));
  }

  /** Returns what {@code pcall} sees. Rethrows a Java exception that LuaJ has only wrapped. */
  static LuaValue valueOf(LuaError error) {
    if (error.getCause() instanceof RuntimeException cause) {
      throw cause;
    }
    if (error instanceof LuaException own) {
      return own.value;
    }
    String message = String.valueOf(error.getMessage()).replaceFirst("^@\\S+ ", "");
    return new LuaException(message.strip()).value;
  }
}
