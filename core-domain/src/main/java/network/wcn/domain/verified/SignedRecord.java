package network.wcn.domain.verified;

import java.nio.ByteBuffer;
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
 * value lives longer, so a record is kept until all that it replaced have expired. When the value
 * itself expires is inside the envelope.
 *
 * <p>Of two records with one version, replicas keep the greater bytes. The envelope is laid out for
 * that order: a deletion beats a value, and a later change of the expiration an earlier one.
 *
 * @see "docs/protocol.md#verified-namespaces"
 */
public final class SignedRecord {
  static final int PUBLIC_KEY_SIZE_BYTES = 32;
  private static final int SIGNATURE_SIZE_BYTES = 64;

  private static final byte FORMAT = 1;
  private static final byte VALUE = 0;
  private static final byte DELETION = 1;

  /** Format, public key, kind and the value's length. */
  private static final int HEAD_SIZE_BYTES = 1 + PUBLIC_KEY_SIZE_BYTES + 1 + Integer.BYTES;

  /** How much larger an envelope is than its value. */
  public static final int OVERHEAD_BYTES = HEAD_SIZE_BYTES + 2 * Long.BYTES + SIGNATURE_SIZE_BYTES;

  private static final Bytes PURPOSE = Bytes.utf8("WCN-VERIFIED-RECORD-V1\0");

  private final RecordKey key;
  private final RecordVersion version;
  private final Content content;
  private final Bytes envelope;

  /**
   * What an envelope says.
   *
   * @param value nothing for a deletion
   * @param changed the version of the write, or of the latest change of the expiration
   */
  public record Content(Optional<Bytes> value, RecordVersion changed, Expiration expiration) {}

  private SignedRecord(RecordKey key, RecordVersion version, Content content, Bytes envelope) {
    this.key = key;
    this.version = version;
    this.content = content;
    this.envelope = envelope;
  }

  static SignedRecord sign(
      RecordKey key,
      RecordVersion version,
      Content content,
      Bytes publicKey,
      UnaryOperator<Bytes> signer) {
    Bytes value = content.value().orElse(Bytes.empty());
    ByteBuffer out =
        ByteBuffer.allocate(OVERHEAD_BYTES + value.size())
            .put(FORMAT)
            .put(publicKey.unsafeArray())
            .put(content.value().isPresent() ? VALUE : DELETION)
            .putInt(value.size())
            .put(value.unsafeArray())
            .putLong(content.changed().micros())
            .putLong(content.expiration().unixSeconds());
    out.put(signer.apply(message(key, version, out.array())).unsafeArray());
    return new SignedRecord(key, version, content, Bytes.wrap(out.array()));
  }

  /**
   * Returns the record in {@code envelope}, if the owner has signed it for this key and version.
   */
  public static Optional<SignedRecord> verify(
      RecordKey key, RecordVersion version, Bytes envelope, Signatures signatures) {
    if (envelope.size() < OVERHEAD_BYTES || envelope.at(0) != FORMAT) {
      return Optional.empty();
    }
    Bytes publicKey = envelope.slice(1, 1 + PUBLIC_KEY_SIZE_BYTES);
    Bytes signature = envelope.slice(envelope.size() - SIGNATURE_SIZE_BYTES, envelope.size());
    boolean isSigned =
        Namespace.verifiedOfKey(publicKey).equals(key.namespace())
            && signatures.verify(
                publicKey, message(key, version, envelope.unsafeArray()), signature);
    return isSigned
        ? contentOf(envelope).map(content -> new SignedRecord(key, version, content, envelope))
        : Optional.empty();
  }

  private static Optional<Content> contentOf(Bytes envelope) {
    ByteBuffer in = ByteBuffer.wrap(envelope.unsafeArray()).position(1 + PUBLIC_KEY_SIZE_BYTES);
    byte kind = in.get();
    int size = in.getInt();
    if (size != envelope.size() - OVERHEAD_BYTES || (kind != VALUE && kind != DELETION)) {
      return Optional.empty();
    }
    Bytes value = envelope.slice(HEAD_SIZE_BYTES, HEAD_SIZE_BYTES + size);
    in.position(HEAD_SIZE_BYTES + size);
    return Optional.of(
        new Content(
            kind == VALUE ? Optional.of(value) : Optional.empty(),
            new RecordVersion(in.getLong()),
            new Expiration(in.getLong())));
  }

  /**
   * Returns what is signed: the record's place and version, and its envelope up to the signature.
   */
  private static Bytes message(RecordKey key, RecordVersion version, byte[] envelope) {
    Bytes field = key instanceof RecordKey.Field ofMap ? ofMap.field() : Bytes.empty();
    int signedBytes = envelope.length - SIGNATURE_SIZE_BYTES;
    int placeBytes = Namespace.SIZE_BYTES + 1 + 2 * Integer.BYTES + key.sizeBytes();
    return Bytes.wrap(
        ByteBuffer.allocate(PURPOSE.size() + placeBytes + Long.BYTES + signedBytes)
            .put(PURPOSE.unsafeArray())
            .put(key.namespace().toBytes().unsafeArray())
            .put((byte) (key instanceof RecordKey.Field ? 1 : 0))
            .putInt(key.key().size())
            .put(key.key().unsafeArray())
            .putInt(field.size())
            .put(field.unsafeArray())
            .putLong(version.micros())
            .put(envelope, 0, signedBytes)
            .array());
  }

  /**
   * Returns whether {@code shown} claims a later change of the expiration than this value has.
   * Nothing is verified.
   */
  boolean mayLackChangeOf(LiveRecord shown) {
    return lacksChange(envelope, shown.value());
  }

  /** Returns the same of two envelopes. */
  static boolean lacksChange(Bytes kept, Bytes other) {
    return Math.min(kept.size(), other.size()) >= OVERHEAD_BYTES
        && kept.at(1 + PUBLIC_KEY_SIZE_BYTES) == VALUE
        && changedOf(other).isAfter(changedOf(kept));
  }

  private static RecordVersion changedOf(Bytes envelope) {
    int at = envelope.size() - SIGNATURE_SIZE_BYTES - 2 * Long.BYTES;
    return new RecordVersion(ByteBuffer.wrap(envelope.unsafeArray()).getLong(at));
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

  /** Returns what a program sees of this record at {@code nowUnixSeconds}, if anything. */
  Optional<LiveRecord> live(long nowUnixSeconds) {
    return content
        .value()
        .filter(_ -> !content.expiration().isPast(nowUnixSeconds))
        .map(value -> new LiveRecord(value, content.expiration(), content.changed()));
  }

  /**
   * Returns a positive number if a replica keeps this and not {@code shown}, 0 if they are equal.
   */
  int compareWith(LiveRecord shown) {
    int order = version.compareTo(shown.version());
    return order == 0 ? envelope.compareTo(shown.value()) : order;
  }
}
