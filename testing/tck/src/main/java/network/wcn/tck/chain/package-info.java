/**
 * Runs a private EVM blockchain on this machine, for tests. Start at {@link
 * network.wcn.tck.chain.DevelopmentChain}.
 */
@NullMarked
package network.wcn.tck.chain;

import org.jspecify.annotations.NullMarked;
