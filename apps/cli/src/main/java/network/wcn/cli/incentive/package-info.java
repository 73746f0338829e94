/**
 * The commands for stake and rewards, of operators and of a network's owner. Every transaction goes
 * through {@link network.wcn.cli.incentive.Transactions}.
 */
@NullMarked
package network.wcn.cli.incentive;

import org.jspecify.annotations.NullMarked;
