/** Reads what an operator earns, from the chain and an oracle, for commands and nodes. */
@NullMarked
package network.wcn.app.oracle.rewards;

import org.jspecify.annotations.NullMarked;
