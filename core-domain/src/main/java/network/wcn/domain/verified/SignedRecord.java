package network.wcn.domain.verified;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.TimeToLive;

/**
 * A write or deletion in a verified namespace, with the valid signature of the namespace's owner.
 *
 * <p>Replicas store its <i>envelope</i> as an ordinary value, until 30 days after its version. No
 * value lives longer, so a record is kept until every record that it replaced has expired, and none
 * of those can be replayed. The value's own expiration is inside the envelope.
 *
 * <p>Of two records with the same version, replicas keep the greater bytes. The envelope is laid
 * out for that order: a deletion wins over a value, and a later TTL change over an earlier one. A
 * {@link BatchProof} comes last, so that it does not affect the order.
 *
 * @see "docs/internals/protocol.md#verified-namespaces"
 */
public final class SignedRecord {
  static final int PUBLIC_KEY_SIZE_BYTES = 32;
  private static final int SIGNATURE_SIZE_BYTES = 64;

  private static final byte FORMAT = 1;
  private static final byte VALUE = 0;
  private static final byte DELETION = 1;

  private static final int KIND_OFFSET = 1 + PUBLIC_KEY_SIZE_BYTES;

  /** Format, public key, kind and the value's length. */
  private static final int HEAD_SIZE_BYTES = KIND_OFFSET + 1 + Integer.BYTES;

  /** The version of the latest change, and the expiration. Both follow the value. */
  private static final int TAIL_SIZE_BYTES = 2 * Long.BYTES;

  /** How much larger an envelope is than its value, without a {@link BatchProof}. */
  public static final int OVERHEAD_BYTES = HEAD_SIZE_BYTES + TAIL_SIZE_BYTES + SIGNATURE_SIZE_BYTES;

  private static final Bytes DOMAIN_SEPARATOR = Bytes.utf8("WCN-VERIFIED-RECORD-V1\0");

  private final RecordKey key;
  private final RecordVersion version;
  private final Content content;
  private final Bytes envelope;

  /**
   * The contents of an envelope.
   *
   * @param value empty for a deletion
   * @param changed the version of the write, or of the latest change of the expiration
   */
  public record Content(Optional<Bytes> value, RecordVersion changed, Expiration expiration) {}

  private SignedRecord(RecordKey key, RecordVersion version, Content content, Bytes envelope) {
    this.key = key;
    this.version = version;
    this.content = content;
    this.envelope = envelope;
  }

  /** A record that is still to be signed. */
  record Draft(RecordKey key, RecordVersion version, Content content) {
    /** Returns the part of the envelope that precedes the signature. */
    Bytes body(Bytes publicKey) {
      Bytes value = content.value().orElse(Bytes.empty());
      return Bytes.wrap(
          ByteBuffer.allocate(bodySize(value.size()))
              .put(FORMAT)
              .put(publicKey.unsafeArray())
              .put(content.value().isPresent() ? VALUE : DELETION)
              .putInt(value.size())
              .put(value.unsafeArray())
              .putLong(content.changed().micros())
              .putLong(content.expiration().unixSeconds())
              .array());
    }
  }

  /** Signs 1 to {@link BatchProof#MAX_RECORDS} records with one signature. */
  static List<SignedRecord> sign(List<Draft> drafts, Bytes publicKey, UnaryOperator<Bytes> signer) {
    List<Bytes> bodies = new ArrayList<>();
    List<Bytes> messages = new ArrayList<>();
    for (Draft draft : drafts) {
      bodies.add(draft.body(publicKey));
      messages.add(message(draft.key, draft.version, bodies.getLast()));
    }
    BatchProof.Tree tree =
        drafts.size() == 1
            ? new BatchProof.Tree(messages.getFirst(), List.of(Bytes.empty()))
            : BatchProof.treeOf(messages);
    Bytes signature = signer.apply(tree.signed());
    List<SignedRecord> signed = new ArrayList<>();
    for (int i = 0; i < drafts.size(); i++) {
      Draft draft = drafts.get(i);
      Bytes envelope = bodies.get(i).concat(signature.concat(tree.proofs().get(i)));
      signed.add(new SignedRecord(draft.key, draft.version, draft.content, envelope));
    }
    return signed;
  }

  /**
   * Returns the record in {@code envelope}, if the owner has signed it for this key and version.
   */
  public static Optional<SignedRecord> verify(
      RecordKey key, RecordVersion version, Bytes envelope, Signatures signatures) {
    return bodyOf(envelope)
        .filter(body -> isSigned(key, version, body, envelope, signatures))
        .map(body -> new SignedRecord(key, version, contentOf(body), envelope));
  }

  private static boolean isSigned(
      RecordKey key, RecordVersion version, Bytes body, Bytes envelope, Signatures signatures) {
    Bytes publicKey = body.slice(1, KIND_OFFSET);
    Bytes message = message(key, version, body);
    int proofOffset = body.size() + SIGNATURE_SIZE_BYTES;
    Bytes signature = envelope.slice(body.size(), proofOffset);
    Bytes proof = envelope.slice(proofOffset, envelope.size());
    return Namespace.verifiedOfKey(publicKey).equals(key.namespace())
        && (proof.size() == 0
            ? signatures.verify(publicKey, message, signature)
            : BatchProof.signedMessageOf(message, proof)
                .filter(signed -> signatures.verifyShared(publicKey, signed, signature))
                .isPresent());
  }

  /** Returns whether an envelope claims to be a deletion. Nothing is verified. */
  public static boolean isDeletion(Bytes envelope) {
    return envelope.size() >= OVERHEAD_BYTES
        && envelope.at(KIND_OFFSET) == DELETION
        && bodyOf(envelope).filter(body -> body.size() == bodySize(0)).isPresent();
  }

  /**
   * Returns the size of an envelope without its {@link BatchProof}, whose size depends on how the
   * record was signed. Nothing is verified.
   */
  public static int sizeWithoutProof(Bytes envelope) {
    return bodyOf(envelope).map(body -> body.size() + SIGNATURE_SIZE_BYTES).orElse(envelope.size());
  }

  private static int bodySize(int valueSizeBytes) {
    return OVERHEAD_BYTES - SIGNATURE_SIZE_BYTES + valueSizeBytes;
  }

  /** Returns the part of an envelope that precedes the signature, or empty if it is malformed. */
  private static Optional<Bytes> bodyOf(Bytes envelope) {
    if (envelope.size() < OVERHEAD_BYTES || envelope.at(0) != FORMAT) {
      return Optional.empty();
    }
    ByteBuffer in = ByteBuffer.wrap(envelope.unsafeArray()).position(KIND_OFFSET);
    byte kind = in.get();
    int size = in.getInt();
    boolean fits = size >= 0 && size <= envelope.size() - OVERHEAD_BYTES;
    return fits && (kind == VALUE || kind == DELETION)
        ? Optional.of(envelope.slice(0, bodySize(size)))
        : Optional.empty();
  }

  private static Content contentOf(Bytes body) {
    int valueEnd = body.size() - TAIL_SIZE_BYTES;
    ByteBuffer in = ByteBuffer.wrap(body.unsafeArray()).position(valueEnd);
    return new Content(
        body.at(KIND_OFFSET) == VALUE
            ? Optional.of(body.slice(HEAD_SIZE_BYTES, valueEnd))
            : Optional.empty(),
        new RecordVersion(in.getLong()),
        new Expiration(in.getLong()));
  }

  /**
   * Returns the message to sign: the record's key and version, and its envelope up to the
   * signature.
   */
  private static Bytes message(RecordKey key, RecordVersion version, Bytes body) {
    Bytes field = key instanceof RecordKey.Field fieldKey ? fieldKey.field() : Bytes.empty();
    int encodedKeyBytes = Namespace.SIZE_BYTES + 1 + 2 * Integer.BYTES + key.sizeBytes();
    return Bytes.wrap(
        ByteBuffer.allocate(DOMAIN_SEPARATOR.size() + encodedKeyBytes + Long.BYTES + body.size())
            .put(DOMAIN_SEPARATOR.unsafeArray())
            .put(key.namespace().toBytes().unsafeArray())
            .put((byte) (key instanceof RecordKey.Field ? 1 : 0))
            .putInt(key.key().size())
            .put(key.key().unsafeArray())
            .putInt(field.size())
            .put(field.unsafeArray())
            .putLong(version.micros())
            .put(body.unsafeArray())
            .array());
  }

  /**
   * Returns whether {@code replicaRecord} claims a later change of the expiration than this value
   * has. Nothing is verified.
   */
  boolean mayLackChangeOf(LiveRecord replicaRecord) {
    return lacksChange(envelope, replicaRecord.value());
  }

  /**
   * Returns whether the envelope {@code other} claims a later TTL change than the value in {@code
   * kept}. Nothing is verified.
   */
  static boolean lacksChange(Bytes kept, Bytes other) {
    Optional<RecordVersion> keptChange =
        changeVersionOf(kept).filter(unused -> kept.at(KIND_OFFSET) == VALUE);
    return keptChange
        .flatMap(
            keptVersion -> changeVersionOf(other).filter(change -> change.isAfter(keptVersion)))
        .isPresent();
  }

  private static Optional<RecordVersion> changeVersionOf(Bytes envelope) {
    return bodyOf(envelope)
        .map(body -> ByteBuffer.wrap(body.unsafeArray()).getLong(body.size() - TAIL_SIZE_BYTES))
        .map(RecordVersion::new);
  }

  /** Returns until when replicas keep a record of {@code version}. */
  static Expiration keptUntil(RecordVersion version) {
    return new TimeToLive(TimeToLive.MAX).expirationFrom(version.micros());
  }

  public RecordKey key() {
    return key;
  }

  /** Returns the version of the write or deletion, which a change of the expiration keeps. */
  public RecordVersion version() {
    return version;
  }

  public Content content() {
    return content;
  }

  /** Returns the write by which a replica stores this record. */
  public Operation.Set toWrite() {
    return new Operation.Set(key, envelope, keptUntil(version), version);
  }

  /** Returns the record as the application sees it at {@code nowUnixSeconds}, if it is live. */
  Optional<LiveRecord> live(long nowUnixSeconds) {
    return content
        .value()
        .filter(unused -> !content.expiration().isPast(nowUnixSeconds))
        .map(value -> new LiveRecord(value, content.expiration(), content.changed()));
  }

  /**
   * Compares in last-write-wins order: positive if this record wins over {@code replicaRecord}, 0
   * if they are equal.
   */
  int compareWith(LiveRecord replicaRecord) {
    int order = version.compareTo(replicaRecord.version());
    return order == 0 ? envelope.compareTo(replicaRecord.value()) : order;
  }
}
