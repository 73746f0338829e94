/**
 * What the commands of Redis mean on the network. Begin with {@code Session} and {@code Commands}.
 */
@NullMarked
package network.wcn.gateway.command;

import org.jspecify.annotations.NullMarked;
