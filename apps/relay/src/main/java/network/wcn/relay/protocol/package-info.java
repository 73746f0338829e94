/** The text of WalletConnect's relay protocol: tokens, requests, answers and pushes. */
@NullMarked
package network.wcn.relay.protocol;

import org.jspecify.annotations.NullMarked;
