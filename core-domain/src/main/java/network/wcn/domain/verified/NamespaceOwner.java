package network.wcn.domain.verified;

import java.util.Optional;
import java.util.function.UnaryOperator;
import network.wcn.domain.Bytes;
import network.wcn.domain.Checks;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;

/** Signs the records of one verified namespace. Safe for use by many threads, if its parts are. */
public final class NamespaceOwner {
  private final Bytes publicKey;
  private final Namespace namespace;
  private final UnaryOperator<Bytes> signer;
  private final Signatures signatures;

  /**
   * Makes the owner of the namespace of {@code publicKey}.
   *
   * @param signer returns the 64 bytes of a message's signature, the same each time
   * @throws IllegalArgumentException if {@code publicKey} does not have 32 bytes
   */
  public NamespaceOwner(Bytes publicKey, UnaryOperator<Bytes> signer, Signatures signatures) {
    Checks.size("a public key", publicKey, SignedRecord.PUBLIC_KEY_SIZE_BYTES);
    this.publicKey = publicKey;
    this.namespace = Namespace.verifiedOfKey(publicKey);
    this.signer = signer;
    this.signatures = signatures;
  }

  public Namespace namespace() {
    return namespace;
  }

  /** Returns the record that stores a value, which expires after 30 days at the latest. */
  public SignedRecord sign(Operation.Set set) {
    Expiration latest = SignedRecord.keptUntil(set.version());
    Expiration expiration = set.expiration().compareTo(latest) > 0 ? latest : set.expiration();
    return sign(
        set.recordKey(),
        set.version(),
        new SignedRecord.Content(Optional.of(set.value()), set.version(), expiration));
  }

  /** Returns the record that stores a deletion. */
  public SignedRecord sign(Operation.Del del) {
    return sign(
        del.recordKey(),
        del.version(),
        new SignedRecord.Content(Optional.empty(), del.version(), new Expiration(0)));
  }

  /**
   * Returns {@code record} with another expiration. It keeps its version, so that it replaces only
   * itself, and never a write or deletion that its reader did not see.
   */
  SignedRecord sign(Operation.SetExp change, SignedRecord record) {
    return sign(
        record.key(),
        record.version(),
        new SignedRecord.Content(record.content().value(), change.version(), change.expiration()));
  }

  /**
   * Returns the record that replicas keep of two, with the later change of the expiration. So a
   * write that appears late does not undo a change that has a greater version.
   */
  SignedRecord merge(SignedRecord kept, SignedRecord replaced) {
    SignedRecord.Content change = replaced.content();
    return kept.content().value().isPresent() && change.changed().isAfter(kept.content().changed())
        ? sign(new Operation.SetExp(kept.key(), change.expiration(), change.changed()), kept)
        : kept;
  }

  private SignedRecord sign(RecordKey key, RecordVersion version, SignedRecord.Content content) {
    return SignedRecord.sign(key, version, content, publicKey, signer);
  }

  /** Returns what a replica has shown, if this owner has signed it. */
  Optional<SignedRecord> verify(RecordKey key, LiveRecord shown) {
    return SignedRecord.verify(key, shown.version(), shown.value(), signatures);
  }
}
