/**
 * Ed25519 keys and signatures for peer IDs and namespaces, the checksums of account addresses, and
 * the socket addresses of peers.
 *
 * <p>Start at {@link network.wcn.wire.identity.SecretKey}.
 */
@NullMarked
package network.wcn.wire.identity;

import org.jspecify.annotations.NullMarked;
