/**
 * The relay's rules: who gets which message, when it leaves the mailbox, and the limits. They have
 * no clock, threads or I/O; times are microseconds since the Unix epoch. Start at {@link
 * network.wcn.relay.rules.TopicState}.
 */
@NullMarked
package network.wcn.relay.rules;

import org.jspecify.annotations.NullMarked;
