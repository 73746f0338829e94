package network.wcn.client;

import java.util.List;
import network.wcn.domain.Bytes;

/**
 * A page of the keys of a namespace. It may be empty although more follow.
 *
 * @param cursor where the next page begins, for any client; 0 after the last page
 */
public record KeyPage(List<Entry> keys, int cursor) {
  /** The key of a single record or of a map. One name may come as both. */
  public record Entry(Bytes key, boolean isMap) {}

  public KeyPage {
    keys = List.copyOf(keys);
  }

  public boolean hasNext() {
    return cursor != 0;
  }
}
