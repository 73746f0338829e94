package network.wcn.gateway.lua;

import java.util.ArrayList;
import java.util.List;
import org.luaj.vm2.Lua;
import org.luaj.vm2.LuaClosure;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Prototype;
import org.luaj.vm2.Varargs;
import org.luaj.vm2.lib.DebugLib;

/**
 * LuaJ calls this before each instruction. It charges the instruction's time and memory, limits the
 * depth of calls, and applies {@link Operators}.
 */
final class InstructionHook extends DebugLib {
  static final int MAX_DEPTH = 200;

  /** The registers and the Java stack of one call. */
  private static final int FRAME_BYTES = 8 << 10;

  private final Meter meter;
  private final List<Frame> frames = new ArrayList<>();
  private int depth;
  private int chargedDepth;
  private int line;

  private static final class Frame {
    final Prototype function;
    final LuaValue[] registers;
    int line;

    Frame(Prototype function, LuaValue[] registers) {
      this.function = function;
      this.registers = registers;
    }

    LuaValue operand(int index) {
      return Lua.ISK(index) ? function.k[Lua.INDEXK(index)] : registers[index];
    }
  }

  InstructionHook(Meter meter) {
    this.meter = meter;
  }

  /** Counts one more level of recursion, until {@link #leave}. */
  void enter() {
    meter.checkTime();
    if (depth == MAX_DEPTH) {
      throw ScriptAbortedException.limit("the script nested more than " + MAX_DEPTH + " levels");
    }
    if (++depth > chargedDepth) {
      chargedDepth = depth;
      meter.allocate(FRAME_BYTES);
    }
  }

  void leave() {
    depth--;
  }

  @Override
  public void onCall(LuaClosure closure, Varargs arguments, LuaValue[] registers) {
    enter();
    frames.add(new Frame(closure.p, registers));
  }

  @Override
  public void onReturn() {
    frames.removeLast();
    leave();
  }

  @Override
  public void onInstruction(int pc, Varargs pending, int top) {
    meter.checkTime();
    Frame frame = frames.getLast();
    line = frame.function.lineinfo[pc];
    frame.line = line;
    int instruction = frame.function.code[pc];
    int a = Lua.GETARG_A(instruction);
    int b = Lua.GETARG_B(instruction);
    int c = Lua.GETARG_C(instruction);
    switch (Lua.GET_OPCODE(instruction)) {
      case Lua.OP_NEWTABLE -> meter.allocate(Meter.OBJECT_BYTES + 2L * Long.BYTES * (b + c));
      case Lua.OP_SETTABLE -> chargeEntry(frame.registers[a], frame.operand(b));
      case Lua.OP_SETTABUP -> meter.allocateObjects(1);
      case Lua.OP_SETLIST -> meter.allocateObjects(b == 0 ? top - a : b);
      case Lua.OP_CLOSURE ->
          meter.allocateObjects(1L + frame.function.p[Lua.GETARG_Bx(instruction)].upvalues.length);
      case Lua.OP_CALL, Lua.OP_TAILCALL, Lua.OP_RETURN -> {
        // With b == 0 these pass on any number of values. A call keeps c - 1 results.
        meter.allocate(b == 0 ? (long) Long.BYTES * (top - a) : 0);
        if (c > 2) {
          frame.registers[a] = Operators.copyingResults(frame.registers[a], c - 1);
        }
      }
      case Lua.OP_CONCAT -> meter.allocateString(Operators.prepareConcat(frame.registers, b, c));
      case Lua.OP_ADD, Lua.OP_SUB, Lua.OP_MUL, Lua.OP_DIV, Lua.OP_MOD, Lua.OP_POW -> {
        Operators.checkArithmetic(frame.operand(b));
        Operators.checkArithmetic(frame.operand(c));
      }
      case Lua.OP_UNM -> Operators.checkArithmetic(frame.operand(b));
      case Lua.OP_LT, Lua.OP_LE -> Operators.checkOrder(frame.operand(b), frame.operand(c));
      case Lua.OP_LEN -> Operators.checkLength(frame.operand(b));
      default -> {}
    }
  }

  private void chargeEntry(LuaValue table, LuaValue key) {
    if (table.istable() && table.rawget(key).isnil()) {
      meter.allocateObjects(1);
    }
  }

  @Override
  public String traceback(int level) {
    return "";
  }

  /** Returns the line of the last instruction. */
  int line() {
    return line;
  }

  /** Returns the prefix of an error message. Level 1 is the running function, 2 its caller. */
  String position(int level) {
    if (level < 1 || level > Math.max(1, frames.size())) {
      return "";
    }
    return Script.NAME + ":" + (level == 1 ? line : frames.get(frames.size() - level).line) + ": ";
  }
}
