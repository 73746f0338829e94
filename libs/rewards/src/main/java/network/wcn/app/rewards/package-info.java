/** Reads what an operator earns, from the chain and an oracle, for commands and nodes. */
@NullMarked
package network.wcn.app.rewards;

import org.jspecify.annotations.NullMarked;
