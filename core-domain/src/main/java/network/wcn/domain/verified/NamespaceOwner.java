package network.wcn.domain.verified;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import network.wcn.domain.Bytes;
import network.wcn.domain.Checks;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.replication.admission.RequestLimits;

/** Signs the records of one verified namespace. Thread-safe if its signer and verifier are. */
public final class NamespaceOwner {
  /** Larger writes gain little from a shared signature, and would delay small ones. */
  private static final int MAX_SHARING_BYTES = 64 << 10;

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
    return sign(draftOf(set));
  }

  /** Returns the record that stores a deletion. */
  public SignedRecord sign(Operation.Del del) {
    return sign(draftOf(del));
  }

  /** Returns whether {@link #signTogether} takes {@code operation}. */
  public static boolean mayShareSignature(Operation operation) {
    return (operation instanceof Operation.Set || operation instanceof Operation.Del)
        && RequestLimits.sizeBytes(operation) <= MAX_SHARING_BYTES;
  }

  /**
   * Signs these writes, and returns their records in the same order. Up to 64 share a signature;
   * databases and clients before 0.5.0 reject such a record as forged.
   *
   * @throws IllegalArgumentException if a write {@linkplain #mayShareSignature may not share a
   *     signature}
   */
  public List<SignedRecord> signTogether(List<? extends Operation.Write> writes) {
    if (!writes.stream().allMatch(NamespaceOwner::mayShareSignature)) {
      throw new IllegalArgumentException("only small values and deletions share a signature");
    }
    List<SignedRecord.Draft> drafts = writes.stream().map(NamespaceOwner::draftOf).toList();
    List<SignedRecord> signed = new ArrayList<>();
    for (int from = 0; from < drafts.size(); from += BatchProof.MAX_RECORDS) {
      int to = Math.min(from + BatchProof.MAX_RECORDS, drafts.size());
      signed.addAll(SignedRecord.sign(drafts.subList(from, to), publicKey, signer));
    }
    return List.copyOf(signed);
  }

  /** Returns the draft of a {@code set} or {@code del}. */
  private static SignedRecord.Draft draftOf(Operation.Write write) {
    Optional<Bytes> value = Optional.empty();
    Expiration expiration = new Expiration(0);
    if (write instanceof Operation.Set set) {
      Expiration maxExpiration = SignedRecord.keptUntil(set.version());
      value = Optional.of(set.value());
      expiration = set.expiration().compareTo(maxExpiration) > 0 ? maxExpiration : set.expiration();
    }
    return new SignedRecord.Draft(
        write.recordKey(),
        write.version(),
        new SignedRecord.Content(value, write.version(), expiration));
  }

  /**
   * Returns {@code record} with another expiration. It keeps its version, so that it replaces only
   * itself, and never a write or deletion that this client has not seen.
   */
  SignedRecord sign(Operation.SetExp change, SignedRecord record) {
    return sign(
        new SignedRecord.Draft(
            record.key(),
            record.version(),
            new SignedRecord.Content(
                record.content().value(), change.version(), change.expiration())));
  }

  /**
   * Returns {@code kept}, signed again with the expiration of {@code replaced} if that comes from a
   * later TTL change. So a delayed write does not undo a TTL change with a greater version.
   */
  SignedRecord merge(SignedRecord kept, SignedRecord replaced) {
    SignedRecord.Content change = replaced.content();
    return kept.content().value().isPresent() && change.changed().isAfter(kept.content().changed())
        ? sign(new Operation.SetExp(kept.key(), change.expiration(), change.changed()), kept)
        : kept;
  }

  private SignedRecord sign(SignedRecord.Draft draft) {
    return SignedRecord.sign(List.of(draft), publicKey, signer).getFirst();
  }

  /** Returns a replica's record if it has this owner's valid signature. */
  Optional<SignedRecord> verify(RecordKey key, LiveRecord replicaRecord) {
    return SignedRecord.verify(key, replicaRecord.version(), replicaRecord.value(), signatures);
  }
}
