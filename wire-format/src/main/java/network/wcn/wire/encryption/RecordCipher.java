package network.wcn.wire.encryption;

import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.record.RecordKey;

/**
 * Encrypts and decrypts a client's values, so that operators can neither read nor change them.
 *
 * <pre>
 *  format 1   nonce || ciphertext || tag         no associated data; an empty value stays empty
 *  format 2   02 || nonce || ciphertext || tag   the record's place is the associated data
 * </pre>
 *
 * <p>Format 1 has no number, and its nonce may begin with {@code 02}. So a reader tries both; their
 * keys differ. Keys, fields, versions and expirations are not encrypted, and an operator can still
 * withhold a value or answer an earlier one of the same record. Safe for use by many threads.
 *
 * @see "docs/internals/protocol.md#client-encryption"
 */
public final class RecordCipher {
  private static final Bytes FORMAT_2 = Bytes.of((byte) 2);
  private static final byte SINGLE = 0;
  private static final byte FIELD = 1;
  private static final SecureRandom RANDOM = new SecureRandom();

  private final EncryptionMode mode;
  private final List<Keys> keys;

  /** The keys of one secret. */
  record Keys(ValueCipher format1, ValueCipher format2) {
    static Keys of(Bytes secret) {
      return new Keys(
          new ValueCipher(secret, "encryption_key"), new ValueCipher(secret, "encryption_key_v2"));
    }
  }

  private RecordCipher(EncryptionMode mode, List<Keys> keys) {
    this.mode = mode;
    this.keys = keys;
  }

  /**
   * Returns the cipher that encrypts with the first of {@code secrets}, and decrypts with all.
   *
   * @throws IllegalArgumentException if there is no secret, or one is empty
   */
  public static RecordCipher of(EncryptionMode mode, List<Bytes> secrets) {
    if (secrets.isEmpty()) {
      throw new IllegalArgumentException("encryption needs a secret, none was given");
    }
    return new RecordCipher(mode, secrets.stream().map(Keys::of).toList());
  }

  /** Returns the cipher of the same secrets in another mode. */
  public RecordCipher withMode(EncryptionMode other) {
    return new RecordCipher(other, keys);
  }

  /** Returns {@code value} as it is stored at {@code place}, under a fresh random nonce. */
  public Bytes seal(RecordKey place, Bytes value) {
    byte[] nonce = new byte[ValueCipher.NONCE_SIZE_BYTES];
    RANDOM.nextBytes(nonce);
    return seal(place, value, Bytes.wrap(nonce));
  }

  Bytes seal(RecordKey place, Bytes value, Bytes nonce) {
    Keys current = keys.getFirst();
    if (mode != EncryptionMode.REFERENCE) {
      return current.format2.seal(FORMAT_2, nonce, value, associatedData(place));
    }
    return value.isEmpty()
        ? value
        : current.format1.seal(Bytes.empty(), nonce, value, Bytes.empty());
  }

  /**
   * Returns the value that was sealed for {@code place}.
   *
   * @throws UnreadableValueException if it was changed, moved or sealed with another secret, or if
   *     the mode does not read its format
   */
  public Bytes open(RecordKey place, Bytes stored) {
    if (stored.isEmpty()) {
      if (mode == EncryptionMode.REFERENCE || mode == EncryptionMode.LENIENT) {
        return stored;
      }
      throw new UnreadableValueException(
          place,
          "is empty, so it cannot be authenticated; if earlier programs stored empty"
              + " values, read them in the encryption mode LENIENT");
    }
    return openFormat2(place, stored)
        .or(() -> openFormat1(place, stored))
        .orElseThrow(() ->
            new UnreadableValueException(
                place,
                ("cannot be decrypted: its %d bytes were written with another secret or without"
                        + " encryption, were modified, or were copied from another key")
                    .formatted(stored.size())));
  }

  private Optional<Bytes> openFormat2(RecordKey place, Bytes stored) {
    if (stored.at(0) != FORMAT_2.at(0)) {
      return Optional.empty();
    }
    Bytes associatedData = associatedData(place);
    return withAnySecret(each -> each.format2.open(stored, FORMAT_2.size(), associatedData));
  }

  private Optional<Bytes> openFormat1(RecordKey place, Bytes stored) {
    // The reference never seals an empty value, and refuses one that is.
    Optional<Bytes> value =
        withAnySecret(each -> each.format1.open(stored, 0, Bytes.empty()))
            .filter(opened -> !opened.isEmpty());
    if (value.isPresent() && mode == EncryptionMode.STRICT) {
      throw new UnreadableValueException(
          place, "has format 1, which the encryption mode STRICT does not read");
    }
    return value;
  }

  private Optional<Bytes> withAnySecret(Function<Keys, Optional<Bytes>> open) {
    return keys.stream().map(open).flatMap(Optional::stream).findFirst();
  }

  /** The key has its length in front, so that no two places give the same bytes. */
  private static Bytes associatedData(RecordKey place) {
    ByteBuffer data =
        ByteBuffer.allocate(2 + Namespace.SIZE_BYTES + Integer.BYTES + place.sizeBytes())
            .put(FORMAT_2.unsafeArray())
            .put(place.namespace().toBytes().unsafeArray())
            .put(place instanceof RecordKey.Field ? FIELD : SINGLE)
            .putInt(place.key().size())
            .put(place.key().unsafeArray());
    if (place instanceof RecordKey.Field field) {
      data.put(field.field().unsafeArray());
    }
    return Bytes.wrap(data.array());
  }
}
