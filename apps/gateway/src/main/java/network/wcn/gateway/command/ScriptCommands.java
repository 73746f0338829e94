package network.wcn.gateway.command;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.draft.StepTime;
import network.wcn.gateway.lua.InvalidScriptException;
import network.wcn.gateway.lua.Script;
import network.wcn.gateway.lua.ScriptAbortedException;
import network.wcn.gateway.request.Arguments;
import network.wcn.gateway.request.ErrorReplyException;
import network.wcn.gateway.request.Unsupported;
import network.wcn.gateway.resp.Reply;
import network.wcn.gateway.scheduler.ScriptJob;
import network.wcn.gateway.scheduler.ScriptScheduler;
import network.wcn.gateway.store.PeakMeter;
import network.wcn.gateway.store.Store;

/**
 * {@code EVAL}, its variants, and {@code SCRIPT}. The cache changes as soon as a request is
 * accepted, so a pipelined {@code EVALSHA} finds the script of an earlier request. Compiling and
 * running happen on a worker.
 */
final class ScriptCommands {
  private final ScriptScheduler scheduler;
  private final ScriptJob job;
  private final ScriptCache cache;
  private final Bytes user;
  private final Store store;
  private final Arguments arguments;

  ScriptCommands(Session session, Arguments arguments) {
    if (!session.scripts().isEnabled()) {
      throw Unsupported.SCRIPTS_OFF.refusal(arguments.name());
    }
    this.user = session.user();
    this.scheduler = session.scripts().scheduler();
    this.job = session.scriptJob();
    this.cache = session.scripts().cacheOf(user);
    this.store = session.store();
    this.arguments = arguments;
  }

  Action eval() {
    String name = arguments.name();
    long keyCount = arguments.integer(2);
    if (keyCount < 0) {
      throw new ErrorReplyException("ERR Number of keys can't be negative");
    }
    if (keyCount > arguments.count() - 3) {
      throw new ErrorReplyException("ERR Number of keys can't be greater than number of args");
    }
    List<Bytes> keys = arguments.from(3).subList(0, (int) keyCount);
    List<Bytes> values = arguments.from(3 + keys.size());
    Script script = name.startsWith("evalsha") ? cached(1) : add(1, /* isLoaded= */ false);
    boolean isReadOnly = name.endsWith("_ro");
    Function<Script.Host, Reply> run =
        host -> job.run(script, meter -> script.run(keys, values, host, meter));
    StepTime time = new StepTime();
    job.onLaneChange(time::afterWait);
    return work(
        script,
        keys,
        !isReadOnly,
        given ->
            new ScriptCall(
                    run,
                    keys,
                    isReadOnly || script.isReadOnly(),
                    store.seed(),
                    time,
                    new PeakMeter(given::reserve))
                .run(given));
  }

  Action script() {
    if (arguments.option(1).equals("load")) {
      requireCount(3, 3);
      Script script = add(2, /* isLoaded= */ true);
      return work(script, List.of(), /* writes= */ false, _ -> job.run(script, script::validate));
    }
    return new Action.Answer(
        arguments.name(),
        switch (arguments.option(1)) {
          case "exists" -> exists();
          case "show" -> show();
          case "flush" -> flush();
          case "kill" ->
              scheduler.kill(user)
                  ? Reply.OK
                  : new Reply.Failure("NOTBUSY No scripts in execution right now.");
          default ->
              SessionCommands.otherSubcommand(arguments, "LOAD", "EXISTS", "SHOW", "FLUSH", "KILL");
        });
  }

  private Reply exists() {
    requireCount(3, Integer.MAX_VALUE);
    return new Reply.Array(
        IntStream.range(2, arguments.count())
            .mapToObj(i -> Reply.of(cache.find(arguments.option(i)).isPresent()))
            .toList());
  }

  private Reply show() {
    requireCount(3, 3);
    return Reply.of(cached(2).source());
  }

  private Reply flush() {
    requireCount(2, 3);
    if (arguments.count() == 3 && !Set.of("sync", "async").contains(arguments.option(2))) {
      throw new ErrorReplyException("ERR SCRIPT FLUSH only support SYNC|ASYNC option");
    }
    cache.clear();
    return Reply.OK;
  }

  private void requireCount(int min, int max) {
    if (arguments.count() < min || arguments.count() > max) {
      throw ErrorReplyException.argumentCount("script|" + arguments.option(1));
    }
  }

  private Script cached(int index) {
    return cache
        .find(arguments.option(index))
        .orElseThrow(
            () -> new ErrorReplyException("NOSCRIPT No matching script. Please use EVAL."));
  }

  private Script add(int index, boolean isLoaded) {
    if (arguments.at(index).size() > Script.MAX_SOURCE_BYTES) {
      throw Unsupported.SCRIPT_LIMIT.refusalSaying(
          "the script is longer than " + Script.MAX_SOURCE_BYTES + " bytes");
    }
    return cache.add(new Script(arguments.at(index)), isLoaded);
  }

  private Action work(
      Script script, List<Bytes> keys, boolean writes, Function<Store, Reply> steps) {
    return new Action.Work(
            arguments.name(),
            keys.stream().distinct().toList(),
            Set.of(),
            writes,
            store,
            given -> {
              try {
                return steps.apply(given);
              } catch (InvalidScriptException e) {
                cache.remove(script);
                return new Reply.Failure(String.valueOf(e.getMessage()));
              } catch (ScriptAbortedException e) {
                throw errorOf(e);
              }
            })
        .withScripts(job);
  }

  private static ErrorReplyException errorOf(ScriptAbortedException e) {
    String message = String.valueOf(e.getMessage());
    return switch (e.kind()) {
      case LIMIT -> Unsupported.SCRIPT_LIMIT.refusalSaying(message + ", so nothing was changed");
      case UNSUPPORTED -> Unsupported.SCRIPT_FEATURE.refusalOf(message);
      case BUSY -> Unsupported.SCRIPT_QUEUE.refusalSaying(message + ", so nothing was changed");
    };
  }
}
