package network.wcn.gateway.command;

import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;
import network.wcn.client.OperationException;
import network.wcn.domain.Bytes;
import network.wcn.gateway.resp.Reply;
import network.wcn.wire.encryption.UnreadableValueException;

/** What a connection has to do for a request. */
public sealed interface Action {
  /** Returns the command's name for metrics: one of a fixed set. */
  String command();

  /** Send this reply. */
  record Answer(String command, Reply reply) implements Action {}

  /** Call the network, on a thread that may block. */
  final class Work implements Action {
    private final Command.OfRecords command;
    private final Arguments arguments;
    private final Store store;

    Work(Command.OfRecords command, Arguments arguments, Store store) {
      this.command = command;
      this.arguments = arguments;
      this.store = store;
    }

    @Override
    public String command() {
      return command.name();
    }

    /** Returns each key once. */
    public List<Bytes> keys() {
      return command.keys().keysIn(arguments);
    }

    /** Returns the only fields of its key that it touches; none if it may touch all. */
    public Set<Bytes> fields() {
      return command.keys().fieldsIn(arguments);
    }

    public boolean writes() {
      return command.writes();
    }

    /**
     * Runs the command, and returns its reply or its error.
     *
     * @param reserve is given the size of each value that is read for the reply, on any thread
     */
    public Reply run(LongConsumer reserve) {
      try {
        return command.handler().run(store.metered(reserve), arguments);
      } catch (ErrorReplyException e) {
        return e.reply();
      } catch (UnreadableValueException e) {
        return new Reply.Failure("ERR " + e.getMessage());
      } catch (OperationException e) {
        return new Reply.Failure(errorOf(e));
      }
    }

    private String errorOf(OperationException failure) {
      return switch (failure.kind()) {
        case INVALID -> "ERR " + failure.getMessage();
        case UNAUTHORIZED -> "NOPERM the network refuses this namespace: " + failure.getMessage();
        case NETWORK,
            KEYSPACE_VERSION_MISMATCH,
            INTERNAL,
            CONNECTION,
            TIMEOUT,
            NO_NODE,
            OVERLOADED,
            CLOSED,
            THROTTLED ->
            "TRYAGAIN " + failure.getMessage() + (writes() ? "; the write may take effect" : "");
      };
    }
  }
}
