package network.wcn.app.base.input;

import java.util.Optional;
import network.wcn.domain.identity.OperatorId;
import network.wcn.wire.identity.AddressChecksum;

/**
 * Checks the checksum of an address on chain that a person has typed. A mistyped address that only
 * names something is not found, so a warning is enough. One that gets money or a role is refused.
 *
 * <p>No message offers the right letter case: that would hide a wrong digit.
 */
public final class TypedAddress {
  private TypedAddress() {}

  /**
   * Reads an address to which money or a role goes.
   *
   * @throws IllegalArgumentException if it is none, or has a wrong checksum
   */
  public static OperatorId parseRecipient(String text) {
    if (AddressChecksum.isWrongIn(text)) {
      throw new WrongValueException(
          "\"%s\" has a wrong checksum (EIP-55): a character is mistyped, so copy the address again"
              .formatted(text));
    }
    return OperatorId.parse(text);
  }

  /** Returns a warning if {@code text} holds an address with a wrong checksum. */
  public static Optional<String> warningAbout(String text) {
    return AddressChecksum.firstWrongIn(text)
        .map(digits ->
            ("the letter case of 0x%s does not match its checksum (EIP-55); it is used, but"
                    + " check it for a mistyped character")
                .formatted(digits));
  }
}
