/**
 * Runs generated commands through the shipped gateway and Java client, and checks their replies
 * against the specification. Start with {@link network.wcn.simulator.command.CommandWorkload}.
 */
@NullMarked
package network.wcn.simulator.command;

import org.jspecify.annotations.NullMarked;
