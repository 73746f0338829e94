package network.wcn.client;

import java.util.Optional;
import network.wcn.domain.operation.LiveRecord;

/**
 * The result of an {@linkplain RecordHandle#update update}. Where updates were combined into one
 * write, the records between them have the version {@code 0}.
 *
 * @param before what the function was given the last time
 * @param after what it has made of that
 */
public record Updated(Optional<LiveRecord> before, Optional<LiveRecord> after) {
  public boolean hasChanged() {
    return !before.equals(after);
  }
}
