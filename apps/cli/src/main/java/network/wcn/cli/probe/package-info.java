/** Asks the listed nodes before a command changes the network. */
@NullMarked
package network.wcn.cli.probe;

import org.jspecify.annotations.NullMarked;
