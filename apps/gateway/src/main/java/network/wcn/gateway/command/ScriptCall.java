package network.wcn.gateway.command;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import network.wcn.domain.Bytes;
import network.wcn.domain.draft.StepTime;
import network.wcn.gateway.lua.Script;
import network.wcn.gateway.request.Unsupported;
import network.wcn.gateway.resp.Reply;
import network.wcn.gateway.store.PeakMeter;
import network.wcn.gateway.store.Store;

/**
 * One {@code EVAL}, whose script may run several times. All runs get the same random numbers, and
 * share a {@link StepTime}.
 *
 * @param memory is charged for what the script holds outside its interpreter
 */
record ScriptCall(
    Function<Script.Host, Reply> script,
    List<Bytes> declaredKeys,
    boolean isReadOnly,
    long seed,
    StepTime time,
    PeakMeter memory) {
  /** Each new time can make a script choose another key. */
  static final int MAX_KEYS_TRIED = StepTime.MAX_TIMES + 1;

  /** Runs the script in the way that the network allows. This is how scripts reach the network. */
  Reply run(Store store) {
    Reply reply =
        store.mode().coversWholeKeys()
            ? new AtomicScript(store, this).run()
            : new PerRecordScript(store, this).run();
    memory.shrinkTo(Reply.heapBytes(reply));
    return reply;
  }

  /**
   * Runs the script once. What it leaves behind is charged before the commit, because many scripts
   * can be waiting to commit at once. Only the larger of its reply and its changes counts, so that
   * it can store and return a value of the largest size.
   */
  Reply runOnce(Store step, ScriptHost.Target target) {
    long draftBytesBefore = step.draftBytes();
    Reply reply = script.apply(new ScriptHost(step, this, target));
    memory.newRun().accept(Math.max(Reply.heapBytes(reply), step.draftBytes() - draftBytesBefore));
    return reply;
  }

  /** Returns the key that the script may use in an atomic transaction. */
  Optional<Bytes> keyInTransaction() {
    return declaredKeys.stream().findFirst();
  }

  /** Returns what to throw if the script uses another record in an atomic transaction. */
  RuntimeException outsideTransaction(String what) {
    return declaredKeys.isEmpty()
        ? new UndeclaredKeyException()
        : Unsupported.SCRIPT_SCOPE.refusalOf("a queued script on " + what);
  }

  /** Discards an atomic transaction, because a script that declares no key has used one. */
  static final class UndeclaredKeyException extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }
}
