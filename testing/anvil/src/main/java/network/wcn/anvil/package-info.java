/**
 * Runs a private EVM blockchain on this machine, for devnets and tests. Start at {@link
 * network.wcn.anvil.Anvil}.
 */
@NullMarked
package network.wcn.anvil;

import org.jspecify.annotations.NullMarked;
