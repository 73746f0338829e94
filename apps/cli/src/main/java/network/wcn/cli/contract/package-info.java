/**
 * Finds, reads, shows and changes the cluster's smart contract for commands. Begin with {@link
 * network.wcn.cli.contract.ContractOptions}.
 */
@NullMarked
package network.wcn.cli.contract;

import org.jspecify.annotations.NullMarked;
