package network.wcn.app.base.command;

import network.wcn.app.base.input.TextFile;
import picocli.CommandLine;

/**
 * A command line that exits with status 0 only if its arguments were decoded without loss and all
 * of its output was written.
 */
final class CheckedCommandLine extends CommandLine {
  CheckedCommandLine(Object command, IFactory factory) {
    super(command, factory);
    setHelpFactory(WrappedHelp::new);
  }

  @Override
  public int execute(String... arguments) {
    // Java turns invalid bytes into U+FFFD, so different keys would become equal.
    for (int i = 0; i < arguments.length; i++) {
      if (!TextFile.isDecoded(arguments[i])) {
        Output.of(this, CommandShell.wantsJson(arguments))
            .failure(
                "argument %d: is not UTF-8; use a UTF-8 locale, or hex: for a key, field or value"
                    .formatted(i + 1),
                new JsonObject().put("kind", "WrongUsage"));
        return ExitStatus.WRONG_USAGE;
      }
    }
    int status = super.execute(arguments);
    // Help and a few commands do not print through Output, which checks every line.
    if (status == ExitStatus.DONE && getOut().checkError()) {
      getErr().println("Error: " + Output.WRITE_FAILED_MESSAGE);
      return ExitStatus.FAILED;
    }
    return status;
  }
}
