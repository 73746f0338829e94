/** Keeps mailboxes and routes in the network. */
@NullMarked
package network.wcn.relay.store;

import org.jspecify.annotations.NullMarked;
