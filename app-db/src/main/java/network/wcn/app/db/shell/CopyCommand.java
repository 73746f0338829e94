package network.wcn.app.db.shell;

import java.nio.file.Path;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.base.command.Output;
import network.wcn.app.base.input.SecretFiles;
import network.wcn.app.base.limit.TransferPace;
import network.wcn.app.db.store.RestorableStore;
import network.wcn.app.db.switching.CopyCounts;
import network.wcn.app.db.switching.CopySource;
import network.wcn.app.db.switching.CopyTarget;
import network.wcn.app.db.switching.DatabaseAddress;
import network.wcn.app.db.switching.DatabaseCopy;
import network.wcn.app.db.switching.RemoteDatabase;
import network.wcn.app.db.wiring.CommandTransport;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.identity.SecretKey;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The options, progress display and report shared by {@code wcn db import} and {@code wcn db
 * export}.
 */
abstract class CopyCommand implements Runnable {
  static final String ADDRESS = "PEER_ID@IP:PORT";
  static final int DEFAULT_RATE_MEGABYTES = 20;
  static final int MAX_RATE_MEGABYTES = 100_000;
  static final long MEGABYTE = 1_000_000;

  @Mixin private DatabaseOptions options = new DatabaseOptions();
  @Mixin private Output output = new Output();

  @Option(
      names = "--final",
      description =
          "Catch up, compare every record, and mark the copy as complete. Take the maintenance"
              + " permit and stop the operator's nodes first.")
  private boolean isFinal;

  @Option(
      names = "--rate",
      paramLabel = "MB_PER_S",
      description =
          "Read rate limit in MB per second; 0 for no limit (default 20, and 0 with --final).")
  private @Nullable Integer rateMegabytes;

  @Option(
      names = "--secret-key-file",
      paramLabel = "FILE",
      description = "Connect with this key, such as a node's, if a database has ALLOWED_PEER_IDS.")
  private @Nullable Path secretKeyFile;

  /** Opens source and target, and calls {@link #copy}. */
  abstract void run(RpcTransport transport);

  @Override
  public final void run() {
    output.requireRange("--rate", rateMegabytes(), 0, MAX_RATE_MEGABYTES);
    try (RpcTransport transport = CommandTransport.open(identity())) {
      run(transport);
    } catch (LinkException e) {
      throw new CommandException(
          "the connection to a database keeps breaking ("
              + e.getMessage()
              + "). Run the command again to resume",
          e);
    } catch (MalformedMessageException e) {
      throw new CommandException("a database sent malformed data: " + e.getMessage(), e);
    }
  }

  private int rateMegabytes() {
    if (rateMegabytes != null) {
      return rateMegabytes;
    }
    return isFinal ? 0 : DEFAULT_RATE_MEGABYTES;
  }

  private SecretKey identity() {
    return secretKeyFile == null
        ? SecretKey.random()
        : SecretFiles.read(secretKeyFile, "a secret key", SecretKey::parse);
  }

  final DatabaseOptions options() {
    return options;
  }

  final Output output() {
    return output;
  }

  /**
   * Begins to connect to the database at the address {@code text}, which is the value of {@code
   * option}.
   */
  final RemoteDatabase connect(RpcTransport transport, String option, String text) {
    try {
      return new RemoteDatabase(
          transport, DatabaseAddress.parse(text), WallClock.system(), Ticker.system());
    } catch (IllegalArgumentException e) {
      throw output.wrongUsage(option + ": " + e.getMessage());
    }
  }

  /** Opens the directory, or fails with {@code advice} if a server has it open. */
  static RestorableStore open(DatabaseAccess database, String advice) {
    return database
        .open()
        .orElseThrow(() ->
            new CommandException(
                ExitStatus.BUSY,
                "LOCKED",
                "another process has " + database.directory() + " open. " + advice,
                null));
  }

  /** Runs the passes that the options ask for, and reports them. */
  final void copy(CopySource source, CopyTarget target) {
    CopyProgressText progress = new CopyProgressText(Ticker.system());
    DatabaseCopy copy =
        new DatabaseCopy(
            source,
            target,
            DatabaseCopy.Settings.of(TransferPace.of(rateMegabytes() * MEGABYTE)),
            progress::onStatus,
            WallClock.system());
    CopyCounts counts =
        output.progress().during(_ -> progress.text(), isFinal ? copy::finish : copy::copyBulk);
    output.answer(new JsonObject().put("complete", isFinal).putAll(json(counts)));
    output.printText(
        isFinal
            ? "All records were compared, and the copy is complete. Start the new database in place of the old one."
            : "The copy cannot serve yet. Take the maintenance permit, stop the operator's nodes,"
                + " and run this again with --final.");
  }

  static JsonObject json(CopyCounts counts) {
    return new JsonObject()
        .put("records", counts.records())
        .put("bytes", counts.bytes())
        .put("copied", counts.copied())
        .put("deleted", counts.deleted())
        .put("superseded", counts.superseded());
  }
}
