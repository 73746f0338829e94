/** The commands of an operator: its nodes and clients in the smart contract, and maintenance. */
@NullMarked
package network.wcn.cli.operator;

import org.jspecify.annotations.NullMarked;
