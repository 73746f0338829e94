/**
 * Encryption of values by clients, so that nodes never see them. Begin with {@link
 * network.wcn.wire.encryption.RecordCipher}.
 */
@NullMarked
package network.wcn.wire.encryption;

import org.jspecify.annotations.NullMarked;
