/** Serves the relay's clients over WebSocket. */
@NullMarked
package network.wcn.relay.socket;

import org.jspecify.annotations.NullMarked;
