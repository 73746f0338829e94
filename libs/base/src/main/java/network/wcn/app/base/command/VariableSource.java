package network.wcn.app.base.command;

import java.util.Map;

/** A group of commands whose subcommands read their settings from its variables. */
public interface VariableSource {
  /** Returns the variables, by name. */
  Map<String, String> variables();
}
