package network.wcn.app.db.shell;

import network.wcn.app.base.disk.Ownership;
import network.wcn.app.db.store.RestorableStore;
import network.wcn.app.db.switching.LocalDatabase;
import network.wcn.app.db.switching.RemoteDatabase;
import network.wcn.port.rpc.RpcTransport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code wcn db import}: copies a running database of the reference into a directory of ours. */
@Command(
    name = "import",
    description = {
      "Copies a running database of the reference implementation into an empty directory.",
      "First run it while that database is serving, then again with --final.",
      "If it is interrupted, run it again to resume. See docs/deploy/switching.md."
    })
final class ImportCommand extends CopyCommand {
  @Option(
      names = "--from",
      required = true,
      paramLabel = ADDRESS,
      description = "The database to copy, with its secondary port. It is only read.")
  private String from = "";

  @Override
  void run(RpcTransport transport) {
    DatabaseAccess database = options().access();
    try (RemoteDatabase source = connect(transport, "--from", from)) {
      // Check the source first, so that a wrong address leaves no new directory behind.
      source.requireReachable();
      try (Ownership _ = new Ownership(database.directory());
          RestorableStore store = open(database, "An import needs a directory of its own")) {
        copy(source, new LocalDatabase(store, database.directory()));
      }
    }
  }
}
