package network.wcn.app.db.shell;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.base.command.Output;
import network.wcn.app.base.disk.Ownership;
import network.wcn.app.db.store.IdentityFile;
import network.wcn.app.db.store.ReleaseRequest;
import network.wcn.app.db.store.RestorableStore;
import network.wcn.domain.instance.DirectoryIdentity;
import network.wcn.domain.instance.ViewMark;
import network.wcn.port.storage.engine.StoreDirectory;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code wcn db release}: forces a database online that cannot be rebuilt, so that it serves reads.
 */
@Command(
    name = "release",
    description = {
      "Forces a database to serve reads even though it may lack records.",
      "This is safe in a new network. Anywhere else, you accept the loss of the"
          + " records that the database lacks. Use it when doctor reports that replicas have"
          + " lost data and you have no backup, or that the rebuild is waiting for operators that"
          + " will not come back; by then it has copied from all the others. Works whether or not"
          + " the server is running.",
      "It also confirms the clock of a database that reports clock_set_back."
    })
final class ReleaseCommand implements Runnable {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  @Mixin private DatabaseOptions options = new DatabaseOptions();
  @Mixin private Output output = new Output();

  @Option(
      names = "--create",
      description = "Create an empty database if none exists, to bootstrap a new network.")
  private boolean creates;

  @Override
  public void run() {
    DatabaseAccess database = options.access();
    if (!creates) {
      database.requireDatabase();
    }
    try (Ownership _ = new Ownership(database.directory())) {
      Optional<RestorableStore> open = database.open();
      if (open.isPresent()) {
        try (RestorableStore store = open.get()) {
          if (new IdentityFile(database.directory()).read()
                  instanceof IdentityFile.Content.Intact(_, boolean isCopy)
              && isCopy) {
            // As its server would at the start. The release then counts as an accepted loss.
            store.missing().markIncomplete();
          }
          boolean wasIncomplete = !store.missing().replica().hasNoMissingShards();
          store.missing().release();
          store.lastUse().confirmClock();
          adopt(database.directory(), wasIncomplete);
        }
      } else {
        askServer(database.directory());
      }
    }
    output.answer(
        new JsonObject().put("directory", database.directory()).put("answers_reads", true));
  }

  /**
   * Updates the directory's identity. Otherwise the server would mark the database as incomplete
   * again, when it finds that the directory is a copy or lacks a known heartbeat. The database also
   * accepts an older view from now on.
   */
  private static void adopt(Path directory, boolean wasIncomplete) {
    IdentityFile file = new IdentityFile(directory);
    if (file.read() instanceof IdentityFile.Content.Intact intact) {
      DirectoryIdentity identity = intact.identity().with(ViewMark.NONE);
      try {
        file.write(
            wasIncomplete ? identity.forcedOnline(WallClock.system().unixSeconds()) : identity);
      } catch (IOException e) {
        throw StoreDirectory.failed("adopting " + directory, e);
      }
    }
  }

  private static void askServer(Path directory) {
    ReleaseRequest request = new ReleaseRequest(directory);
    try {
      request.make();
    } catch (IOException e) {
      throw StoreDirectory.failed("asking the server of " + directory, e);
    }
    Ticker ticker = Ticker.system();
    Deadline end = Deadline.after(ticker, TIMEOUT);
    if (!end.await(ticker, POLL_INTERVAL, () -> !request.isWaiting())) {
      request.withdraw();
      throw new CommandException(
          "the process that has "
              + directory
              + " open did not release it: it is not a server of this version, or cannot write"
              + " there. Stop it, and repeat this");
    }
  }
}
