/**
 * The gateway, which serves the network in the protocol of Redis: its settings, users and commands
 * for the shell. Begin with {@code GatewayServer}.
 */
@NullMarked
package network.wcn.gateway;

import org.jspecify.annotations.NullMarked;
