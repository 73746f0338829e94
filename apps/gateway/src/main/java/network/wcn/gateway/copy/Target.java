package network.wcn.gateway.copy;

import java.util.List;
import java.util.Map;

/**
 * Where a copy writes to. It tells the {@link CopyReport} about each item, and throws if it cannot
 * take any more.
 */
public interface Target {
  /** Stores distinct items, except for the expirations of whole hashes. */
  void write(List<Item> items);

  /** Sets the expirations of hashes whose fields have all been written, in Unix milliseconds. */
  void expireHashes(Map<Item.Name, Long> expirations);
}
