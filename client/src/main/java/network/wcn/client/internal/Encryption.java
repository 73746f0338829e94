package network.wcn.client.internal;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.wire.encryption.EncryptionMode;
import network.wcn.wire.encryption.RecordCipher;

/**
 * What a program has set about encryption, and which cipher each namespace gets by that.
 *
 * @param shared the cipher of the secrets that are set for all namespaces, in any mode
 * @param mode empty for the default of each kind of namespace
 */
public record Encryption(Optional<RecordCipher> shared, Optional<EncryptionMode> mode) {
  public static final Encryption DEFAULT = new Encryption(Optional.empty(), Optional.empty());

  /**
   * Returns the same with secrets for all namespaces.
   *
   * @throws IllegalArgumentException if there is none, or one is empty
   */
  public Encryption withSecrets(List<Bytes> secrets) {
    return new Encryption(Optional.of(RecordCipher.of(EncryptionMode.REFERENCE, secrets)), mode);
  }

  public Encryption withMode(EncryptionMode chosen) {
    return new Encryption(shared, Optional.of(chosen));
  }

  /** Clients of the reference may share an operator's namespace, so it keeps their format. */
  public Optional<RecordCipher> ofOperatorNamespace() {
    return shared.map(cipher -> cipher.withMode(mode.orElse(EncryptionMode.REFERENCE)));
  }

  public Optional<RecordCipher> ofPrivateNamespace() {
    return shared.map(cipher -> cipher.withMode(mode.orElse(EncryptionMode.LENIENT)));
  }

  public RecordCipher ofPrivateNamespace(List<Bytes> secrets) {
    return RecordCipher.of(mode.orElse(EncryptionMode.LENIENT), secrets);
  }
}
