package network.wcn.app.base.input;

import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.OperatorId;
import network.wcn.wire.identity.AddressChecksum;

/** Reads an address on chain that a person has typed, and refuses a wrong checksum. */
public final class TypedAddress {
  private TypedAddress() {}

  /**
   * Reads an address.
   *
   * @throws IllegalArgumentException if it is none, or has a wrong checksum
   */
  public static OperatorId parse(String text) {
    return OperatorId.parse(checked(text));
  }

  /**
   * Reads a namespace, which begins with an address.
   *
   * @throws IllegalArgumentException if it is none, or has a wrong checksum
   */
  public static Namespace parseNamespace(String text) {
    return Namespace.parse(checked(text));
  }

  /** The message does not offer the right letter case: that would hide a wrong digit. */
  private static String checked(String text) {
    if (AddressChecksum.isWrongIn(text)) {
      throw new WrongValueException(
          "\"%s\" has a wrong checksum (EIP-55): a character is mistyped, so copy the address again"
              .formatted(text));
    }
    return text;
  }
}
