/**
 * Runs the requests of a connection side by side, answers them in order, and limits their memory.
 */
@NullMarked
package network.wcn.gateway.connection;

import org.jspecify.annotations.NullMarked;
