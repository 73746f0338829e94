/** Wakes wallets in the background through a push server. */
@NullMarked
package network.wcn.relay.push;

import org.jspecify.annotations.NullMarked;
