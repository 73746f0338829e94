/**
 * Puts a node's services together with Dagger, and starts them. It knows no adapter. Begin with
 * {@link network.wcn.app.node.server.NodeServer}.
 */
@NullMarked
package network.wcn.app.node.server;

import org.jspecify.annotations.NullMarked;
