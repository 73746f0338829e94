package network.wcn.gateway.command;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.wcn.domain.Bytes;

/** The one string or hash field that a script uses. */
record ScriptRecord(Database database, Bytes key, Optional<Bytes> field) {
  /** Returns the record of a command, unless it needs a whole hash or several records. */
  static Optional<ScriptRecord> of(
      Database database, Command.OfRecords command, Arguments arguments) {
    List<Bytes> keys = command.keys().keysIn(arguments);
    Set<Bytes> fields = command.keys().fieldsIn(arguments);
    boolean isOfHash = command.name().startsWith("h");
    return keys.size() == 1 && fields.size() == (isOfHash ? 1 : 0)
        ? Optional.of(new ScriptRecord(database, keys.getFirst(), fields.stream().findFirst()))
        : Optional.empty();
  }
}
