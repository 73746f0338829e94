package network.wcn.client;

import java.util.Optional;
import network.wcn.domain.operation.LiveRecord;

/**
 * The result of an {@linkplain RecordHandle#update update}. Where updates were combined into one
 * write, the intermediate records have the version {@code 0}.
 *
 * @param before the record passed to the last call of the function
 * @param after the record after the function's change
 */
public record Updated(Optional<LiveRecord> before, Optional<LiveRecord> after) {
  public boolean hasChanged() {
    return !before.equals(after);
  }
}
