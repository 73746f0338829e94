package network.wcn.domain.replication.admission;

import java.util.Optional;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.operation.ListedKey;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.operation.UpdateId;
import network.wcn.domain.record.MapTtl;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.release.NetworkReleases;

/**
 * Refuses a request whose client and node disagree on the finalized release, where that could do
 * harm. So they may learn of a finalization in any order.
 *
 * <p>A client that is ahead says so in its {@link UpdateId}, and is sent to another node. For a
 * client that is behind, nodes translate what they can. They refuse the rest before it has written
 * anything, and the refusal tells it to switch.
 */
public final class FormatSwitch {
  /** The upper 16 bits of a sequence number count the formats that the client relies on. */
  private static final long FIRST_SEQUENCE_WITH_HEADER_TTLS = 1L << 48;

  private FormatSwitch() {}

  /**
   * Returns the sequence number for a client's attempt. It still grows when the client switches.
   */
  public static long sequenceOf(long attempt, boolean hasHeaderTtls) {
    return attempt + (hasHeaderTtls ? FIRST_SEQUENCE_WITH_HEADER_TTLS : 0);
  }

  public static boolean reliesOnHeaderTtls(Operation.UpdateKey update) {
    return update.id().sequence() >= FIRST_SEQUENCE_WITH_HEADER_TTLS;
  }

  public static Optional<Refusal> refusalOf(Operation operation, NetworkReleases releases) {
    if (operation instanceof Operation.OfKey && !releases.hasAtomicKeys()) {
      return Optional.of(Refusal.Kind.NO_ATOMIC_KEYS.refusal());
    }
    if (operation instanceof Operation.UpdateKey update
        && reliesOnHeaderTtls(update)
        && !releases.hasHeaderTtls()) {
      return Optional.of(Refusal.Kind.NODE_IS_BEHIND.refusal());
    }
    return usesTtlNote(operation) && releases.hasHeaderTtls()
        ? Optional.of(Refusal.Kind.TTL_NOTES_RETIRED.refusal())
        : Optional.empty();
  }

  /**
   * Returns whether a listing may have this key. A client checks an unsure key with a read, and its
   * listing would fail if that were refused. This leaves out only TTL notes.
   */
  public static boolean mayList(ListedKey key, Namespace namespace, NetworkReleases releases) {
    return key.isSure() || refusalOf(key.check(namespace), releases).isEmpty();
  }

  /**
   * Returns whether a gateway without atomic keys has sent this. It asks for the expiration of a
   * hash's note before it changes a TTL or stores a field. Atomic updates only get and delete
   * notes. Writes of notes are not refused: a refused retry could end a command whose first attempt
   * has stored the note, before the fields have its TTL.
   */
  public static boolean usesTtlNote(Operation operation) {
    return operation instanceof Operation.GetExp read
        && read.recordKey() instanceof RecordKey.Single
        && !operation.namespace().isVerified()
        && MapTtl.mapOfNote(operation.key()).isPresent();
  }
}
