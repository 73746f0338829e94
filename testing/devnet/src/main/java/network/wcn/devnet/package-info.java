/**
 * Runs a whole test network on one machine (a devnet), every server in a process of its own. {@link
 * network.wcn.devnet.DevnetCommand} reads the command line, {@link network.wcn.devnet.Devnet} does
 * the work; what is shared between processes is in {@code devnet.json}.
 */
@NullMarked
package network.wcn.devnet;

import org.jspecify.annotations.NullMarked;
