/** Asks the network's nodes about themselves, for other nodes and for the oracle. */
@NullMarked
package network.wcn.app.base.peer;

import org.jspecify.annotations.NullMarked;
