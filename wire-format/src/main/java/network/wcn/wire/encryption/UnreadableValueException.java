package network.wcn.wire.encryption;

import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.RecordKey;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a stored value cannot be decrypted with the client's secrets; a retry cannot help. It
 * names the record, so that a program can delete or replace it.
 */
public final class UnreadableValueException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** A name of up to this many printable ASCII characters is shown as text. */
  private static final int MAX_TEXT_BYTES = 200;

  private final byte[] key;
  private final byte @Nullable [] field;

  UnreadableValueException(RecordKey recordKey, String problem) {
    super("the value of " + describe(recordKey) + " " + problem);
    this.key = recordKey.key().toArray();
    this.field = recordKey instanceof RecordKey.Field inMap ? inMap.field().toArray() : null;
  }

  /** Returns the key of the single record, or of the map. */
  public Bytes key() {
    return Bytes.of(key);
  }

  /** Returns the field, if the value is in a map. */
  public Optional<Bytes> field() {
    return field == null ? Optional.empty() : Optional.of(Bytes.of(field));
  }

  private static String describe(RecordKey recordKey) {
    return switch (recordKey) {
      case RecordKey.Single single -> "key " + describe(single.key());
      case RecordKey.Field inMap ->
          "field " + describe(inMap.field()) + " of map " + describe(inMap.key());
    };
  }

  private static String describe(Bytes name) {
    boolean isText = name.size() <= MAX_TEXT_BYTES && name.toUtf8().matches("\\p{Print}*");
    return isText ? '"' + name.toUtf8() + '"' : "hex:" + name;
  }
}
