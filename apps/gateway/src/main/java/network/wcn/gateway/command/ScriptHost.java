package network.wcn.gateway.command;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.Expiration;
import network.wcn.gateway.lua.Script;
import network.wcn.gateway.resp.Reply;

/**
 * Answers the commands of one run of a script from memory. An error that Redis would also give is
 * returned to the script. A refusal is thrown past it, so that {@code redis.pcall} cannot hide it.
 */
final class ScriptHost implements Script.Host {
  private final Store store;
  private final boolean isReadOnly;
  private final Optional<Loaded> loaded;
  private final long nowUnixMillis;
  private Database database;
  private boolean hasUsedRecord;

  /** The record that has been read for this run. */
  record Loaded(ScriptRecord record, Draft draft, Expiration ofNewField) {}

  /** Stops a run whose first record has not been read. */
  static final class RecordNeededException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient ScriptRecord record;

    RecordNeededException(ScriptRecord record) {
      super(null, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
      this.record = record;
    }

    ScriptRecord record() {
      return record;
    }
  }

  /** If a record is loaded, {@code store} must consist of its draft. */
  ScriptHost(Store store, boolean isReadOnly, Optional<Loaded> loaded) {
    this.store = store;
    this.database = store.database();
    this.isReadOnly = isReadOnly;
    this.loaded = loaded;
    this.nowUnixMillis = store.nowUnixMillis();
  }

  @Override
  public Reply call(List<Bytes> words) {
    return ErrorReplyException.replyUnlessRefused(() -> run(new Arguments(words)));
  }

  private Reply run(Arguments arguments) {
    Command command = Commands.find(arguments.name()).orElseThrow(() -> unknown(arguments));
    if (!command.takes(arguments.count())) {
      throw new ErrorReplyException("ERR Wrong number of args calling command from script");
    }
    if (command instanceof Command.OfRecords ofRecords) {
      return runOnRecord(ofRecords, arguments);
    }
    return switch (command.name()) {
      case "time" -> ServerCommands.time(nowUnixMillis);
      case "ping", "echo" -> ServerCommands.ping(arguments);
      case "select" -> {
        database = SessionCommands.databaseOf(arguments);
        yield Reply.OK;
      }
      case "info", "command" -> throw refusal(Unsupported.COMMAND, arguments);
      default -> throw new ErrorReplyException("ERR This command is not allowed from script");
    };
  }

  /** Redis may know the command, so the script must not go on as if it did not. */
  private static ErrorReplyException unknown(Arguments arguments) {
    String name = arguments.name();
    String shown = name.matches(Unsupported.LOGGABLE_NAME) ? ": '" + name + "'" : "";
    return Unsupported.of(name)
        .map(cause -> refusal(cause, arguments))
        .orElseGet(
            () -> Unsupported.COMMAND.refusalSaying("Unknown command called from script" + shown));
  }

  private static ErrorReplyException refusal(Unsupported cause, Arguments arguments) {
    return cause.refusalOf(arguments.name().toUpperCase(Locale.ROOT) + " in this script");
  }

  private Reply runOnRecord(Command.OfRecords command, Arguments arguments) {
    if (isReadOnly && command.writes()) {
      throw new ErrorReplyException("ERR Write commands are not allowed from read-only scripts.");
    }
    ScriptRecord needed =
        ScriptRecord.of(database, command, arguments)
            .orElseThrow(() -> refusal(Unsupported.SCRIPT_SCOPE, arguments));
    if (loaded.isEmpty() || !loaded.get().record.equals(needed)) {
      throw hasUsedRecord
          ? refusal(Unsupported.SCRIPT_SCOPE, arguments)
          : new RecordNeededException(needed);
    }
    hasUsedRecord = true;
    return needed.field().isPresent()
        ? runOnField(loaded.get().draft, loaded.get().ofNewField, arguments)
        : command.handler().run(store, arguments);
  }

  private static Reply runOnField(Draft field, Expiration ifNew, Arguments arguments) {
    Optional<Bytes> old = field.bytes();
    String name = arguments.name();
    return switch (name) {
      case "hget" -> Reply.orNil(old);
      case "hmget" -> new Reply.Array(Collections.nCopies(arguments.count() - 2, Reply.orNil(old)));
      case "hexists" -> Reply.of(old.isPresent());
      case "hstrlen" -> Reply.of(old.map(Bytes::size).orElse(0));
      case "hdel" -> Reply.of(field.take().isPresent());
      case "hincrby" -> CounterCommands.hincrby(arguments).apply(field, ifNew);
      case "hincrbyfloat" -> CounterCommands.hincrbyfloat(arguments).apply(field, ifNew);
      case "hset", "hmset", "hsetnx" -> {
        if (old.isEmpty() || !name.equals("hsetnx")) {
          arguments.pairs(2).values().forEach(value -> field.set(new Value(value, ifNew)));
        }
        yield name.equals("hmset") ? Reply.OK : Reply.of(old.isEmpty());
      }
      // A field's TTL also depends on the TTL of its hash, which is another record.
      default -> throw refusal(Unsupported.SCRIPT_SCOPE, arguments);
    };
  }
}
