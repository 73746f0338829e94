package network.wcn.app.db.shell;

import network.wcn.app.db.store.RestorableStore;
import network.wcn.app.db.switching.CopyException;
import network.wcn.app.db.switching.LiveSwitch;
import network.wcn.app.db.switching.LocalDatabase;
import network.wcn.app.db.switching.RemoteDatabase;
import network.wcn.port.rpc.RpcTransport;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code wcn db export}: copies our data into a running database of the reference. */
@Command(
    name = "export",
    description = {
      "Copies this database into an empty, running database of the reference implementation.",
      "First run it with --from while this database is serving, then again with --final.",
      "If it is interrupted, run it again to resume. See docs/deploy/switching.md."
    })
final class ExportCommand extends CopyCommand {
  @Option(
      names = "--from",
      paramLabel = ADDRESS,
      description =
          "The running database to copy, with its secondary port. Without it, the directory of a"
              + " stopped one is read.")
  private @Nullable String from;

  @Option(
      names = "--to",
      required = true,
      paramLabel = ADDRESS,
      description = "The target database of the reference implementation, with its secondary port.")
  private String to = "";

  @Override
  void run(RpcTransport transport) {
    if (from != null
        && output().command().commandLine().getParseResult().hasMatchedOption("--dir")) {
      throw output().wrongUsage("pass --from for a running database, or --dir for a stopped one");
    }
    try (RemoteDatabase target = connect(transport, "--to", to)) {
      if (!target.isReference()) {
        throw new CopyException(
            CopyException.Kind.WRONG_TARGET,
            "--to names a database of wcn-java, not one of the reference. Nothing was changed");
      }
      if (from == null) {
        exportDirectory(target);
        return;
      }
      try (RemoteDatabase source = connect(transport, "--from", from)) {
        source.requireReachable();
        copy(source, target);
      }
    }
  }

  private void exportDirectory(RemoteDatabase target) {
    DatabaseAccess database = options().access();
    database.requireDatabase();
    try (RestorableStore store = open(database, "Name a running database with --from")) {
      LiveSwitch.requireAllowed(store.manifest().get().finalized().isPresent());
      LocalDatabase source = new LocalDatabase(store, database.directory());
      source.requireComplete();
      copy(source, target);
    }
  }
}
