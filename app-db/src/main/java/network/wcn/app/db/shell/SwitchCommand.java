package network.wcn.app.db.shell;

import java.time.Duration;
import java.util.Locale;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.CommandGroup;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.base.command.Output;
import network.wcn.app.db.switching.DatabaseAddress;
import network.wcn.app.db.switching.DatabaseCopy;
import network.wcn.app.db.switching.SwitchRequest;
import network.wcn.app.db.switching.SwitchRequest.Action;
import network.wcn.app.db.switching.SwitchRequests;
import network.wcn.app.db.switching.SwitchStatus;
import network.wcn.domain.switching.SwitchState;
import network.wcn.domain.switching.SwitchState.Phase;
import network.wcn.port.time.Ticker;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code wcn db switch}: moves an operator from the reference implementation's database to a
 * wcn-java database, or back, without downtime.
 */
@Command(
    name = "switch",
    description = {
      "Switches from a database of the reference implementation to wcn-java, or back, without downtime.",
      "The wcn-java database server must be running on the directory. See docs/deploy/switching.md."
    })
final class SwitchCommand extends CommandGroup {
  private static final Duration SERVER_TIMEOUT = Duration.ofSeconds(30);
  private static final String ADDRESS_HELP =
      "The running database of the reference implementation.";

  @Command(
      name = "from",
      description =
          "Makes the empty wcn-java database forward all requests to a database of the"
              + " reference implementation.")
  void from(
      @Parameters(paramLabel = CopyCommand.ADDRESS, description = ADDRESS_HELP) String address,
      @Mixin DatabaseOptions options,
      @Mixin Output output) {
    prepare(Action.FROM, address, options, output);
    output.printText(
        "Point your nodes at the wcn-java database, one at a time. Then run \"wcn db switch copy\".");
  }

  @Command(
      name = "to",
      description =
          "Selects the empty database of the reference implementation that will replace the wcn-java database.")
  void to(
      @Parameters(paramLabel = CopyCommand.ADDRESS, description = ADDRESS_HELP) String address,
      @Mixin DatabaseOptions options,
      @Mixin Output output) {
    prepare(Action.TO, address, options, output);
    output.printText("Leave your nodes as they are, and run \"wcn db switch copy\".");
  }

  private static void prepare(Action action, String text, DatabaseOptions options, Output output) {
    DatabaseAddress address = output.checked(() -> DatabaseAddress.parse(text));
    SwitchRequests server = server(options);
    SwitchRequest request = new SwitchRequest(action, address.toString(), 0);
    output.answer(json(output.during("Connecting", () -> ask(server, request)).orThrow()));
  }

  @Command(
      name = "copy",
      description = {
        "Copies and compares all records, and lets the new database take over.",
        "All of the operator's nodes must point at the wcn-java database. If this"
            + " command is interrupted, the server keeps copying; run it again to wait for completion."
      })
  void copy(
      @Option(
              names = "--rate",
              paramLabel = "MB_PER_S",
              defaultValue = "" + CopyCommand.DEFAULT_RATE_MEGABYTES,
              description =
                  "Read rate limit in MB per second; 0 for no limit (default ${DEFAULT-VALUE}). A"
                      + " copy that is already running keeps its rate.")
          int rateMegabytes,
      @Mixin DatabaseOptions options,
      @Mixin Output output) {
    output.requireRange("--rate", rateMegabytes, 0, CopyCommand.MAX_RATE_MEGABYTES);
    SwitchRequests server = server(options);
    SwitchRequest request =
        new SwitchRequest(Action.COPY, "", rateMegabytes * CopyCommand.MEGABYTE);
    CopyProgressText progress = new CopyProgressText(Ticker.system());
    SwitchStatus finalStatus =
        output
            .progress()
            .during(_ -> progress.text(), () -> copyAndWait(server, request, progress));
    SwitchState state = finalStatus.state();
    if (state == null || state.phase() != Phase.COMPLETE) {
      throw new CommandException("the copy was cancelled; the old database keeps serving");
    }
    output.answer(json(finalStatus));
    output.printText(
        state.direction() == SwitchState.Direction.FROM_REFERENCE
            ? "The wcn-java database has taken over. Stop the old one."
            : "The reference's database has taken over. Point your nodes at it, one at a time."
                + " Then stop the wcn-java database.");
  }

  /**
   * Starts the copy, and polls until it ends. The server answers once a second, which paces this
   * loop.
   */
  private static SwitchStatus copyAndWait(
      SwitchRequests server, SwitchRequest request, CopyProgressText progress) {
    SwitchStatus status = ask(server, request).orThrow();
    while (status.has(Phase.COPYING)) {
      if (status.copy() != null) {
        progress.onStatus(status.copy());
      }
      status = ask(server, new SwitchRequest(Action.STATUS)).orThrow();
    }
    return status;
  }

  @Command(
      name = "cancel",
      description =
          "Cancels an unfinished copy. The old database keeps serving, and has all writes.")
  void cancel(@Mixin DatabaseOptions options, @Mixin Output output) {
    output.answer(json(ask(server(options), new SwitchRequest(Action.CANCEL)).orThrow()));
  }

  @Command(
      name = "status",
      description = "Shows the progress of the switch, and the reason if a copy failed.")
  void status(@Mixin DatabaseOptions options, @Mixin Output output) {
    output.answer(json(ask(server(options), new SwitchRequest(Action.STATUS))));
  }

  private static SwitchRequests server(DatabaseOptions options) {
    DatabaseAccess database = options.access();
    database.requireDatabase();
    return new SwitchRequests(database.directory());
  }

  private static SwitchStatus ask(SwitchRequests server, SwitchRequest request) {
    return server.ask(request, SERVER_TIMEOUT, Ticker.system());
  }

  private static JsonObject json(SwitchStatus status) {
    SwitchState state = status.state();
    JsonObject json =
        new JsonObject()
            .put("complete", status.has(Phase.COMPLETE))
            .put("phase", state == null ? "none" : lowerCaseName(state.phase()));
    if (state != null) {
      json.put("direction", lowerCaseName(state.direction()));
    }
    DatabaseCopy.Status copy = status.copy();
    if (copy != null) {
      json.put("pass", copy.pass().toLowerCase(Locale.ROOT))
          .put("next_shard", copy.nextShard())
          .putAll(CopyCommand.json(copy.counts()));
    }
    if (status.failure() != null) {
      json.put("failure", status.failure().message());
    }
    return json;
  }

  private static String lowerCaseName(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }
}
