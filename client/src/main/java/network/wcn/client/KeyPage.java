package network.wcn.client;

import java.util.List;
import network.wcn.domain.Bytes;

/**
 * A page of the keys of a namespace. It may be empty even if more pages follow.
 *
 * @param cursor where the next page begins, which any client can continue from; 0 after the last
 *     page
 */
public record KeyPage(List<Entry> keys, int cursor) {
  /** The key of a single record or of a map. The same key can appear once as each. */
  public record Entry(Bytes key, boolean isMap) {}

  public KeyPage {
    keys = List.copyOf(keys);
  }

  public boolean hasNext() {
    return cursor != 0;
  }
}
