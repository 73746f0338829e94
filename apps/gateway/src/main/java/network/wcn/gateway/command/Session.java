package network.wcn.gateway.command;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.wcn.domain.Bytes;
import network.wcn.gateway.resp.Version;

/**
 * The state of one connection, which decides what each request means. It does no I/O. Not safe for
 * use by several threads.
 */
public final class Session {
  private static final String OTHER_COMMAND = "other";
  private static final Set<String> BEFORE_AUTH = Set.of("auth", "hello", "quit", "reset");
  private static final Set<String> ENDING_MULTI = Set.of("quit", "reset");

  /** They change nothing, so a transaction can keep their replies. */
  private static final Set<String> QUEUED = Set.of("ping", "echo", "time");

  /** A web page can make a browser send HTTP to this port, with commands in the body. */
  private static final Set<String> OF_HTTP = Set.of("post", "host:");

  private static final int MAX_SHOWN_CHARACTERS = 128;

  private final long id;
  private final Accounts accounts;
  private final Statistics statistics;
  private final Transaction transaction = new Transaction(this::store);
  private Optional<Store> store;
  private Version version = Version.RESP2;
  private Optional<Bytes> clientName = Optional.empty();
  private Database database = Database.FIRST;
  private boolean hasEnded;

  public Session(long id, Accounts accounts, Statistics statistics) {
    this.statistics = statistics;
    this.id = id;
    this.accounts = accounts;
    this.store = accounts.anonymous();
  }

  /** Returns what to do for the next request, which has at least one word. */
  public Action accept(List<Bytes> words) {
    statistics.commands().increment();
    Arguments arguments = new Arguments(words);
    String name = arguments.name();
    Optional<Command> command = Commands.find(name);
    try {
      if (command.isEmpty()) {
        hasEnded |= OF_HTTP.contains(name);
        throw Unsupported.of(name)
            .map(why -> why.refusal(name))
            .orElseGet(() -> unknown(arguments));
      }
      return accept(command.get(), arguments);
    } catch (ErrorReplyException e) {
      transaction.fail();
      boolean isKnown = command.isPresent() || Unsupported.of(name).isPresent();
      return new Action.Answer(isKnown ? name : OTHER_COMMAND, e.reply());
    }
  }

  private Action accept(Command command, Arguments arguments) {
    String name = command.name();
    if (!command.takes(arguments.count())) {
      throw ErrorReplyException.argumentCount(name);
    }
    if (store.isEmpty() && !BEFORE_AUTH.contains(name)) {
      throw new ErrorReplyException("NOAUTH Authentication required.");
    }
    boolean isQueued =
        transaction.isOpen()
            && !ENDING_MULTI.contains(name)
            && !(command instanceof Command.OfTransaction);
    if (isQueued && command instanceof Command.OfSession && !QUEUED.contains(name)) {
      throw new ErrorReplyException("ERR Command not allowed inside a transaction");
    }
    Action action =
        switch (command) {
          case Command.OfTransaction step -> step.handler().apply(transaction, arguments);
          case Command.OfSession own ->
              new Action.Answer(name, own.handler().apply(this, arguments));
          case Command.OfRecords remote -> Action.Work.of(remote, arguments, store());
        };
    return isQueued ? transaction.queue(action, arguments) : action;
  }

  private static ErrorReplyException unknown(Arguments arguments) {
    StringBuilder shown = new StringBuilder();
    for (int i = 1; i < arguments.count() && shown.length() < MAX_SHOWN_CHARACTERS; i++) {
      shown.append('\'').append(arguments.text(i)).append("' ");
    }
    return new ErrorReplyException(
        "ERR unknown command '%s', with args beginning with: %s"
            .formatted(arguments.text(0), shown));
  }

  /** Returns the version of the reply to the last request. */
  public Version version() {
    return version;
  }

  public boolean isAuthenticated() {
    return store.isPresent();
  }

  /** Returns whether the connection is to be closed after the reply to the last request. */
  public boolean hasEnded() {
    return hasEnded;
  }

  long id() {
    return id;
  }

  Store store() {
    return store.orElseThrow().in(database);
  }

  boolean needsPassword() {
    return accounts.anonymous().isEmpty();
  }

  /** A wrong password changes nothing, as in Redis. */
  void logIn(Bytes user, Bytes password) {
    Optional<Store> granted = accounts.logIn(user, password);
    if (granted.isEmpty()) {
      throw new ErrorReplyException(
          "WRONGPASS invalid username-password pair or user is disabled.");
    }
    store = granted;
  }

  void setVersion(Version chosen) {
    version = chosen;
  }

  Optional<Bytes> clientName() {
    return clientName;
  }

  void setClientName(Bytes name) {
    clientName = Optional.of(name).filter(present -> !present.isEmpty());
  }

  void select(Database chosen) {
    database = chosen;
  }

  Statistics statistics() {
    return statistics;
  }

  /** Returns the memory of the requests that it keeps for a transaction. */
  public long heldBytes() {
    return transaction.sizeBytes();
  }

  void reset() {
    store = accounts.anonymous();
    version = Version.RESP2;
    clientName = Optional.empty();
    database = Database.FIRST;
    transaction.clear();
  }

  void end() {
    hasEnded = true;
  }
}
