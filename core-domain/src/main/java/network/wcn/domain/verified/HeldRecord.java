package network.wcn.domain.verified;

import java.util.HashSet;
import java.util.Set;

/**
 * A signed record, and the replicas that say they hold it.
 *
 * @param holders grows as replicas answer
 */
record HeldRecord(SignedRecord record, Set<Integer> holders) {
  /** Makes a record that no replica is known to hold. */
  HeldRecord(SignedRecord record) {
    this(record, new HashSet<>());
  }
}
