package network.wcn.app.base.command;

import java.util.List;
import network.wcn.app.base.environment.StandardOutput;

/**
 * Updates what a command shows in a terminal, such as {@code wcn status --watch}: new lines replace
 * the old ones. If the output is not a terminal, they are added below.
 */
public final class LiveText {
  private static final String NO_WRAP = "\u001b[?7l";
  private static final String WRAP = "\u001b[?7h";

  private final Output output;
  private int drawnLines;

  public LiveText(Output output) {
    this.output = output;
  }

  /** Returns whether lines can be replaced. */
  public static boolean isPossible() {
    return StandardOutput.terminal().isPresent();
  }

  /** Shows {@code lines} instead of the previous ones. */
  public void show(List<String> lines) {
    String text = String.join("\n", lines);
    if (isPossible()) {
      // Disable wrapping: a wrapped line takes two rows, and only one would be erased.
      String up = drawnLines == 0 ? "" : "\u001b[" + drawnLines + "A\u001b[J";
      output.line(up + NO_WRAP, text, WRAP);
      drawnLines = lines.size();
    } else {
      output.line(text);
    }
  }
}
